import type { TokenSkip } from './after-restore.js';
import { CorruptionError, InvalidArgumentError, UnknownEntryError } from './errors.js';
import { checkGroupSettings, DEFAULT_GROUP_SETTINGS, type GroupSettings } from './group-settings.js';
import { storeId, type NodeId, type StoreId } from './ids.js';
import { memberId } from './replica-ids.js';
import { CLUSTER_VERSION_MAX, CLUSTER_VERSION_MIN } from './versions.js';

/** One node of a configuration. */
export interface Member {
  readonly id: NodeId;
  /** Where peers and clients reach the node, in its transport's notation. */
  readonly address: string;
  /**
   * The data directory bound to this id (rule 19). Undefined until a leader first reaches the node. After that,
   * messages from another store under this id are rejected.
   */
  readonly store?: StoreId;
  /** Leadership is transferred to the eligible voter with the highest priority. Default: 0. */
  readonly priority?: number;
  /** A learner that is meant to vote. Any leader promotes it once it has caught up. Older builds drop this field. */
  readonly promoting?: true;
}

/** The last removal of an id. */
export interface Removal {
  readonly id: NodeId;
  /** Milliseconds since 1970, by the leader's clock. */
  readonly time: number;
  /** How often the id had returned before this removal. Absent: 0. */
  readonly generation?: number;
  /** The data directory that was removed, if known. */
  readonly store?: StoreId;
  /** The id was added again after this removal. */
  readonly returned?: true;
}

/**
 * The membership of a group. Takes effect when appended, and is rolled back when truncated (Raft §6).
 *
 * `outgoing` holds the old voters during joint consensus and is empty otherwise. A decision needs a majority of
 * `voters`, and of `outgoing` if that is not empty.
 */
export interface Configuration {
  readonly voters: readonly Member[];
  readonly outgoing: readonly Member[];
  readonly learners: readonly Member[];
  /**
   * Ids of former members (rule 11), oldest first: at most `MAX_REMOVED`, the newest ones and the one with the highest
   * replica number. Absent: none.
   */
  readonly removed?: readonly NodeId[];
  /** The removals of the ids in `removed`, and of members that have returned. Older builds drop this field. */
  readonly removals?: readonly Removal[];
  /** @internal The skip of the tokens of `lead`, after a restore or recovery. Older builds drop this field. */
  readonly tokens?: TokenSkip;
  /**
   * @internal The store of the first leader. It tells apart the logs of clusters that were created with equal names and
   * members. Older builds set none, and drop this field.
   */
  readonly origin?: StoreId;
  /** The version of entries, snapshots and wire; raised explicitly once every member supports the new one (rule 20). */
  readonly clusterVersion: number;
  /** The version of the app that is in force: see `RaftApp.version`. Absent: 0. */
  readonly appVersion?: number;
  /** Overrides of `DEFAULT_GROUP_SETTINGS`. */
  readonly settings?: Partial<GroupSettings>;
}

/** The group settings, with defaults filled in. */
export function settingsOf({ settings }: Configuration): GroupSettings {
  return settings === undefined ? DEFAULT_GROUP_SETTINGS : { ...DEFAULT_GROUP_SETTINGS, ...settings };
}

const FORMAT = 1;
const UTF8 = new TextDecoder('utf-8', { fatal: true });
/** @limit Members of a group, including learners. */
export const MAX_MEMBERS = 1024;
/** @limit Characters of a member's address. */
export const MAX_ADDRESS = 512;
/** @limit Removed ids that a group remembers. */
export const MAX_REMOVED = 1024;
/** @limit Priority of a member. */
export const MAX_PRIORITY = 1_000_000;

/** Every member once, voters first. */
export function membersOf(configuration: Configuration): Member[] {
  const seen = new Map<NodeId, Member>();
  for (const list of [configuration.voters, configuration.outgoing, configuration.learners]) {
    for (const member of list) if (!seen.has(member.id)) seen.set(member.id, member);
  }
  return [...seen.values()];
}

export function findMember(configuration: Configuration, id: NodeId): Member | undefined {
  return (
    memberIn(configuration.voters, id) ?? memberIn(configuration.outgoing, id) ?? memberIn(configuration.learners, id)
  );
}

/** The member with this id, if the list has it. */
export function memberIn(list: readonly Member[], id: NodeId): Member | undefined {
  return list.find((member) => member.id === id);
}

/** The configuration of a joining node, until a leader sends it the log. */
export const BLANK_CONFIGURATION: Configuration = {
  voters: [],
  outgoing: [],
  learners: [],
  clusterVersion: CLUSTER_VERSION_MIN,
};

export function isBlank({ voters, outgoing, learners }: Configuration): boolean {
  return voters.length === 0 && outgoing.length === 0 && learners.length === 0;
}

export function isJoint(configuration: Configuration): boolean {
  return configuration.outgoing.length > 0;
}

/** A copy in which every occurrence of `id` is bound to `store`. */
export function bindStore(configuration: Configuration, id: NodeId, store: StoreId): Configuration {
  const bind = (list: readonly Member[]): Member[] => list.map((m) => (m.id === id ? { ...m, store } : m));
  return {
    ...configuration,
    voters: bind(configuration.voters),
    outgoing: bind(configuration.outgoing),
    learners: bind(configuration.learners),
  };
}

/**
 * Checks that ids are unique within each list, there is a voter, no voter is also a learner, and each id has one
 * address.
 * @throws {InvalidArgumentError}
 */
export function validateConfiguration(configuration: Configuration): Configuration {
  const { voters, outgoing, learners } = configuration;
  const fail = (why: string): never => {
    throw new InvalidArgumentError(`configuration is not valid: ${why}`);
  };
  if (voters.length === 0) fail('it has no voter');
  const addresses = new Map<NodeId, string>();
  for (const list of [voters, outgoing, learners]) {
    const ids = new Set<NodeId>();
    for (const member of list) {
      memberId(member.id);
      if (ids.has(member.id)) fail(`${member.id} appears twice`);
      ids.add(member.id);
      if (typeof member.address !== 'string' || member.address.length === 0 || member.address.length > MAX_ADDRESS) {
        fail(`${member.id} has no address of 1 to ${MAX_ADDRESS} characters`);
      }
      if (member.store !== undefined) storeId(member.store);
      checkPriority(member);
      const known = addresses.get(member.id);
      if (known !== undefined && known !== member.address) fail(`${member.id} has two addresses`);
      addresses.set(member.id, member.address);
    }
  }
  if (addresses.size > MAX_MEMBERS) fail(`it has more than ${MAX_MEMBERS} members`);
  for (const learner of learners) {
    if (voters.some((v) => v.id === learner.id)) fail(`${learner.id} is both voter and learner`);
  }
  const removed = configuration.removed ?? [];
  if (removed.length > MAX_REMOVED) fail(`it remembers more than ${MAX_REMOVED} removed members`);
  for (const id of removed) if (addresses.has(memberId(id))) fail(`${id} is a member, and was removed`);
  const { removals = [] } = configuration;
  if (removals.length > MAX_REMOVED + MAX_MEMBERS) fail('it has too many removals');
  for (const { id, time, generation = 0, store } of removals) {
    memberId(id);
    if (store !== undefined) storeId(store);
    if (![time, generation].every((n) => Number.isSafeInteger(n) && n >= 0))
      fail(`the removal of ${id} has an invalid number`);
  }
  if (configuration.origin !== undefined) storeId(configuration.origin);
  const { tokens } = configuration;
  if (tokens && ![tokens.skip, tokens.last].every((n) => Number.isSafeInteger(n) && n >= 0))
    fail('the skip of its tokens has an invalid number');
  if (!Number.isSafeInteger(configuration.clusterVersion) || configuration.clusterVersion < 1)
    fail('clusterVersion is not a positive integer');
  const { appVersion = 0 } = configuration;
  if (!Number.isSafeInteger(appVersion) || appVersion < 0) fail('appVersion is no whole number');
  checkGroupSettings(configuration.settings ?? {});
  return configuration;
}

/** @throws {InvalidArgumentError} */
export function checkPriority({ id, priority }: Member): void {
  if (priority === undefined) return;
  if (!Number.isSafeInteger(priority) || priority < 0 || priority > MAX_PRIORITY)
    throw new InvalidArgumentError(`the priority of ${id} must be an integer from 0 to ${MAX_PRIORITY}`);
}

function plainMember({ id, address, store, priority, promoting }: Member): Member {
  return {
    id,
    address,
    ...(store === undefined ? undefined : { store }),
    ...(priority === undefined ? undefined : { priority }),
    ...(promoting === true && { promoting }),
  };
}

function plainRemoval({ id, time, generation, store, returned }: Removal): Removal {
  return {
    id,
    time,
    ...(generation !== undefined && { generation }),
    ...(store !== undefined && { store }),
    ...(returned === true && { returned }),
  };
}

function plainSkip({ skip, last }: TokenSkip): TokenSkip {
  return { skip, last };
}

/** Converts to a JSON value with a fixed field order. */
export function plainConfiguration(configuration: Configuration): object {
  return {
    clusterVersion: configuration.clusterVersion,
    ...(configuration.appVersion !== undefined && { appVersion: configuration.appVersion }),
    voters: configuration.voters.map(plainMember),
    outgoing: configuration.outgoing.map(plainMember),
    learners: configuration.learners.map(plainMember),
    ...(configuration.removed === undefined ? undefined : { removed: configuration.removed }),
    ...(configuration.tokens && { tokens: plainSkip(configuration.tokens) }),
    ...(configuration.origin !== undefined && { origin: configuration.origin }),
    ...(configuration.removals && { removals: configuration.removals.map(plainRemoval) }),
    ...(configuration.settings === undefined ? undefined : { settings: configuration.settings }),
  };
}

/**
 * The inverse of `plainConfiguration`. Only a node's initial record may be blank. The consensus checks later whether
 * the build supports the cluster version.
 * @throws {UnknownEntryError} if a newer build wrote it and this one cannot read it.
 * @throws {CorruptionError} if it is not a valid configuration.
 */
export function parseConfiguration(value: unknown, blank: 'allowed' | 'refused' = 'refused'): Configuration {
  let configuration: Configuration;
  try {
    const parsed = value as Record<string, unknown>;
    const list = (name: string): Member[] => {
      const members = parsed[name];
      if (!Array.isArray(members)) throw new TypeError(`${name} is not a list`);
      return members.map((m: Member) => plainMember(m));
    };
    const { removed, removals, settings } = parsed;
    if (removals !== undefined && !Array.isArray(removals)) throw new TypeError('removals is not a list');
    if (removed !== undefined && !Array.isArray(removed)) throw new TypeError('removed is not a list');
    if (settings !== undefined && (typeof settings !== 'object' || settings === null || Array.isArray(settings)))
      throw new TypeError('settings is not an object');
    const plain: Configuration = {
      clusterVersion: parsed['clusterVersion'] as number,
      ...(parsed['appVersion'] !== undefined && { appVersion: parsed['appVersion'] as number }),
      voters: list('voters'),
      outgoing: list('outgoing'),
      learners: list('learners'),
      ...(removed === undefined ? undefined : { removed: removed as NodeId[] }),
      ...(parsed['tokens'] !== undefined && { tokens: plainSkip(parsed['tokens'] as TokenSkip) }),
      ...(parsed['origin'] !== undefined && { origin: parsed['origin'] as StoreId }),
      ...(removals && { removals: removals.map(plainRemoval) }),
      ...(settings === undefined ? undefined : { settings }),
    };
    // Reserved for members that vote but keep no state. Ignoring them would give wrong majorities.
    if (parsed['witnesses'] !== undefined)
      throw new UnknownEntryError('the cluster has witnesses, which this build does not know: run a newer build');
    checkKnownSettings(settings);
    configuration = isBlank(plain) && blank === 'allowed' ? plain : validateConfiguration(plain);
  } catch (error) {
    if (error instanceof UnknownEntryError) throw error;
    checkReadable(value);
    throw new CorruptionError('a configuration cannot be read', error);
  }
  return configuration;
}

/** An unparsable configuration of a newer cluster version may still be valid. @throws {UnknownEntryError} */
function checkReadable(value: unknown): void {
  const version = typeof value === 'object' && value !== null && 'clusterVersion' in value ? value.clusterVersion : 0;
  if (Number.isSafeInteger(version) && Number(version) > CLUSTER_VERSION_MAX)
    throw new UnknownEntryError(
      `the cluster has version ${Number(version)}, and this build knows up to ${CLUSTER_VERSION_MAX}: ` +
        'run a newer build',
    );
}

/** An unknown setting could change replica behaviour, so it stops the node like an unknown entry (rule 20). */
function checkKnownSettings(settings: object | undefined): void {
  for (const name of Object.keys(settings ?? {}))
    if (!Object.hasOwn(DEFAULT_GROUP_SETTINGS, name))
      throw new UnknownEntryError(
        `the group has a setting ${JSON.stringify(name)}, which this build does not know: run a newer build`,
      );
}

/** The payload of a configuration entry: a format byte, then JSON in UTF-8. */
export function encodeConfiguration(configuration: Configuration): Uint8Array {
  const text = new TextEncoder().encode(JSON.stringify(plainConfiguration(configuration)));
  const bytes = new Uint8Array(text.length + 1);
  bytes[0] = FORMAT;
  bytes.set(text, 1);
  return bytes;
}

/**
 * @throws {UnknownEntryError} on an unknown format, and as `parseConfiguration`.
 * @throws {CorruptionError} if the bytes are not a valid configuration.
 */
export function decodeConfiguration(bytes: Uint8Array, blank: 'allowed' | 'refused' = 'refused'): Configuration {
  if (bytes[0] !== FORMAT)
    throw new UnknownEntryError(
      `a configuration has format ${String(bytes[0])}, which this build does not know: run a newer build`,
    );
  let value: unknown;
  try {
    value = JSON.parse(UTF8.decode(bytes.subarray(1)));
  } catch (error) {
    throw new CorruptionError('a configuration cannot be read', error);
  }
  return parseConfiguration(value, blank);
}
