import { InvalidArgumentError } from '@lolraft/raft-core';
import { MAX_CLOCK_SKEW, because } from '@lolraft/raft-core/internal';
import type { MapChange } from './changes.js';
import { checkPolicy } from './policy.js';

type Check = (value: unknown) => boolean;
type Fields = Readonly<Record<string, Check>>;

const isString: Check = (value) => typeof value === 'string';
const isInteger: Check = (value) => Number.isSafeInteger(value);
const isBoolean: Check = (value) => typeof value === 'boolean';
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

const isStrings = listOf(isString);
const isRange = objectOf({ from: isString, to: optional(isString) });
const HOST: Fields = { id: isString, address: isString, zone: optional(isString) };
const isRemovals = listOf(objectOf({ id: isString, time: isInteger }));
const isPolicy: Check = (value) => {
  if (isObject(value)) checkPolicy(value);
  return isObject(value);
};
const BOOTSTRAP: Fields = {
  group: isString,
  directory: optional(isString),
  hosts: listOf(objectOf(HOST)),
  replicas: isInteger,
  cuts: optional(isStrings),
  isRestoring: optional((value) => value === true),
  inherited: optional(objectOf({ policy: optional(isPolicy), removals: optional(isRemovals) })),
};
const recordOf =
  (check: Check): Check =>
  (value) =>
    isObject(value) && Object.values(value).every(check);
const isHostRecord = objectOf({ address: isString });
const isGroup = objectOf({ founders: listOf(objectOf(HOST)), hosts: isStrings, left: isStrings });
const isMoves = listOf(
  objectOf({ id: isInteger, range: isRange, source: isString, target: isString, phase: isString }),
);
const isMap = objectOf({
  epoch: isInteger,
  first: isString,
  replicas: isInteger,
  hosts: recordOf(isHostRecord),
  groups: recordOf(isGroup),
  shards: listOf(objectOf({ from: isString, group: isString })),
  moves: isMoves,
  generation: optional(isInteger),
  removals: optional(isRemovals),
});
const ROWS: Fields = { hosts: isHostRecord, groups: isGroup, lostMembers: isStrings, shards: isString };
const isEdit: Check = (edit) =>
  Object.entries(ROWS).some(([name, isRow]) =>
    objectOf({ table: (table) => table === name, key: isString, value: optional(isRow) })(edit),
  );
const expected = optional(isInteger);

const FIELDS: Readonly<Record<MapChange['type'], Fields>> = {
  found: BOOTSTRAP,
  host: HOST,
  withStores: {
    change: (value) =>
      objectOf({ type: (type) => type === 'found', ...BOOTSTRAP })(value) ||
      objectOf({ type: (type) => type === 'host', ...HOST })(value),
    stores: (value) => isObject(value) && Object.values(value).every(isString),
  },
  drain: { id: isString, isLeaving: isBoolean },
  forget: { id: isString },
  removeHost: { id: isString, time: isInteger },
  admitHost: { id: isString },
  move: { range: isRange, to: (value) => isString(value) || isStrings(value), expected },
  restore: { range: isRange, to: isStrings },
  restored: {},
  lastVersion: { version: isInteger, isFinal: isBoolean, expected: isInteger },
  place: { group: isString, hosts: isStrings, expected },
  step: { move: isInteger, phase: (value) => ['switch', 'clean', 'cancel', 'done'].includes(value as string) },
  placed: { group: isString, hosts: isStrings },
  remove: { group: isString },
  identify: { id: isString },
  configure: { policy: isObject, replicas: optional(isInteger), unlessSet: optional(isBoolean) },
  members: { group: isString, members: listOf(objectOf({ ...HOST, isVoter: isBoolean })), expected: isInteger },
  tombstone: { group: isString, host: isString, expected: isInteger },
  keepSplit: { at: isString },
  recover: { map: isMap, expected },
  amend: {
    expected: isInteger,
    epoch: isInteger,
    edits: listOf(isEdit),
    fields: objectOf({
      id: optional(isString),
      first: isString,
      directory: optional(isString),
      replicas: isInteger,
      moves: isMoves,
    }),
  },
  split: { range: isRange, to: isStrings, expected: isInteger },
};

/**
 * Checks a change before it enters the log. It comes as JSON from a client, so it may have any form.
 * @throws {InvalidArgumentError}
 */
export function checkChange(change: unknown): void {
  if (!isObject(change) || typeof change['type'] !== 'string' || !Object.hasOwn(FIELDS, change['type']))
    throw because(
      'UNKNOWN_CHANGE',
      new InvalidArgumentError(`there is no change of the map like ${JSON.stringify(change).slice(0, 100)}`),
    );
  const type = change['type'] as MapChange['type'];
  for (const [name, check] of Object.entries(FIELDS[type]))
    if (!check(change[name]))
      throw new InvalidArgumentError(
        `the change "${type}" cannot have ${JSON.stringify(change[name] ?? null).slice(0, 100)} as "${name}"`,
      );
  if (type === 'configure') checkPolicy(change['policy'] as object);
  if (type === 'removeHost' && Math.abs((change['time'] as number) - Date.now()) > MAX_CLOCK_SKEW)
    throw new InvalidArgumentError('the clocks of the caller and the service differ by minutes: correct that first');
}
