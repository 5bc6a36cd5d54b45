// What `start` and the `serve` commands share. Not a public API: any release may change it.
export { openBackup, verifyBackup } from './backup/restore-source.js';
export { RESTORE_FOLDER } from './backup/spool.js';
export type { ClusterRule, Membership } from './cluster/membership.js';
export { clusterNameService, type Peer } from '@lolraft/raft-client/client/internal';
export { findCluster, probePeers, type SearchOptions } from './cluster/search.js';
export { certificateOf } from './http/responder.js';
export { textLog } from './log/text-log.js';
export { endOnSignal } from './run/end-on-signal.js';
export type { AppParts, Composition } from './run/composition.js';
export { Monitoring } from './run/monitoring.js';
export { runNode, type RunningNode, type RunOptions } from './run/run-node.js';
export { checkTls, NodeSecurity } from './security/node-security.js';
