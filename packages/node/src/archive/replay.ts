import { writeFile } from 'node:fs/promises';
import {
  type AppliedCommand,
  encodeResource,
  encodeSessions,
  type EntryBatch,
  InvalidArgumentError,
  type MaybePromise,
  openResource,
  type RaftApp,
  type SessionTable,
  systemClock,
} from '@lolraft/raft-core';
import {
  areComparable,
  checkAt,
  classifyBatch,
  readSessionTable,
  ResultDigest,
  TimeSlicer,
} from '@lolraft/raft-core/internal';
import type { Bundle } from './bundle.js';

/** An instance of the app that belongs to no group, so it runs no background work. */
export interface ReplayApp {
  readonly app: RaftApp;
  close(): MaybePromise<void>;
}

/**
 * Applies the entries of a bundle to its backup, and writes the result to `file` as an ordinary backup. The entries
 * keep their indexes, on which the random numbers of commands depend.
 * @throws {RaftError} also if the results differ from those that the log records.
 */
export async function replayBundle(
  bundle: Bundle,
  app: RaftApp,
  file: string,
  { onProgress, signal }: { readonly onProgress: (text: string) => void; readonly signal: AbortSignal },
): Promise<void> {
  const { header, sessions: storedSessions, close } = await openResource(bundle.backup());
  await close();
  async function* counted(step: string, chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>) {
    let bytes = 0;
    for await (const chunk of chunks) {
      signal.throwIfAborted();
      bytes += chunk.length;
      onProgress(`${step}: ${Math.round(bytes / 2 ** 20)} of about ${Math.round(bundle.backupBytes / 2 ** 20)} MiB`);
      yield chunk;
    }
  }
  async function* read(): AsyncGenerator<Uint8Array, void> {
    yield* counted('loading the backup', (await openResource(bundle.backup())).state);
  }
  let { index, term, time } = header;
  await app.install({ index, term, time, read });
  const sessions = await readSessionTable(storedSessions, header.configuration, systemClock());
  const replay = new Replay(app, sessions, new ResultDigest(index, app.comparison, header));
  for await (const batch of bundle.entries(index)) {
    signal.throwIfAborted();
    onProgress(`replaying the log: ${index - header.index} of ${bundle.lastIndex - header.index} entries`);
    await replay.apply(batch);
    [index, term, time] = [batch.lastIndex, batch.term(batch.lastIndex), batch.time(batch.lastIndex)];
  }
  const state = app.snapshot?.();
  if (state === undefined) throw new InvalidArgumentError('this app takes no snapshots');
  try {
    const newHeader = { ...header, index, term, time, results: undefined, checks: undefined };
    const bytes = encodeResource(newHeader, encodeSessions(sessions.freeze()), counted('saving', state.read()));
    await writeFile(file, bytes, { mode: 0o600 });
  } finally {
    state.release?.();
  }
}

class Replay {
  readonly #app: RaftApp;
  readonly #sessions: SessionTable;
  readonly #results: ResultDigest;
  readonly #slicer = new TimeSlicer(systemClock());

  constructor(app: RaftApp, sessions: SessionTable, results: ResultDigest) {
    this.#app = app;
    this.#sessions = sessions;
    this.#results = results;
  }

  /** One command at a time: all members must get the same bytes, and SQLite would divide a batch by the clock. */
  async apply(batch: EntryBatch): Promise<void> {
    const { decisions, commands } = classifyBatch(this.#sessions, batch);
    let next = 0;
    for (const [offset, decision] of decisions.entries()) {
      const index = batch.firstIndex + offset;
      const [response] = decision.type === 'apply' ? await this.#app.apply([commands[next++] as AppliedCommand]) : [];
      this.#sessions.settle(batch.entry(index), decision, response);
      if (response !== undefined) this.#results.add(index, response);
      else this.#compare(batch, index);
      await this.#slicer.yieldIfDue();
    }
  }

  #compare(batch: EntryBatch, index: number): void {
    const check = checkAt(batch, index);
    const round = check && this.#results.pass(check, index);
    if (check?.type !== 'report' || round === undefined) return;
    const recorded = check.digests.filter(({ support }) => support !== 'disputed');
    if (round.digests.some((own) => recorded.some((each) => areComparable(each, own) && each.value !== own.value)))
      throw new InvalidArgumentError(
        `this code gives other results than the cluster had, for the entries ${round.firstCommand} to ${round.mark}. ` +
          `Restore with the code of that time, or to before ${round.firstCommand}`,
      );
  }
}
