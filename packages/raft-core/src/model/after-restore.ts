// How fencing tokens and revisions rise after a restore or a recovery. The rules:
//
// 1. Old data shares only the clock with a later cluster that it has missed. So a leader logs its time, and the numbers
//    continue there. That one member chooses for all: no replica reads its own clock.
// 2. A token is a position in the log, such as an index or a term, plus the skip of the state. Without a skip, it is
//    the position itself. The time counts in microseconds, and no position advances a million times a second.
// 3. The fixed gaps of positions are not added to that time. They would put the tokens days ahead of the clock.
// 4. If the time is not above the last token of the state, a clock is or was wrong. The skip then stays, so the gap
//    of the positions covers the lost tokens. The skip is never negative.
// 5. Stored logs depend on these functions, so their results must never change.
import { trustedDate } from './trusted-date.js';

/** The size of a time command: the mark, and the time as 64 bits, little endian. */
const COMMAND_BYTES = 9;

/** What is added to a position to get its token. It is a part of the replicated state. */
export interface TokenSkip {
  readonly skip: number;
  /** The last token that the state has recorded. */
  readonly last: number;
}

/** The time of rule 2. @param now in milliseconds since 1970. */
export function tokenTime(now: number): number {
  return trustedDate(now) * 1_000;
}

/** A command that carries a time. @param mark a first byte that no command of a client has. */
export function encodeTimeCommand(mark: number, time: number): Uint8Array {
  const payload = new Uint8Array(COMMAND_BYTES).fill(mark);
  new DataView(payload.buffer).setBigUint64(1, BigInt(time), true);
  return payload;
}

/** The time in a command of `encodeTimeCommand`; undefined for every other command. */
export function readTimeCommand(mark: number, payload: Uint8Array): number | undefined {
  if (payload[0] !== mark || payload.length !== COMMAND_BYTES) return undefined;
  return Number(new DataView(payload.buffer, payload.byteOffset).getBigUint64(1, true));
}

/** The skip from `position` on, if a leader has logged `time` there. */
export function skipAfterRestore(before: TokenSkip | undefined, position: number, time: number): TokenSkip {
  const skip = before === undefined || time > before.last ? Math.max(time - position, 0) : before.skip;
  return { skip, last: position + skip };
}
