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
