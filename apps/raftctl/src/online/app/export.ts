import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import process from 'node:process';
import type { CarriedCounts, StoredApp } from '@lolraft/app/internal';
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
} from '@lolraft/cli/backup/internal';
import { isArchive, warnIfNotLocal } from '@lolraft/node/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { openResource } from '@lolraft/raft-core/internal';
import type { Call, OnlineCall } from '../../command.js';
import { journalOf } from '../sqlite-journal.js';
import { valueToJson } from '../../json-values.js';
import { type PointFlags, targetOf } from '../../point-options.js';
import { type PointOptions, readPoint } from './archive-point.js';

const CHOOSE_TASKS = 'to begin a cluster with it, add --tasks keep or --tasks drop to "raftctl init --from"';

interface Flags extends PointFlags {
  readonly from?: string;
  readonly sqlite?: string;
}

/** The entry `internal` of `@lolraft/app-sqlite`, on which raftctl does not depend. */
interface Exporter {
  exportApp(
    state: AsyncIterable<Uint8Array>,
    options: { file: string; sqlite: string; position: { index: number; term: number }; toJson: typeof jsonOf },
  ): Promise<CarriedCounts>;
  hostStandIn(app: StoredApp, options: object): ReturnType<PointOptions['openApp']>;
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

const jsonOf = (value: unknown): string => JSON.stringify(valueToJson(value));

/** @throws {InvalidArgumentError} unless an installed package has that function. */
function load<Name extends keyof Exporter>(name: Name): Exporter[Name] {
  const module = findInstalled('@lolraft/app-sqlite/internal');
  const found = module === undefined ? undefined : (require(module) as Partial<Exporter>)[name];
  if (found !== undefined) return found;
  throw new InvalidArgumentError(
    'an export needs a current @lolraft/app-sqlite: install it, or run this command in the folder of your app',
  );
}

async function write(
  call: Call<Flags>,
  file: string,
  read: (options: PointOptions) => AsyncIterable<Uint8Array>,
): Promise<number> {
  const exportApp = load('exportApp');
  const onProgress = (text: string | undefined): void => call.terminal.progress(text);
  const warn = (text: string): void => {
    onProgress(undefined);
    call.terminal.note(`raftctl: warning: ${text}`);
  };
  if (file === STANDARD_OUTPUT) throw new InvalidArgumentError('SQLite cannot write to standard output: name a file');
  warnIfNotLocal(file, 'app export', warn);
  // SQLite would apply an old journal to the new file.
  const existing = existsSync(file) ? file : journalOf(file);
  if (existing !== undefined) throw new InvalidArgumentError(`${existing} already exists: name another file`);
  const { sqlite = findInstalled('better-sqlite3') === undefined ? 'node:sqlite' : 'better-sqlite3' } = call.options;
  using interruption = new Interruption();
  const { signal } = interruption;
  const openApp: PointOptions['openApp'] = (app, folder) => load('hostStandIn')(app, { folder, sqlite, log: warn });
  const onPoint = (description: string): void => {
    onProgress(undefined);
    call.terminal.note(`raftctl: exporting ${description}`);
  };
  const differences: string[] = [];
  const onDifference = (text: string): void => void differences.push(text);
  async function* bytes(folder: string): AsyncGenerator<Uint8Array, void> {
    for await (const piece of read({ folder, openApp, onProgress, onPoint, warn, onDifference, signal })) {
      signal.throwIfAborted();
      yield piece;
    }
  }
  const { index, timers, effects, idempotencyKeys } = await writeAtomically(file, false, async (temporary) => {
    const { header, state, close } = await openResource(bytes(`${temporary}-replay`));
    try {
      const counts = await exportApp(state, { file: temporary, sqlite, position: header, toJson: jsonOf });
      return { index: header.index, ...counts };
    } finally {
      await close();
    }
  }).finally(() => onProgress(undefined));
  call.show(
    () => [
      `${file}: index ${index}; timers: ${timers}, effects: ${effects}, idempotency keys: ${idempotencyKeys}`,
      ...(timers + effects === 0 ? [] : [CHOOSE_TASKS]),
    ],
    () => ({ file, index, timers, effects, idempotencyKeys }),
  );
  for (const text of differences) warn(`${text}. If the nodes had another binding of SQLite, name it with --sqlite`);
  return differences.length === 0 ? EXIT.ok : EXIT.failed;
}

function refusePoint({ at, before, cluster }: Flags): void {
  if ((at ?? before ?? cluster) !== undefined)
    throw new InvalidArgumentError(
      '--at, --before and --cluster need --from with an archive: a folder, or s3://BUCKET/PREFIX',
    );
}

export function fromBackup(call: Call<Flags>, file: string): Promise<number> {
  const from = call.options.from as string;
  if (isArchive(from, '--from'))
    return write(call, file, (options) => readPoint(from, targetOf(call.options), options));
  refusePoint(call.options);
  return write(call, file, () => readFile(from));
}

export function fromCluster(call: OnlineCall<Flags>, file: string): Promise<number> {
  refusePoint(call.options);
  const { client, terminal, namedTimeout: timeout = WAIT_MS } = call;
  const onDivergence = (text: string): void => terminal.note(`raftctl: warning: the rows may be wrong: ${text}`);
  return write(call, file, async function* ({ signal }) {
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
