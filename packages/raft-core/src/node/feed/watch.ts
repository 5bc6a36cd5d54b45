// A watched query on one replica.
//
// 1. The first result is linearizable, and later ones are of later states. So a client that begins again at another
//    node never goes back in time.
// 2. The query runs again only when the consumer asks, so a slow one gets the newest result.
// 3. An asynchronous query may see commands that are applied while it runs. Its result then has no exact position, so
//    it runs once more while applying pauses.
import { raceAbort } from '../../internal/abort.js';
import { copyBytes } from '../../model/copy-bytes.js';
import type { ReadOptions } from '../calls/call-options.js';
import type { GroupDriver } from '../group/group-driver.js';
import { waitFor } from '../wait-for.js';
import { isSameValue, type WatchedResult } from './items.js';
import type { EntryMark } from './outcomes.js';
import { positionOf } from './position.js';
import type { ReplicaReader } from './replica-reader.js';

/** @limit Milliseconds between two runs of a watched query, so that watches leave time for commands. */
const QUERY_INTERVAL = 10;

interface MarkedResult {
  readonly value: Uint8Array;
  readonly mark: EntryMark;
}

/** Yields each new result as a page. An empty page says that the node is in contact. */
export async function* watchPages(
  reader: ReplicaReader,
  query: Uint8Array,
): AsyncGenerator<WatchedResult[], never, undefined> {
  const { driver, history, signal } = reader;
  let level: NonNullable<ReadOptions['level']> = 'linearizable';
  let last: WatchedResult | undefined;
  for (;;) {
    const { value, mark }: MarkedResult = await reader.retry((options) => read(driver, query, { ...options, level }));
    const result = { value, position: positionOf(history, mark) };
    level = { type: 'local', minIndex: mark.index };
    // The consumer may change the bytes that it gets.
    if (!isSameValue(last, result)) yield [{ ...result, value: copyBytes(value) }];
    last = result;
    await waitFor(driver.clock, QUERY_INTERVAL, signal);
    while (!(await reader.awaitCommand(mark.index))) yield [];
  }
}

async function read(driver: GroupDriver, query: Uint8Array, options: ReadOptions): Promise<MarkedResult> {
  let result = await readIfExact(driver, query, options);
  while (result === undefined) {
    driver.feedWaiters.pauses++;
    try {
      await raceAbort(driver.applier.idle(), options.signal);
      result = await readIfExact(driver, query, { ...options, level: 'local' });
    } finally {
      driver.feedWaiters.pauses--;
      driver.wake();
    }
  }
  return result;
}

function readIfExact(driver: GroupDriver, query: Uint8Array, options: ReadOptions): Promise<MarkedResult | undefined> {
  const { app, applier, reads, failure } = driver;
  let mark = applier.outcomes.last;
  return new Promise((resolve, reject) =>
    reads.read(query, options, failure, {
      // It is called right before the query.
      room: () => void (mark = applier.outcomes.last),
      resolve: ({ value }) => {
        const isExact = app.queryInSteps !== undefined || (!applier.busy && applier.outcomes.last.index === mark.index);
        resolve(isExact ? { value: copyBytes(value), mark } : undefined);
      },
      reject,
    }),
  );
}
