import { NotOnShardsError } from '../client/kvs-error.js';
import type { MovedKeys } from './response-codec.js';

/** Ends a feed when some of its keys move. Callers never see it, because the watch continues in the new group. */
export class KeysMoved extends Error {
  readonly keys: MovedKeys;

  constructor(keys: MovedKeys) {
    super(`keys that are watched are in group ${keys.group} now`);
    this.name = 'KeysMoved';
    this.keys = keys;
  }
}

export function noRevisions(): NotOnShardsError {
  return new NotOnShardsError(
    'these keys are in several shards, each of which counts its own revisions: watch from now on, ' +
      'or only keys of one shard. In a program, listAndWatch reads the keys and watches them from there',
  );
}
