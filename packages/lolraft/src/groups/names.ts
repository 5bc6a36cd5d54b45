import { DEFAULT_GROUP, type GroupId, groupId, InvalidArgumentError } from '@lolraft/raft-core';
import { refuseStoredName } from '@lolraft/raft-core/internal';
import { DIRECTORY } from '../node/check-stored.js';

/** @limit Characters in the name of a group of `start`. Its stored name needs the rest for the number of a replica. */
const MAX_GROUP_NAME = 45;

/** @throws {InvalidArgumentError} unless the calls for groups may create, join, leave and remove this one. */
export function checkGroupName(name: unknown): GroupId {
  if (typeof name !== 'string' || name.length > MAX_GROUP_NAME || !/^[A-Za-z0-9][\w-]*$/.test(name))
    throw new InvalidArgumentError(
      `the name ${JSON.stringify(String(name).slice(0, 2 * MAX_GROUP_NAME))} is not valid for a group: expected ` +
        `1 to ${MAX_GROUP_NAME} letters, digits, - or _, of which the first is a letter or digit`,
    );
  const id = groupId(name);
  refuseStoredName('group', id);
  if (id === DEFAULT_GROUP)
    throw new InvalidArgumentError('the group main always exists on every node: change its members with raftctl');
  if (id === DIRECTORY) throw new InvalidArgumentError('the name directory is reserved for shards: choose another');
  return id;
}

/** The name of a group in the name of a file, for a file system that ignores case. */
export function escapeName(id: string): string {
  return id.replace(/[A-Z]/g, (letter) => `=${letter.toLowerCase()}`);
}

export function unescapeName(name: string): string {
  return name.replace(/=([a-z])/g, (_, letter: string) => letter.toUpperCase());
}
