import { InvalidArgumentError } from './errors.js';
import { checkSettingValue, type SettingDefinitions } from './setting-definition.js';

/**
 * Settings that all members must agree on. They are part of the configuration: the leader makes one change at a time,
 * which takes effect when appended and is rolled back when truncated. Those that affect apply hold from the entry that
 * changes them (rules 9 and 15). A new cluster can set `leases` and `maxClockDrift` by the option `settings`.
 */
export interface GroupSettings {
  /** Whether reads may use a leader lease. If so, a voter keeps its promise even if its connection closes (rule 9). */
  readonly leases: boolean;
  /**
   * Maximum clock drift between members, in thousandths. At 100, no clock advances more than 1100 ms while another
   * advances 1000 ms. Leases are shortened accordingly (thesis §6.4.1).
   */
  readonly maxClockDrift: number;
  /** A session expires after this much inactivity, in milliseconds of log time: the time with a leader. */
  readonly sessionTtl: number;
  /** Maximum number of open sessions. */
  readonly maxSessions: number;
  /** How far a command's sequence number may be ahead of the oldest one that its client still awaits. */
  readonly sessionWindow: number;
  /**
   * Maximum applied but unacknowledged commands across all sessions. Further commands are `OVERLOADED`, except the
   * oldest open one of each session. It must exceed the number of open sessions. A lower value takes effect once usage
   * has fallen to it.
   */
  readonly maxSessionSequences: number;
  /** Maximum number of cached responses per session. */
  readonly maxSessionResponses: number;
  /** Maximum bytes of cached responses per session, with 64 bytes of overhead each. The oldest are evicted first. */
  readonly maxSessionResponseBytes: number;
  /** The same limit across all sessions. Evicts the oldest response of the least recently active session first. */
  readonly maxResponseBytes: number;
}

type Name = keyof GroupSettings;

export const GROUP_SETTINGS: SettingDefinitions<GroupSettings> = {
  leases: { kind: 'switch' },
  maxClockDrift: { kind: 'number', unit: 'permille', min: 0, max: 10_000, whole: true },
  sessionTtl: { kind: 'number', unit: 'ms', min: 100, max: 86_400_000, whole: true },
  maxSessions: { kind: 'number', unit: 'sessions', min: 1, max: 100_000, whole: true },
  sessionWindow: { kind: 'number', unit: 'commands', min: 1, max: 65_535, whole: true },
  maxSessionSequences: { kind: 'number', unit: 'commands', min: 1, max: 10_000_000, whole: true },
  maxSessionResponses: { kind: 'number', unit: 'responses', min: 0, max: 65_535, whole: true },
  maxSessionResponseBytes: { kind: 'number', unit: 'bytes', min: 0, max: 1024 * 1024 * 1024, whole: true },
  maxResponseBytes: { kind: 'number', unit: 'bytes', min: 0, max: 1024 * 1024 * 1024, whole: true },
};

/** The defaults are part of cluster version 1: changing them would change replica behaviour. */
export const DEFAULT_GROUP_SETTINGS: GroupSettings = {
  leases: false,
  maxClockDrift: 100,
  sessionTtl: 60_000,
  maxSessions: 10_000,
  sessionWindow: 4_096,
  maxSessionSequences: 500_000,
  maxSessionResponses: 4_096,
  maxSessionResponseBytes: 4 * 1024 * 1024,
  maxResponseBytes: 64 * 1024 * 1024,
};

export const GROUP_SETTING_NAMES: readonly Name[] = Object.keys(DEFAULT_GROUP_SETTINGS) as Name[];

/** @throws {InvalidArgumentError} on an unknown name or an invalid value. */
export function checkGroupSettings(input: Readonly<Record<string, unknown>>): Partial<GroupSettings> {
  for (const [name, value] of Object.entries(input)) {
    if (!Object.hasOwn(GROUP_SETTINGS, name))
      throw new InvalidArgumentError(`there is no group setting ${JSON.stringify(name)}`);
    checkSettingValue(name, GROUP_SETTINGS[name as Name], value);
  }
  return input;
}

/**
 * The settings allowed at bootstrap, none of which affects apply. Initial settings do not come from a log entry, so a
 * member that joins later could replay the start of the log under different limits. Set the others with `tune`.
 */
export type BootstrapSettings = Pick<GroupSettings, 'leases' | 'maxClockDrift'>;

const BOOTSTRAP_SETTINGS: Readonly<Record<keyof BootstrapSettings, true>> = { leases: true, maxClockDrift: true };

/** @throws {InvalidArgumentError} */
export function checkBootstrapSettings(input: Partial<BootstrapSettings>): Partial<BootstrapSettings> {
  for (const name of Object.keys(input))
    if (Object.hasOwn(GROUP_SETTINGS, name) && !Object.hasOwn(BOOTSTRAP_SETTINGS, name))
      throw new InvalidArgumentError(`a group cannot be bootstrapped with ${name}: set group.${name} once it runs`);
  checkGroupSettings(input);
  return input;
}

/** Applies `changes` to `before`. Returns only the non-default settings, or `undefined` if there are none. */
export function changedSettings(
  before: Partial<GroupSettings> | undefined,
  changes: Partial<GroupSettings>,
): Partial<GroupSettings> | undefined {
  const all = { ...before, ...changes };
  const kept = GROUP_SETTING_NAMES.filter(
    (name) => (all[name] ?? DEFAULT_GROUP_SETTINGS[name]) !== DEFAULT_GROUP_SETTINGS[name],
  );
  return kept.length === 0 ? undefined : Object.fromEntries(kept.map((name) => [name, all[name]]));
}
