import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import process from 'node:process';
import { EXIT } from '@lolraft/cli';
import {
  freshSnapshot,
  Interruption,
  nodeOf,
  progress,
  readFile,
  STANDARD_OUTPUT,
  WAIT_MS,
  writeAtomically,
} from '@lolraft/cli/backup';
import { isArchive, warnIfNotLocal } from '@lolraft/node/internal';
import { AbortedError, InvalidArgumentError, openResource } from '@lolraft/raft-core';
import type { Call, OnlineCall } from '../../command.js';
import { journalOf } from '../sqlite-journal.js';

interface Flags {
  readonly from?: string;
  readonly sqlite?: string;
}

/** The entry `internal` of `@lolraft/app-sqlite`, on which raftctl does not depend. */
interface Exporter {
  exportFile(state: AsyncIterable<Uint8Array>, file: string, sqlite: string): Promise<number>;
}

const require = createRequire(import.meta.url);

/** Finds a package of the project in the working directory, or else one beside raftctl. */
function findInstalled(name: string): string | undefined {
  for (const { resolve } of [createRequire(path.join(process.cwd(), 'package.json')), require])
    try {
      return resolve(name);
    } catch (error) {
      if (!/MODULE_NOT_FOUND|NOT_EXPORTED/.test(String((error as NodeJS.ErrnoException).code))) throw error;
    }
  return undefined;
}

async function write(
  call: Call<Flags>,
  file: string,
  read: (signal: AbortSignal) => AsyncIterable<Uint8Array>,
): Promise<number> {
  const module = findInstalled('@lolraft/app-sqlite/internal');
  if (module === undefined)
    throw new InvalidArgumentError(
      'an export needs a current @lolraft/app-sqlite: install it, or run this command in the folder of your app',
    );
  if (file === STANDARD_OUTPUT) throw new InvalidArgumentError('SQLite cannot write to standard output: name a file');
  warnIfNotLocal(file, 'app export', (text) => call.terminal.note(`raftctl: warning: ${text}`));
  // SQLite would apply an old journal to the new file.
  const existing = existsSync(file) ? file : journalOf(file);
  if (existing !== undefined) throw new InvalidArgumentError(`${existing} already exists: name another file`);
  const { sqlite = findInstalled('better-sqlite3') === undefined ? 'node:sqlite' : 'better-sqlite3' } = call.options;
  using interruption = new Interruption();
  const { signal } = interruption;
  async function* bytes(): AsyncGenerator<Uint8Array, void> {
    for await (const piece of read(signal)) {
      if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
      yield piece;
    }
  }
  const { index, tasks } = await writeAtomically(file, false, async (temporary) => {
    const { header, state, close } = await openResource(bytes());
    try {
      return { index: header.index, tasks: await (require(module) as Exporter).exportFile(state, temporary, sqlite) };
    } finally {
      await close();
      call.terminal.progress(undefined);
    }
  });
  call.show(
    () => `${file}: index ${index}${tasks === 0 ? '' : `; timers and effects that it lacks: ${tasks}`}`,
    () => ({ file, index, omittedTasks: tasks }),
  );
  return EXIT.ok;
}

export function fromBackup(call: Call<Flags>, file: string): Promise<number> {
  const from = call.options.from as string;
  if (isArchive(from, '--from'))
    throw new InvalidArgumentError('--from needs a backup file: restore an archive as a drill, and export from that');
  return write(call, file, () => readFile(from));
}

export function fromCluster(call: OnlineCall<Flags>, file: string): Promise<number> {
  const { client, terminal, namedTimeout: timeout = WAIT_MS } = call;
  const onDivergence = (text: string): void => terminal.note(`raftctl: warning: the rows may be wrong: ${text}`);
  return write(call, file, async function* (signal) {
    let received = 0;
    for await (const { bytes, size } of freshSnapshot(client, await nodeOf(client, {}), {
      timeout,
      signal,
      onDivergence,
    })) {
      progress((received += bytes.length), size);
      yield bytes;
    }
  });
}
