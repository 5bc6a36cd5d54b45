import { clusterId, DEFAULT_GROUP, nodeId } from '@lolraft/raft-core';
import { BLANK_CONFIGURATION, encodeResource } from '@lolraft/raft-core/internal';
import { NO_STATE } from '../state/stored-state.js';
import { type Contents, writeSnapshot } from './snapshot.js';
import { Tasks } from './tasks.js';

/** Placeholders for the cluster and the members, which a state alone does not name. A restore replaces them anyway. */
const PLACEHOLDERS = {
  cluster: clusterId('0'.repeat(32)),
  group: DEFAULT_GROUP,
  time: 0,
  configurationIndex: 0,
  configuration: { ...BLANK_CONFIGURATION, voters: [{ id: nodeId('unknown'), address: 'unknown' }] },
};

/** The contents of a backup. A part that is left out is empty. */
export interface BackupContents extends Partial<Contents> {
  readonly index: number;
  readonly term: number;
  /** The lines of `Engine.view`. */
  readonly database?: Iterable<Uint8Array> | undefined;
}

/** Turns a state that no node runs into a backup for the option `restore`. */
export function encodeBackup(contents: BackupContents): AsyncIterable<Uint8Array> {
  const { index, term, meta = { now: 0, sequence: 0 }, state = NO_STATE, tasks = new Tasks(), database } = contents;
  const snapshot = writeSnapshot({ meta, state, tasks }, undefined, database && { read: () => database });
  return encodeResource({ ...PLACEHOLDERS, index, term }, [], snapshot.read());
}
