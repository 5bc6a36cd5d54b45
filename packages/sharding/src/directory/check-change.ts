import { InvalidArgumentError, requireClusterVersion } from '@lolraft/raft-core';
import type { MapChange } from './changes.js';
import { checkPolicy } from './policy.js';

/** The cluster version of the directory since which the map has the stores of hosts. */
export const STORES_SINCE = 4;
/** The cluster version since which the map has an id, a policy, and replica numbers. */
export const MAP_ID_SINCE = 5;

type Check = (value: unknown) => boolean;
type Fields = Readonly<Record<string, Check>>;

const isText: Check = (value) => typeof value === 'string';
const isWhole: Check = (value) => Number.isSafeInteger(value);
const isFlag: Check = (value) => typeof value === 'boolean';
const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function optional(check: Check): Check {
  return (value) => value === undefined || check(value);
}

function listOf(check: Check): Check {
  return (value) => Array.isArray(value) && value.every(check);
}

function objectOf(fields: Fields): Check {
  return (value) => isObject(value) && Object.entries(fields).every(([name, check]) => check(value[name]));
}

const isTexts = listOf(isText);
const isRange = objectOf({ from: isText, to: optional(isText) });
const HOST: Fields = { id: isText, address: isText, zone: optional(isText) };
const FOUND: Fields = {
  group: isText,
  directory: optional(isText),
  hosts: listOf(objectOf(HOST)),
  replicas: isWhole,
  cuts: optional(isTexts),
};
const recordOf =
  (check: Check): Check =>
  (value) =>
    isObject(value) && Object.values(value).every(check);
const isHostRecord = objectOf({ address: isText });
const isGroup = objectOf({ founders: listOf(objectOf(HOST)), hosts: isTexts, left: isTexts });
const isMoves = listOf(objectOf({ id: isWhole, range: isRange, source: isText, target: isText, phase: isText }));
const isMap = objectOf({
  epoch: isWhole,
  first: isText,
  replicas: isWhole,
  hosts: recordOf(isHostRecord),
  groups: recordOf(isGroup),
  shards: listOf(objectOf({ from: isText, group: isText })),
  moves: isMoves,
  generation: optional(isWhole),
});
const ROWS: Fields = { hosts: isHostRecord, groups: isGroup, lostMembers: isTexts, shards: isText };
const isEdit: Check = (edit) =>
  Object.entries(ROWS).some(([name, isRow]) =>
    objectOf({ table: (table) => table === name, key: isText, value: optional(isRow) })(edit),
  );
const expected = optional(isWhole);

const FIELDS: Readonly<Record<MapChange['type'], Fields>> = {
  found: FOUND,
  host: HOST,
  withStores: {
    change: (value) =>
      objectOf({ type: (type) => type === 'found', ...FOUND })(value) ||
      objectOf({ type: (type) => type === 'host', ...HOST })(value),
    stores: (value) => isObject(value) && Object.values(value).every(isText),
  },
  drain: { id: isText, isLeaving: isFlag },
  forget: { id: isText },
  move: { range: isRange, to: (value) => isText(value) || isTexts(value), expected },
  place: { group: isText, hosts: isTexts, expected },
  step: { move: isWhole, phase: (value) => ['switch', 'clean', 'cancel', 'done'].includes(value as string) },
  placed: { group: isText, hosts: isTexts },
  remove: { group: isText },
  identify: { id: isText },
  configure: { policy: isObject, replicas: optional(isWhole), unlessSet: optional(isFlag) },
  members: { group: isText, members: listOf(objectOf({ ...HOST, isVoter: isFlag })), expected: isWhole },
  tombstone: { group: isText, host: isText, expected: isWhole },
  keepSplit: { at: isText },
  recover: { map: isMap, expected },
  amend: {
    expected: isWhole,
    epoch: isWhole,
    edits: listOf(isEdit),
    fields: objectOf({
      id: optional(isText),
      first: isText,
      directory: optional(isText),
      replicas: isWhole,
      moves: isMoves,
    }),
  },
  split: { range: isRange, to: isTexts, expected: isWhole },
};

const SINCE: Partial<Readonly<Record<MapChange['type'], readonly [version: number, what: string]>>> = {
  withStores: [STORES_SINCE, 'the store of a host'],
  identify: [MAP_ID_SINCE, 'the id of the map'],
  configure: [MAP_ID_SINCE, 'a policy'],
  members: [MAP_ID_SINCE, 'a record of the members of a group'],
  tombstone: [MAP_ID_SINCE, 'the tombstone of a learner'],
  keepSplit: [MAP_ID_SINCE, 'keeping an automatic split'],
  recover: [MAP_ID_SINCE, 'a recovery'],
  amend: [MAP_ID_SINCE, 'a recovery'],
  split: [MAP_ID_SINCE, 'an automatic split'],
};

/**
 * Checks a change before it enters the log. It comes as JSON from a client, so it may have any form.
 * @throws {InvalidArgumentError | ClusterVersionError}
 */
export function checkChange(change: unknown, clusterVersion: number): void {
  if (!isObject(change) || typeof change['type'] !== 'string' || !Object.hasOwn(FIELDS, change['type']))
    throw new InvalidArgumentError(`there is no change of the map like ${JSON.stringify(change).slice(0, 100)}`);
  const type = change['type'] as MapChange['type'];
  for (const [name, check] of Object.entries(FIELDS[type]))
    if (!check(change[name]))
      throw new InvalidArgumentError(
        `the change "${type}" cannot have ${JSON.stringify(change[name] ?? null).slice(0, 100)} as "${name}"`,
      );
  if (type === 'configure') checkPolicy(change['policy'] as object);
  const since = SINCE[type];
  if (since !== undefined) requireClusterVersion(since[0], clusterVersion, since[1]);
}
