import { getHeapStatistics } from 'node:v8';

const MIB = 1024 * 1024;
/** The largest default of the young generation, which is that of Node 24. It is smaller beside a small heap. */
const MAX_YOUNG_BYTES = 192 * MIB;
const SEMI_SPACES = 3;

/**
 * The bytes of the heap that can hold lasting data. V8 reports only the sum with the young generation, which may be
 * the larger part if a flag has set the old one.
 */
export function oldSpaceBytes(
  total = getHeapStatistics().heap_size_limit,
  flags = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' '),
): number {
  const sizeOf = (space: string): number => {
    const values = flags.replaceAll('_', '-').matchAll(new RegExp(`--max-${space}-space-size="?(\\d+)`, 'g'));
    return Number([...values].at(-1)?.[1] ?? 0) * MIB;
  };
  const [old, young] = [sizeOf('old'), SEMI_SPACES * sizeOf('semi')];
  // The program may have changed NODE_OPTIONS for its children.
  if (old > 0 && old < total) return old;
  return total - (young > 0 && young < total ? young : Math.min(MAX_YOUNG_BYTES, total / 4));
}
