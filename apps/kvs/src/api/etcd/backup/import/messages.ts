import { InvalidArgumentError } from '@lolraft/raft-core';

const MAX_NAMES = 5;
const MAX_NAME_LENGTH = 100;

/** The error for a valid database with content that kvs cannot hold. @param why The reason and the remedy. */
export function cannotImport(why: string): InvalidArgumentError {
  return new InvalidArgumentError(`the database of etcd cannot be imported: ${why}`);
}

/** A key or a name for a message: in quotes, and cut if it is long. */
export function quoted(name: string): string {
  return JSON.stringify(name.length > MAX_NAME_LENGTH ? `${name.slice(0, MAX_NAME_LENGTH)}...` : name);
}

/** The first few names, and how many more there are. */
export function listed(names: readonly string[]): string {
  const first = names.slice(0, MAX_NAMES).map(quoted).join(', ');
  return names.length > MAX_NAMES ? `${first} and ${names.length - MAX_NAMES} more` : first;
}
