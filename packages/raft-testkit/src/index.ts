// Conformance suites for adapters.
export * from './conformance/storage/index.js';
export * from './conformance/snapshots/index.js';
export * from './conformance/transport/index.js';
export * from './conformance/durable-state/index.js';
export type { ConformanceCase, ConformanceGroup } from './conformance/case.js';

// Test helpers, in-memory adapters and fault injection.
export * from './aids/index.js';
export * from '@lolraft/memory-kit';
export * from './faults/index.js';

// Checks histories for linearizability.
export * from './history/index.js';

// The deterministic simulator.
export * from './sim/index.js';

// Former names.
export {
  /** @deprecated Use `MemorySnapshotBucket`. */
  MemorySnapshotBucket as MemorySnapshotPlace,
} from '@lolraft/memory-kit';
export type {
  /** @deprecated Use `SnapshotFixture`. */
  SnapshotFixture as SnapshotPlace,
} from './conformance/snapshots/suite.js';
export type {
  /** @deprecated Use `StorageFixture`. */
  StorageFixture as StoragePlace,
} from './conformance/storage/suite.js';
export type {
  /** @deprecated Use `LinearizabilityResult`. */
  LinearizabilityResult as Verdict,
} from './history/linearizability.js';
