import { all, type Api, type Entry, times } from './api.js';

/** The size of one round. */
export interface RoundSize {
  readonly keys: number;
  /** Watches, and readers that do not read. */
  readonly readers: number;
  /** Writes at once that each return the largest value. */
  readonly writes: number;
  readonly renewals: number;
}

/** Close to the limits: a transaction changes 32,768 keys, and a connection holds 128 MiB of responses. */
export const FULL_SIZE: RoundSize = { keys: 30_000, readers: 16, writes: 100, renewals: 5_000 };
/** Still more than one page of a range. */
export const SMALL_SIZE: RoundSize = { keys: 2_048, readers: 3, writes: 2, renewals: 200 };

const TXN_OPERATIONS = 128;
const MAX_VALUE_BYTES = 1.5 * 2 ** 20;
/** The small values of a round have this much together, or `MIN_VALUE_BYTES` each. */
const RANGE_BYTES = 1.25 * 2 ** 20;
const MIN_VALUE_BYTES = 256;
/** A prime, so that the order of the values is not that of the keys. */
const VALUE_STEP = 7_919;

/**
 * Sends the most expensive legal requests of an API, for keys that nobody else writes.
 * @throws {RequestFailure} if a request fails, and another error if a response is wrong or incomplete.
 */
export async function runRound(api: Api, prefix: string, size: RoundSize): Promise<void> {
  await writeLargest(api, `${prefix}large/`, size.writes);
  await readAndDelete(api, `${prefix}many/`, size);
  const renewed = await api.renew(size.renewals);
  if (renewed !== size.renewals) throw new Error(`${renewed} of ${size.renewals} renewals were confirmed`);
}

async function writeLargest(api: Api, prefix: string, writes: number): Promise<void> {
  const entries = entriesOf(prefix, TXN_OPERATIONS, MAX_VALUE_BYTES / TXN_OPERATIONS);
  await api.putAll(entries);
  expectEntries('the largest transaction', await api.deleteAll(prefix), entries);
  const largest = { key: prefix, value: 'v'.repeat(MAX_VALUE_BYTES) };
  await api.putAll([largest]);
  const write = async (): Promise<void> => {
    const value = (await api.putAndGet({ key: `${prefix}small`, value: 'v' }, largest.key)) ?? '';
    expectEntries('the largest value', [{ key: largest.key, value }], [largest]);
  };
  await all(times(writes, write));
}

async function readAndDelete(api: Api, prefix: string, { keys, readers }: RoundSize): Promise<void> {
  const entries = entriesOf(prefix, keys, Math.max(MIN_VALUE_BYTES, RANGE_BYTES / keys));
  const revisions: number[] = [];
  for (let at = 0; at < keys; at += TXN_OPERATIONS)
    revisions.push(await api.putAll(entries.slice(at, at + TXN_OPERATIONS)));
  const stalled = await all(times(readers, () => api.stall(prefix)));
  try {
    expectEntries('a range', await api.range(prefix), entries);
    if (api.sortedRange !== undefined) {
      const sorted = entries.slice(TXN_OPERATIONS).sort((a, b) => (a.value < b.value ? 1 : -1));
      expectEntries('a sorted and filtered range', await api.sortedRange(prefix, revisions[1] ?? 0), sorted);
    }
    const watch = async (): Promise<void> => {
      const seen = await api.deletions?.(prefix, Math.max(...revisions) + 1, keys);
      if (seen !== undefined) expectEntries('a watch', seen, entries);
    };
    const watches = all(times(readers, watch));
    // If the delete fails, they end with their connection, and that failure is the one to report.
    watches.catch(() => undefined);
    expectEntries('a delete', await api.deleteAll(prefix), entries);
    await watches;
  } finally {
    for (const close of stalled) close();
  }
}

function entriesOf(prefix: string, count: number, valueBytes: number): Entry[] {
  const padded = (number: number): string => String(number).padStart(6, '0');
  return times(count, (i) => ({
    key: prefix + padded(i),
    value: padded((i * VALUE_STEP) % count).padEnd(valueBytes, 'v'),
  }));
}

function expectEntries(what: string, actual: readonly Entry[], expected: readonly Entry[]): void {
  if (actual.length !== expected.length) throw new Error(`${what} has ${actual.length} of ${expected.length} keys`);
  const wrong = expected.find(({ key, value }, i) => actual[i]?.key !== key || actual[i].value !== value);
  if (wrong !== undefined) throw new Error(`${what} has another key or value in place of ${wrong.key}`);
}
