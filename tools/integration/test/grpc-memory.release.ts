import { describe } from 'mocha';
import { clusterScenarios } from './scenarios/index.js';
import { veryLargeValues } from './scenarios/limits.js';
import { grpcMemory } from './support/grpc-memory-surroundings.js';

// Disk and identity scenarios do not depend on the transport, and already run over two others.
clusterScenarios(grpcMemory(), { disks: false });
describe('a cluster over gRPC', () => veryLargeValues(grpcMemory()));
