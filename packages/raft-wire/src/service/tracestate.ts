import { MAX_TRACESTATE } from './limits.js';

/** Entries longer than this are dropped first. */
const LONG_ENTRY = 128;

/**
 * Truncates a `tracestate` to the limit by dropping entries from the end, long ones first (W3C Trace Context,
 * "tracestate Limits"). Returns undefined if it is invalid or nothing remains, so that it never fails a call.
 */
export function fittingTracestate(value: string): string | undefined {
  if (!/^[\x20-\x7e]+$/.test(value)) return undefined;
  const fitting = value.length > MAX_TRACESTATE ? shortened(value.split(',').map((entry) => entry.trim())) : value;
  return fitting === '' ? undefined : fitting;
}

function shortened(entries: readonly string[]): string {
  const kept = entries.filter((entry) => entry !== '');
  let length = kept.reduce((sum, entry) => sum + entry.length + 1, -1);
  for (const isNext of [(entry: string) => entry.length > LONG_ENTRY, () => true])
    for (let at = kept.length - 1; at >= 0 && length > MAX_TRACESTATE; at--) {
      const entry = kept[at] ?? '';
      if (!isNext(entry)) continue;
      kept.splice(at, 1);
      length -= entry.length + 1;
    }
  return kept.join(',');
}
