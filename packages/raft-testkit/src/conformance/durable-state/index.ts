import type { ConformanceGroup } from '../case.js';
import { checkpointCases } from './cases/checkpoints.js';
import { positionCases } from './cases/positions.js';
import { recoveryCases } from './cases/recovery.js';
import { snapshotCases } from './cases/snapshots.js';
import type { DurableStateFactory } from './suite.js';
import { casesOf } from './trial.js';

export type { DurableStateFactory, DurableStateFixture } from './suite.js';

/**
 * The cases that every app with `durableState` passes, with or without `applied`. They call the app as a node would,
 * and compare it with a replica that never restarts. Register them like those of `storageConformance`.
 */
export function durableStateConformance(factory: DurableStateFactory): readonly ConformanceGroup[] {
  return [
    { title: 'restart', cases: casesOf(factory, checkpointCases('close')) },
    { title: 'power loss', cases: casesOf(factory, checkpointCases('powerLoss')) },
    { title: 'snapshots', cases: casesOf(factory, snapshotCases) },
    { title: 'recovery', cases: casesOf(factory, recoveryCases) },
    { title: 'position', cases: casesOf(factory, positionCases) },
  ];
}
