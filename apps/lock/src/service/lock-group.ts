import type { RaftGroup } from '@lolraft/raft-core';
import { encodeQuery } from '../machine/index.js';

/** The parts of a group that the service uses. */
export type LockGroup = Pick<RaftGroup, 'id' | 'write' | 'read' | 'consensusState' | 'failure'>;

/** A cheap query that succeeds in any state. */
export const ANY_QUERY = encodeQuery({ type: 'namespace', namespace: 'default' });
