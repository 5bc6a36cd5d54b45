import { BLANK_CONFIGURATION, clusterId, DEFAULT_GROUP, nodeId } from '@lolraft/raft-core';

/** For a backup that is made from a state alone, which names no cluster and no members. A restore replaces them. */
export const BACKUP_PLACEHOLDERS = {
  cluster: clusterId('0'.repeat(32)),
  group: DEFAULT_GROUP,
  time: 0,
  configurationIndex: 0,
  configuration: { ...BLANK_CONFIGURATION, voters: [{ id: nodeId('unknown'), address: 'unknown' }] },
};
