import { type Scenario, steadyScenario } from '@lolraft/raft-testkit';

/** The fields that set the memory or the work of a single step. The limits are well above what `lol-sim` draws. */
const RANGES: Readonly<Record<string, readonly [min: number, max: number]>> = {
  nodes: [1, 9],
  groups: [1, 128],
  clients: [0, 64],
  burst: [0, 256],
  keys: [1, 256],
  paddingMax: [0, 16_384],
  snapshotPadding: [0, 1_000_000],
  duration: [0, 3_600_000],
  'membership.spares': [0, 8],
  'growth.voters': [0, 8],
  'growth.learners': [0, 8],
  'newGroups.count': [0, 128],
  emptyStarts: [0, 8],
  'losses.failedStarts': [0, 100],
  'sessions.attempts': [0, 100],
};

/** @throws {RangeError} that names a missing or excessive field. */
export function checkScenario(scenario: Scenario): void {
  // The core validates its own options, and has defaults for them.
  checkShape(scenario, { ...steadyScenario(0), consensus: {}, limits: {} }, 'scenario');
  for (const [path, [min, max]] of Object.entries(RANGES)) {
    const value = path.split('.').reduce<unknown>(fieldOf, scenario);
    if (value !== undefined && !(typeof value === 'number' && value >= min && value <= max))
      throw new RangeError(`scenario.${path} must be from ${min} to ${max}`);
  }
}

function fieldOf(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;
}

/** Checks that `value` has all fields of `sample`, with the same types. */
function checkShape(value: unknown, sample: unknown, path: string): void {
  if (typeof value !== typeof sample || value === null)
    throw new RangeError(`${path} must be of type ${typeof sample}`);
  if (typeof sample !== 'object' || sample === null) return;
  for (const [name, field] of Object.entries(sample)) checkShape(fieldOf(value, name), field, `${path}.${name}`);
}
