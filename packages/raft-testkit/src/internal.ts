// Only for the simulation of whole nodes, and lol's own tests. These exports are not stable.
export { fitTogether, type LockCall, lockCallProblems, type Share } from './history/lock-calls.js';
export { groupNameOf } from './sim/group-names.js';
export { eventLoop } from './sim/kernel/event-loop.js';
export { SimProcess } from './sim/kernel/process.js';
export { clockOf } from './sim/kernel/sim-clock.js';
export { ServingTransport } from './sim/network/serving-transport.js';
export { SimClientConnection } from './sim/network/sim-client-connection.js';
export { SimSnapshotStorage } from './sim/storage/sim-snapshots.js';
export { SimStorage } from './sim/storage/sim-storage.js';
export { decodeCommand, decodeValue, describeCommand, encodeCommand } from './sim/workload/command.js';
export { MAX_REPLAY_BYTES, packReplay, unpackReplay } from './sim/scenarios/packed-replay.js';
