// The feed of one replica.
//
// 1. It pulls from the log when the consumer asks, so it holds one page. A compaction keeps what an open feed has yet
//    to read, as it does for a follower, up to `compaction.fetchingBytes`.
// 2. It checks a position only after it has caught up. An entry that it lacks then is of another history.
// 3. It yields only what `Outcomes` lists. If the next command or its outcome is gone, it fails.
// 4. Several feeds that catch up take turns, with pauses that leave time for commands. A single one needs no pause.
import { ForeignPositionError, PositionGoneError, UnavailableError } from '../../model/errors.js';
import { waitFor } from '../wait-for.js';
import type { FeedItem } from './items.js';
import type { EntryMark, Outcomes } from './outcomes.js';
import { checkPosition, positionOf, readPosition } from './position.js';
import { type ReplicaReader, RETRY_DELAY } from './replica-reader.js';
import { OUTCOMES_SINCE } from './stored-outcomes.js';

/** @limit Bytes of the log that a feed reads at once, so that it outruns the writers. A larger command comes alone. */
const PAGE_BYTES = 1024 * 1024;
/** Many feeds get smaller pages, which together have about this size. */
const ALL_PAGES_BYTES = 16 * PAGE_BYTES;
const MIN_PAGE_BYTES = 64 * 1024;
/** An item counts as at least this much of a page, because it comes with its position. */
const ITEM_BYTES = 256;
/** A feed that is behind by so many milliseconds of log time catches up. */
const OLD_AFTER = 1_000;
/** @limit Bytes a millisecond that several feeds which catch up read together. */
const CATCH_UP_RATE = 32 * 1024;

/** Yields the commands after a position. An empty page says that the position is valid, and the node in contact. */
export async function* followPages(
  reader: ReplicaReader,
  after: string | undefined,
): AsyncGenerator<FeedItem[], never, undefined> {
  if (after !== undefined) checkPosition(after);
  await reader.catchUp();
  const { driver } = reader;
  const mark = after === undefined ? undefined : readPosition(reader.history, after);
  let index = mark?.index ?? 0;
  reader.followed = index;
  const close = reader.open();
  try {
    if (mark !== undefined) await verify(reader, mark);
    for (let time = mark?.time ?? 0; ; ) {
      const { last } = driver.applier.outcomes;
      const isOld = index < last.index && last.time - time >= OLD_AFTER;
      const page = await (isOld ? readInTurn : readPage)(reader, index);
      const item = page.at(-1);
      if (item !== undefined) ({ index, time } = readPosition(reader.history, item.position));
      reader.followed = index;
      const pause = index < driver.applier.outcomes.last.index ? 0 : driver.feedWaiters.pause(driver.clock);
      yield page;
      if (pause > 0) await waitFor(driver.clock, pause, reader.signal);
      await reader.awaitCommand(index);
    }
  } finally {
    close();
  }
}

/** Rule 4: reads a page for a feed that catches up, in turn with the other such feeds. */
async function readInTurn(reader: ReplicaReader, after: number): Promise<FeedItem[]> {
  const { clock, feedWaiters } = reader.driver;
  const release = await feedWaiters.turns.take(reader.signal);
  const isAlone = (feedWaiters.lastInTurn ?? reader) === reader;
  feedWaiters.lastInTurn = reader;
  let pause = 0;
  try {
    const page = await readPage(reader, after);
    if (!isAlone) pause = page.reduce((sum, { command }) => sum + ITEM_BYTES + command.length, 0) / CATCH_UP_RATE;
    return page;
  } finally {
    if (pause < 1 || clock.isManual === true) release();
    else clock.setTimer(pause, release);
  }
}

function pageBytes({ driver }: ReplicaReader): number {
  const share = Math.max(MIN_PAGE_BYTES, ALL_PAGES_BYTES / driver.feedWaiters.readers.size);
  // A message also has the positions.
  return Math.floor(Math.min(PAGE_BYTES, share, driver.host.maxMessageBytes / 4));
}

async function verify(reader: ReplicaReader, { index, term, time }: EntryMark): Promise<void> {
  const known = await withLog(reader, index, async ({ start }): Promise<Partial<EntryMark>> => {
    const { driver } = reader;
    const { log } = driver.consensus.state;
    if (index === start.index) return start;
    if (index > driver.applier.applied) return {};
    if (index < log.baseIndex) throw new PositionGoneError(`the log of this node begins after entry ${log.baseIndex}`);
    if (index === log.baseIndex) return { term: log.termAt(index) ?? 0, time };
    return (await driver.entries(index, index, PAGE_BYTES)).entry(index);
  });
  if (known.term !== term || known.time !== time)
    throw new ForeignPositionError(`this log lacks its entry ${index} of term ${term}, as after a restore or recovery`);
}

function readPage(reader: ReplicaReader, after: number): Promise<FeedItem[]> {
  return withLog(reader, after, async (outcomes) => {
    const { driver, history } = reader;
    const run = outcomes.runAfter(after);
    if (run === undefined) return [];
    const from = Math.max(run.first, after + 1);
    const { baseIndex } = driver.consensus.state.log;
    if (from <= baseIndex) throw new PositionGoneError(`the log of this node begins after entry ${baseIndex}`);
    const maxBytes = pageBytes(reader);
    const to = Math.min(outcomes.last.index, from + Math.floor(maxBytes / ITEM_BYTES));
    // A compaction during the read may forget the runs.
    const runs = outcomes.between(after, to);
    const batch = await driver.entries(from, to, maxBytes);
    batch.verify();
    const page: FeedItem[] = [];
    for (const { first, index: last, term, refusal } of runs)
      for (let index = Math.max(first, from); index <= Math.min(last, batch.lastIndex); index++)
        page.push({
          position: positionOf(history, { index, term, time: batch.time(index) }),
          index,
          command: reader.forConsumer(batch.payload(index)),
          refusal: refusal && { ...refusal },
        });
    return page;
  });
}

/**
 * Calls `read` when the log may be read, and the outcomes after `index` are known. No read may start while the applier
 * is held, because a snapshot may be about to replace the log.
 */
async function withLog<T>(reader: ReplicaReader, index: number, read: (outcomes: Outcomes) => Promise<T>): Promise<T> {
  const { applier, clock, comparison, consensus, host } = reader.driver;
  const deadline = reader.isRemote ? clock.now() + host.limits.readTimeout : Infinity;
  reader.check();
  while (applier.held || comparison.isVerifying) {
    if (clock.now() >= deadline) throw new UnavailableError('this node is loading its state', 'not_applied');
    await waitFor(clock, RETRY_DELAY, reader.signal);
    reader.check();
  }
  const { outcomes } = applier;
  outcomes.compacted(consensus.state.log.baseIndex);
  if (index < outcomes.start.index) {
    const isStored = consensus.state.configuration.clusterVersion >= OUTCOMES_SINCE;
    const hint = isStored
      ? ''
      : `. Below cluster version ${OUTCOMES_SINCE}, a restart forgets those before its snapshot`;
    throw new PositionGoneError(`this node knows only the commands after entry ${outcomes.start.index}${hint}`);
  }
  return await read(outcomes);
}
