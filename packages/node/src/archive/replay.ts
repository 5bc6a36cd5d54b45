import { writeFile } from 'node:fs/promises';
import {
  type AppliedCommand,
  type EntryBatch,
  InvalidArgumentError,
  type MaybePromise,
  type RaftApp,
  type SessionTable,
  type StoredSnapshot,
  systemClock,
} from '@lolraft/raft-core';
import {
  areComparable,
  checkAt,
  checkAppVersion,
  classifyBatch,
  statedVersionOf,
  withAppVersion,
  readSessionTable,
  ResultDigest,
  sizeText,
  TimeSlicer,
  encodeResource,
  encodeSessions,
  openResource,
} from '@lolraft/raft-core/internal';
import { counted } from '../backup/counted.js';
import type { Bundle } from './bundle.js';

/** An instance of the app that belongs to no group, so it runs no background work. */
export interface ReplayApp {
  readonly app: RaftApp;
  /**
   * Keeps the app's files for the next install of `state`, which must be its present state. Only `close` follows.
   * A piece of `state` is valid until the next is requested.
   */
  keep?(state: Pick<StoredSnapshot, 'read'>): Promise<void>;
  /** The commands that the app has run for entries after `index`, with another source text than the log records. */
  editedAfter?(index: number): readonly string[];
  close(): MaybePromise<void>;
}

export interface ReplayOptions {
  readonly acceptDifferences: boolean;
  readonly onProgress: (text: string) => void;
  readonly warn: (text: string) => void;
  readonly signal: AbortSignal;
}

/** Entries of which at least one has another result than the log records. */
interface Difference {
  readonly from: number;
  to: number;
  /** The replicas did not agree either, so no code could give the recorded results. */
  readonly isDisputed: boolean;
}

/** Ranges of entries that a warning lists. The last one then extends to the last difference. */
const MAX_DIFFERENCES = 100;

/**
 * Applies the entries of a bundle to its backup, and writes the result to `file` as an ordinary backup. The entries
 * keep their indexes, on which the random numbers of commands depend.
 * @throws {RaftError} also if the results differ from those that the log records, unless that is accepted.
 */
export async function replayBundle(
  bundle: Bundle,
  instance: Pick<ReplayApp, 'app' | 'editedAfter'>,
  file: string,
  { acceptDifferences, onProgress, warn, signal }: ReplayOptions,
): Promise<void> {
  const { app } = instance;
  const { header, sessions: storedSessions, close } = await openResource(bundle.backup());
  await close();
  const shown = (step: string, chunks: Parameters<typeof counted>[0]): AsyncIterable<Uint8Array> =>
    counted(chunks, (bytes) => {
      signal.throwIfAborted();
      // The replayed state may be much larger than its backup.
      const total = bytes > bundle.backupBytes ? '' : ` of about ${sizeText(bundle.backupBytes)}`;
      onProgress(`${step}: ${sizeText(bytes)}${total}`);
    });
  async function* read(): AsyncGenerator<Uint8Array, void> {
    yield* shown('loading the backup', (await openResource(bundle.backup())).state);
  }
  let { index, term, time } = header;
  const backup = { index, term, time, read };
  const stated = statedVersionOf(app);
  checkAppVersion(header.configuration, stated);
  await app.install(backup);
  const readSessions = (): Promise<SessionTable> =>
    readSessionTable(storedSessions, header.configuration, systemClock());
  const sessions = await readSessions();
  const results = new ResultDigest(index, app.comparison, header);
  const differences: Difference[] = [];
  const onDifference = (difference: Difference, cause = 'gives other results than the cluster had'): void => {
    const { from, to, isDisputed } = difference;
    if (!acceptDifferences && !isDisputed)
      throw new InvalidArgumentError(
        `this code ${cause}, for the entries ${from} to ${to}. To accept that, add ` +
          '--accept-differences to "raftctl init", or set restore.acceptDifferences. ' +
          `Otherwise restore with the code of that time, or to before ${from}`,
      );
    if (differences.length < MAX_DIFFERENCES) differences.push(difference);
    else (differences.at(-1) as Difference).to = to;
  };
  let comparedTo = index;
  const slicer = new TimeSlicer(systemClock());
  for await (const batch of bundle.entries(index)) {
    signal.throwIfAborted();
    onProgress(`replaying the log: ${index - header.index} of ${bundle.lastIndex - header.index} entries`);
    const { decisions, commands } = classifyBatch(sessions, batch);
    checkAppVersion(sessions, stated);
    let next = 0;
    // One command at a time: all members must get the same bytes, and SQLite would divide a batch by the clock.
    for (const [offset, decision] of decisions.entries()) {
      const at = batch.firstIndex + offset;
      const [response] = decision.type === 'apply' ? await apply(app, commands[next++] as AppliedCommand, slicer) : [];
      sessions.settle(batch.entry(at), decision, response);
      if (response !== undefined) results.add(at, response);
      else comparedTo = compare(results, batch, at, onDifference) ?? comparedTo;
      await slicer.yieldIfDue();
    }
    [index, term, time] = [batch.lastIndex, batch.term(batch.lastIndex), batch.time(batch.lastIndex)];
  }
  const edited = instance.editedAfter?.(comparedTo) ?? [];
  if (edited.length > 0)
    onDifference(
      { from: comparedTo + 1, to: index, isDisputed: false },
      `has another source text of ${edited.join(', ')} than the cluster had, and no digest confirms its results`,
    );
  if (differences.length > 0)
    warn(
      'the restored state may have other results than the cluster had, so check these entries with ' +
        '"raftctl archive log": ' +
        differences.map(({ from, to }) => `${from} to ${to}`).join(', '),
    );
  const state =
    app.snapshot?.() ?? app.fold?.(backup, commandsOf(bundle.entries(header.index), await readSessions(), signal));
  if (state === undefined) throw new InvalidArgumentError('this app takes no snapshots');
  try {
    const configuration = withAppVersion(header.configuration, sessions.appVersion);
    const newHeader = {
      ...header,
      configuration,
      index,
      term,
      time,
      results: undefined,
      checks: undefined,
      outcomes: undefined,
    };
    const bytes = encodeResource(newHeader, encodeSessions(sessions.freeze()), shown('saving', state.read()));
    await writeFile(file, bytes, { mode: 0o600 });
  } finally {
    state.release?.();
  }
}

async function apply(app: RaftApp, command: AppliedCommand, slicer: TimeSlicer): Promise<readonly Uint8Array[]> {
  const steps = app.applyInSteps?.([command]);
  if (steps === undefined) return await app.apply([command]);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    await slicer.yieldIfDue();
  }
}

/** The commands that `apply` saw, which are those that no session has repeated. */
async function* commandsOf(
  batches: AsyncIterable<EntryBatch>,
  sessions: SessionTable,
  signal: AbortSignal,
): AsyncGenerator<readonly AppliedCommand[], void> {
  for await (const batch of batches) {
    signal.throwIfAborted();
    const { commands } = classifyBatch(sessions, batch);
    sessions.forgo(batch.lastIndex);
    if (commands.length > 0) yield commands;
  }
}

/** Returns the last entry whose result it has compared, if the entry at `index` ends a round. */
function compare(
  results: ResultDigest,
  batch: EntryBatch,
  index: number,
  report: (found: Difference) => void,
): number | undefined {
  const check = checkAt(batch, index);
  const round = check && results.pass(check, index);
  // The state that the operator has kept need not follow from the log.
  if (check?.type === 'keep') report({ from: index, to: index, isDisputed: true });
  if (check?.type !== 'report' || round === undefined) return undefined;
  const differing = check.digests.filter((each) =>
    round.digests.some((own) => areComparable(each, own) && each.value !== own.value),
  );
  const isDisputed = differing.every(({ support }) => support === 'disputed');
  if (differing.length > 0) report({ from: round.firstCommand, to: round.mark, isDisputed });
  return round.mark;
}
