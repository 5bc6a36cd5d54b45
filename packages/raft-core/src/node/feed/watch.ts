// A watched query on one replica.
//
// 1. The first result is linearizable, and later ones are of later states. So a client that begins again at another
//    node never goes back in time.
// 2. The query runs again only when the consumer asks, so a slow one gets the newest result.
// 3. An asynchronous query may see commands that are applied while it runs. Its result then has no exact position, and
//    no feed continues from it. For the first result, the query runs once more while applying pauses.
import { raceAbort } from '../../internal/abort.js';
import { copyBytes } from '../../model/copy-bytes.js';
import type { ReadOptions } from '../calls/call-options.js';
import type { GroupDriver } from '../group/group-driver.js';
import { waitAtMost, waitFor } from '../wait-for.js';
import { isSameValue, type WatchedResult } from './items.js';
import type { EntryMark } from './outcomes.js';
import { INEXACT_POSITION, positionOf } from './position.js';
import type { ReplicaReader } from './replica-reader.js';

/** @limit Milliseconds between two runs of a watched query, so that watches leave time for commands. */
const QUERY_INTERVAL = 10;
/** @limit Milliseconds for which the first query of a watch may keep a node from applying commands. */
const MAX_PAUSE = 2_000;
/** Below `MAX_PAUSE`, a pause lasts at most twice the first run plus this margin: a query may await a command. */
const PAUSE_MARGIN = 100;

interface MarkedResult {
  readonly value: Uint8Array;
  /** The last command before the query. */
  readonly mark: EntryMark;
  readonly begunAt: number;
  readonly isExact: boolean;
}

/** Yields each new result as a page. An empty page says that the node is in contact. */
export async function* watchPages(
  reader: ReplicaReader,
  query: Uint8Array,
): AsyncGenerator<WatchedResult[], never, undefined> {
  const { driver, signal } = reader;
  let level: NonNullable<ReadOptions['level']> = 'linearizable';
  let last: WatchedResult | undefined;
  const close = reader.open();
  try {
    for (;;) {
      const run = last === undefined ? readExactly : read;
      const { value, mark, isExact }: MarkedResult = await reader.retry((options) =>
        run(driver, query, { ...options, level }),
      );
      const result = { value, position: isExact ? positionOf(reader.history, mark) : INEXACT_POSITION };
      level = { type: 'local', minIndex: mark.index };
      if (!isSameValue(last, result)) yield [{ ...result, value: reader.forConsumer(value) }];
      last = result;
      await waitFor(driver.clock, Math.max(QUERY_INTERVAL, driver.feedWaiters.pause(driver.clock)), signal);
      while (!(await reader.awaitCommand(mark.index))) yield [];
    }
  } finally {
    close();
  }
}

/** Rule 3: runs the query, and once more while applying pauses if the result has no exact position. */
async function readExactly(driver: GroupDriver, query: Uint8Array, options: ReadOptions): Promise<MarkedResult> {
  const { clock, feedWaiters } = driver;
  const result = await read(driver, query, options);
  const duration = clock.now() - result.begunAt;
  if (result.isExact || duration > MAX_PAUSE) return result;
  feedWaiters.pauses++;
  const again = raceAbort(driver.applier.idle(), options.signal).then(() =>
    read(driver, query, { ...options, level: 'local' }),
  );
  await waitAtMost(clock, Promise.allSettled([again]), Math.min(MAX_PAUSE, 2 * duration + PAUSE_MARGIN));
  feedWaiters.pauses--;
  driver.wake();
  return await again;
}

function read(driver: GroupDriver, query: Uint8Array, options: ReadOptions): Promise<MarkedResult> {
  const { app, applier, clock, reads, failure } = driver;
  let [mark, begunAt] = [applier.outcomes.last, clock.now()];
  return new Promise((resolve, reject) =>
    reads.read(query, options, failure, {
      // `room` is called right before the query.
      room: () => void ([mark, begunAt] = [applier.outcomes.last, clock.now()]),
      resolve: ({ value }) => {
        const isExact = app.queryInSteps !== undefined || (!applier.busy && applier.outcomes.last.index === mark.index);
        resolve({ value: copyBytes(value), mark, begunAt, isExact });
      },
      reject,
    }),
  );
}
