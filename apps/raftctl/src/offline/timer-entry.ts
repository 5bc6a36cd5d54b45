import { encodeMessage, readEntry } from '@lolraft/app/internal';

/**
 * If the payload fires a timer of a declared app: the payload that makes this timer a failure instead. An entry that
 * did nothing would leave the timer in the state, and the next leader would fire it again.
 */
export function asFailedTimer(payload: Uint8Array): Uint8Array | undefined {
  const entry = readEntry(payload)?.header;
  if (entry?.type !== 'fire') return undefined;
  return encodeMessage({
    ...entry,
    hasInput: undefined,
    error: 'an operator has skipped its entry by raftctl log skip',
  });
}
