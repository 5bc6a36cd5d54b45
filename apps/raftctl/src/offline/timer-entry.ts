import { encodeMessage, readEntry } from '@lolraft/app/internal';

/**
 * If the payload fires a timer of a declared app: the payload that makes this timer a failure instead. An entry that
 * did nothing would leave the timer in the state, and the next leader would fire it again. With a log of changes
 * that is harmless, and only a leader can record a failure.
 */
export function asFailedTimer(payload: Uint8Array): Uint8Array | undefined {
  const { header: entry, changes } = readEntry(payload) ?? {};
  if (entry?.type !== 'fire' || changes !== undefined) return undefined;
  return encodeMessage({
    ...entry,
    hasInput: undefined,
    error: 'an operator has skipped its entry by raftctl log skip',
  });
}
