/** The first bytes of an entry of a declared app in format 1. A header as JSON and a line feed follow. */
const DECLARED = Buffer.from([0xff, 0x4c, 0x01]);
const FIRE = Buffer.concat([DECLARED, Buffer.from('{"type":"fire",')]);

/**
 * If the payload fires a timer of a declared app: the payload that makes this timer a failure instead. An entry that
 * did nothing would leave the timer in the state, and the next leader would fire it again.
 * @throws {SyntaxError} if the header is damaged.
 */
export function asFailedTimer(payload: Uint8Array): Uint8Array | undefined {
  const bytes = Buffer.from(payload);
  if (!bytes.subarray(0, FIRE.length).equals(FIRE)) return undefined;
  const header = JSON.parse(bytes.toString('utf8', DECLARED.length, bytes.indexOf('\n'))) as object;
  const failed = { ...header, hasInput: undefined, error: 'an operator has skipped its entry by raftctl log skip' };
  return Buffer.concat([DECLARED, Buffer.from(`${JSON.stringify(failed)}\n`)]);
}
