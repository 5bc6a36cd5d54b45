// The first command after a restore or a recovery. It ends all sessions, and decides where the tokens continue.
//
// 1. A token is the position of its command in the log (`positionAt`), plus a skip by the rules of `skipAfterRestore`.
// 2. The command raises the group to cluster version 11, so an older build stops before it. Those builds wrote the
//    command without a time, which changes no skip.
import type { RestoreCommand } from '@lolraft/raft-core';
import { encodeTimeCommand, readTimeCommand, skipAfterRestore, tokenTime } from '@lolraft/raft-core/internal';
import type { LockEvent } from '../model/events.js';
import type { EntryPosition } from './machine.js';
import { endSessions } from './sessions.js';
import { Step } from './step.js';
import type { Store } from './store.js';

/** The first byte of the recovery command. No client can send such a command, because it fails validation. */
const MARK = 0xff;
const SINCE_VERSION = 11;

/** @param now The current time, in milliseconds since 1970. */
export function recoveryCommand(now: number): RestoreCommand {
  return { payload: encodeTimeCommand(MARK, tokenTime(now)), clusterVersion: SINCE_VERSION };
}

export function isRecoveryCommand(payload: Uint8Array): boolean {
  return payload.length === 1 ? payload[0] === MARK : readTimeCommand(MARK, payload) !== undefined;
}

/** Returns the token of the command at this position, and records it as the last one. Call it for each command. */
export function takeToken(store: Store, position: number, payload: Uint8Array): number {
  const time = readTimeCommand(MARK, payload);
  if (time !== undefined) store.tokens = skipAfterRestore(store.tokens, position, time);
  if (store.tokens === undefined) return position;
  const { skip } = store.tokens;
  store.tokens = { skip, last: position + skip };
  return store.tokens.last;
}

/** Ends all sessions, for the reason that `restoredState` gives. Watchers get the whole state again. */
export function applyRecovery(store: Store, { index, term }: EntryPosition): LockEvent[] {
  store.isRecovered = true;
  const step = new Step(store, index, term);
  endSessions(step, [...store.trees.sessions.values()], 'expired');
  return [...step.events, { type: 'reset' }];
}
