// The first command after a restore or a recovery. It ends all sessions, and decides where the tokens continue.
//
// 1. A token is the position of its command in the log (`positionAt`), plus the skip of the state.
// 2. Old data shares only the clock with a later cluster that it has missed. So the first leader writes its time in
//    microseconds into the command, and the tokens continue there. No cluster applies a million commands a second.
// 3. The fixed gaps of positions are not added to that time. They would put the tokens days ahead of the clock.
// 4. If the time is not above the last token of the state, a clock is or was wrong. The skip then stays, so the gap
//    of the positions covers the lost tokens. The skip is never negative.
// 5. The command raises the group to cluster version 11, so an older build stops before it. Those builds wrote the
//    command without a time, which changes no skip.
import type { RestoreCommand } from '@lolraft/raft-core';
import { trustedDate } from '@lolraft/raft-core/internal';
import type { LockEvent } from '../model/events.js';
import type { EntryPosition } from './machine.js';
import { endSessions } from './sessions.js';
import { Step } from './step.js';
import type { Store } from './store.js';

/** No client can send a command that begins with this byte, because it fails validation. */
const MARK = 0xff;
/** The mark, and the time as 64 bits, little endian. */
const COMMAND_BYTES = 9;
const SINCE_VERSION = 11;
const TOKENS_PER_MS = 1_000;

/** @param now in milliseconds since 1970. */
export function recoveryCommand(now: number): RestoreCommand {
  const payload = Buffer.alloc(COMMAND_BYTES, MARK);
  payload.writeBigUInt64LE(BigInt(trustedDate(now) * TOKENS_PER_MS), 1);
  return { payload, clusterVersion: SINCE_VERSION };
}

export function isRecoveryCommand(payload: Uint8Array): boolean {
  return payload[0] === MARK && (payload.length === COMMAND_BYTES || payload.length === 1);
}

/** Returns the token of the command at this position, and records it as the last one. Call it for each command. */
export function takeToken(store: Store, position: number, payload: Uint8Array): number {
  if (payload.length === COMMAND_BYTES && isRecoveryCommand(payload)) {
    const time = Number(new DataView(payload.buffer, payload.byteOffset).getBigUint64(1, true));
    if (time > (store.tokens?.last ?? 0)) store.tokens = { skip: Math.max(time - position, 0), last: 0 };
  }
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
