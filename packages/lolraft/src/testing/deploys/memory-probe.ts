// Results may be random, and a migration may change values. So this compares no outcomes: it finds the properties that
// the migrations have removed or given another type, and watches whether old code uses them.
import { decode, errorMessage, fieldsOf, isBug, kindOf } from '@lolraft/app/internal';
import { functionOf, intercept, type Probe } from './probe.js';
import { objectsIn, Traps } from './properties.js';
import type { StateCopy } from './state-copy.js';
import type { Call } from './used-calls.js';

/** A property that no object at its path has any longer with this type. */
export interface Loss {
  readonly path: string;
  readonly name: string;
  readonly type: string;
  /** Undefined if the property is gone. */
  readonly newType: string | undefined;
}

function lossesOf(before: object, after: object, known: readonly Loss[]): Loss[] {
  const ids = new Set<string>();
  const types = new Map<string, Set<string>>();
  for (const { object, path, id } of objectsIn(after)) {
    ids.add(id);
    for (const [name, value] of Object.entries(object))
      if (value !== undefined)
        types.set(`${path}.${name}`, (types.get(`${path}.${name}`) ?? new Set<string>()).add(kindOf(value)));
  }
  const losses = new Map<string, Loss>();
  // A deleted row says nothing about the schema.
  for (const { object, path, id } of objectsIn(before))
    for (const [name, value] of ids.has(id) ? Object.entries(object) : []) {
      const [type, now] = [kindOf(value), [...(types.get(`${path}.${name}`) ?? [])]];
      // Any type may be nullable.
      const newType = now.find((each) => each !== 'Null');
      const isLost =
        now.length === 0
          ? value !== undefined
          : value !== undefined && value !== null && newType !== undefined && !now.includes(type);
      if (isLost) losses.set(`${path}.${name} ${type}`, { path, name, type, newType });
    }
  for (const loss of known) {
    const now = types.get(`${loss.path}.${loss.name}`);
    if (now === undefined || (loss.newType !== undefined && !now.has(loss.type)))
      losses.set(`${loss.path}.${loss.name} ${loss.type}`, loss);
  }
  return [...losses.values()];
}

function textsIn(value: unknown): string[] {
  const values = [...objectsIn({ value })].flatMap(({ object }) => Object.values(object).flat());
  return values.filter((each) => typeof each === 'string');
}

/** @param known gets the losses, and has those of other states: a table may have no row yet that shows them. */
export function memoryProbe(before: StateCopy, after: StateCopy, known: Loss[]): Probe {
  const { app } = before;
  const all = before.read((old) => after.read((state) => lossesOf(old, state, known)));
  known.push(...all.filter((loss) => !known.includes(loss)));
  const empty = [...objectsIn(app.state())].filter(({ object }) => Object.keys(object).length === 0);
  return async (call) => {
    const words = String(functionOf(app, call)).split(/[^\w$]+/);
    const texts = textsIn(decode(call.input));
    // An object may be a dictionary, whose entries a migration deletes as it would delete rows.
    const isEntry = ({ path, name, newType }: Loss): boolean =>
      newType === undefined &&
      (!/^[\p{L}_$][\p{L}\w$]*$/u.test(name) ||
        (!words.includes(name) && (texts.includes(name) || empty.some((each) => each.path === path))));
    const losses = all.filter((loss) => !isEntry(loss));
    return losses.length === 0 ? undefined : watch(before, after, call, losses);
  };
}

async function watch(
  before: StateCopy,
  after: StateCopy,
  call: Call,
  losses: readonly Loss[],
): Promise<string | undefined> {
  const { app } = before;
  const found: string[] = [];
  const bugs: string[] = [];
  const traps = new Traps((label) => found.push(`reads ${label}, which is gone`));
  function* affected(state: unknown): Generator<readonly [Record<string, unknown>, Loss]> {
    for (const { object, path } of objectsIn(state))
      for (const loss of losses) if (loss.path === path) yield [object, loss];
  }
  const noteBug = (run: () => unknown): unknown => {
    try {
      return run();
    } catch (error) {
      if (isBug(error)) bugs.push(errorMessage(error));
      throw error;
    }
  };
  const around = (run: () => unknown, state: unknown): void => {
    for (const [object, { path, name, newType }] of affected(state))
      if (newType === undefined) traps.add(object, name, `${path}.${name}`);
    const result = noteBug(run);
    for (const [object, { path, name, type, newType }] of affected(state)) {
      const value: unknown = Object.getOwnPropertyDescriptor(object, name)?.value;
      if (newType === undefined && value !== undefined) found.push(`writes ${path}.${name}, which is gone`);
      else if (kindOf(value) === type) found.push(`writes ${path}.${name} as ${type}, which is now ${newType}`);
    }
    // A build may pass on a row with a property that it no longer knows.
    const declared = fieldsOf({ state: app.state() }, Infinity);
    for (const label of traps.labelsIn(result))
      if (declared.includes(label)) found.push(`returns an object without ${label}`);
  };
  await after.try(intercept(app, call, around), call);
  const bug = bugs.pop();
  const retyped = losses.find(({ newType }) => newType !== undefined);
  if (found.length > 0 || bug === undefined || retyped === undefined) return found[0];
  await before.try(intercept(app, call, noteBug), call);
  return bugs.includes(bug)
    ? undefined
    : `throws "${bug}", and ${retyped.path}.${retyped.name} is now ${retyped.newType}`;
}
