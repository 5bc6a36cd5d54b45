import { CLUSTER_VERSION, type RestoreCommand } from '@lolraft/raft-core';
import { eraOf } from '@lolraft/raft-core/internal';
import type { LockEvent } from '../model/events.js';
import type { EntryPosition } from './machine.js';
import { endSessions } from './sessions.js';
import { Step } from './step.js';
import type { Store } from './store.js';

/** No client can send this byte as a command, because it fails validation. */
const MARK = 0xff;

/** A restore needs no command, because `restoredState` has no sessions. */
export function recoveryCommand(term: number): RestoreCommand {
  const isRecovered = eraOf(term) > 0;
  return { payload: Uint8Array.of(MARK), isVersionOnly: !isRecovered, clusterVersion: CLUSTER_VERSION };
}

export function isRecoveryCommand(payload: Uint8Array): boolean {
  return payload.length === 1 && payload[0] === MARK;
}

/** Ends all sessions, for the reason that `restoredState` gives. Watchers get the whole state again. */
export function applyRecovery(store: Store, { index, term }: EntryPosition): LockEvent[] {
  store.isRecovered = true;
  const step = new Step(store, index, term);
  endSessions(step, [...store.trees.sessions.values()], 'expired');
  return [...step.events, { type: 'reset' }];
}
