import {
  type EraStart,
  type FencedSurvivor,
  type Inspected,
  planFence,
} from '../../consensus/recovery/forced-recovery.js';
import { StorageFullError, UnavailableError } from '../../model/errors.js';
import { waitFor } from '../wait-for.js';
import type { GroupDriver } from './group-driver.js';

/** Milliseconds between two checks of the write. */
const POLL = 5;

/** Resolves when the replica is durably in the new era. @throws {RaftError} */
export async function enterEra(driver: GroupDriver, start: EraStart): Promise<void> {
  const { host, consensus } = driver;
  const { state } = consensus;
  const { node } = state.identity;
  if (state.diskFull) throw new StorageFullError(`the disk of ${node} is full: free some space, and try again`);
  driver.step({ type: 'beginEra', now: host.now(), ...start });
  const write = state.lastWrite;
  do {
    await waitFor(host.clock, POLL);
    if (driver.failure !== undefined) throw driver.failure;
  } while (state.stopped || state.durableWrite < write);
}

/** See `RaftHost.fenceGroup`. */
export async function fence(driver: GroupDriver, inspected: Inspected): Promise<FencedSurvivor> {
  const { state } = driver.consensus;
  const { identity, commitIndex, log, loading } = state;
  // The app's files may prove a higher commit index.
  if (loading) throw new UnavailableError(`${identity.node} is loading its state: try again`, 'not_applied');
  const commitTerm = log.termAt(commitIndex) ?? 0;
  await enterEra(driver, planFence(state, inspected));
  return { id: identity.node, store: identity.store, commitIndex, commitTerm };
}
