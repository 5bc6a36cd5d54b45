export { runScenario, runSeed, type RunOptions, type SeedResult } from './run-seed.js';
export { decodeReplay, encodeReplay, type Replay } from './scenarios/scenario-json.js';
export { shrink, type ShrinkOptions, type Shrunk } from './shrink.js';
export { drawScenario } from './scenarios/draw-scenario.js';
export type { FaultWeights, Scenario } from './scenarios/scenario.js';
export { steadyScenario } from './scenarios/steady-scenario.js';
export { BaseSimCluster, SimulationError, type ClusterSettings } from './base-sim-cluster.js';
export { SimCluster } from './sim-cluster.js';
export { SimNode, type NodeSettings } from './sim-node.js';
export { QUICK_CLIENT, SimClient, type ClientSettings } from './network/sim-client.js';
export { SimNetwork, type Hold, type SimCodec } from './network/sim-network.js';
export { QUIET_NETWORK, type NetworkSettings } from './network/network-settings.js';
export { SimDisk, QUICK_DISK, type CrashPoint, type DiskSettings } from './storage/sim-disk.js';
export { QUICK_SNAPSHOTS, type SnapshotSettings } from './storage/sim-snapshots.js';
export { SimClock, type ClockSettings } from './kernel/sim-clock.js';
export { SimRandom } from './kernel/random.js';
export { Kernel, type Violation } from './kernel/kernel.js';
export type { SimCall, CallEnd } from './workload/calls.js';
export type { SimCommand, SimResponse } from './workload/command.js';

// For the playground of the book.
/** @internal */
export { decodeCommand, decodeValue, describeCommand, encodeCommand } from './workload/command.js';
/** @internal */
export { MAX_REPLAY_BYTES, packReplay, unpackReplay } from './scenarios/packed-replay.js';
