import { mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { DeclaredApp } from '@lolraft/app';
import { carryOver, encodeBackup, errorMessage, hasDevelopmentState, hostDevelopmentApp } from '@lolraft/app/internal';
import { openStorage } from '@lolraft/data-directory';
import { AppError, CorruptionError, DEFAULT_GROUP } from '@lolraft/raft-core';
import { renameSync } from '@lolraft/storage-kit/internal';
import { MemoryStorage } from '@lolraft/storage-memory';
import { type DeclaredNode, startDeclaredApp } from '../declared-app/node.js';
import type { CheckedOptions } from '../node/options.js';
import { moveAside, moveBack, numbersOf, removeRuns, runFolder, supersede } from './folder.js';
import { withoutClass } from './without-class.js';

type Options<A extends DeclaredApp> = CheckedOptions & { readonly app: A; readonly folder: string };

/** Each run has this many indexes. Clients remember indexes and terms, so both must grow from run to run. */
const RUN_INDEXES = 2 ** 30;
const BACKUP = 'backup';

/**
 * Starts a new cluster of one node in the next subfolder, with the state of the last run. The last run is deleted
 * only after the new one has the state, so the process may be killed at any time.
 */
export async function startRun<A extends DeclaredApp>(options: Options<A>): Promise<DeclaredNode<A>> {
  const { restore: backup, ...others } = options;
  const { app, folder, sqlite, log } = options;
  // An open storage locks its folder, and the lock ends with the process.
  const lock = await openStorage(path.join(folder, 'lock'));
  let node: DeclaredNode<A> | undefined;
  try {
    const run = ((await numbersOf(folder, 'run'))[0] ?? 0) + 1;
    await moveBack(folder);
    const runs = await numbersOf(folder, 'run');
    const last = runs.find((each) => hasDevelopmentState(stateFolder(folder, each)));
    await removeRuns(
      folder,
      runs.filter((each) => each !== last),
    );
    await mkdir(stateFolder(folder, run), { recursive: true });
    let aside: string | undefined;
    const onChange = (): void => {
      if (aside !== undefined) supersede(aside);
      aside = undefined;
    };
    const isNew = last === undefined && (await numbersOf(folder, 'aside')).length === 0;
    // The app is hosted first, so that a wrong schema or binding is an error, and no reason to move data aside.
    const hosted = hostDevelopmentApp(
      isNew && backup !== undefined ? app : withoutClass(app),
      { log, sqlite, allowSql: options.allowSql, onError: options.onError, folder: stateFolder(folder, run) },
      onChange,
      renameSync,
    );
    const scratch = path.join(runFolder(folder, run), 'scratch');
    if (!isNew) aside = await writeBackup(options, last, run, scratch);
    const restore = isNew ? backup : path.join(scratch, BACKUP);
    node = await startDeclaredApp(
      { ...others, folder: runFolder(folder, run), storage: new MemoryStorage(), ...(restore && { restore }) },
      { app: hosted, isBackupChecked: !isNew, close: () => lock.close() },
    );
    await removeRuns(folder, runs);
    await rm(scratch, { recursive: true, force: true });
    return node;
  } catch (error) {
    await node?.close();
    await lock.close();
    throw error;
  }
}

function stateFolder(folder: string, run: number): string {
  return path.join(runFolder(folder, run), 'state', DEFAULT_GROUP);
}

/**
 * Writes a backup with the state of run `last` into `scratch`. If that state does not fit, the backup is empty.
 * @returns the folder to which such a state was moved.
 */
async function writeBackup(
  options: Options<DeclaredApp>,
  last: number | undefined,
  run: number,
  scratch: string,
): Promise<string | undefined> {
  const { app, folder, sqlite, log } = options;
  const write: Parameters<typeof carryOver>[2] = (contents) =>
    writeFile(path.join(scratch, BACKUP), encodeBackup({ ...contents, index: run * RUN_INDEXES, term: run }));
  await mkdir(scratch);
  let aside: string | undefined;
  if (last !== undefined)
    try {
      await carryOver(
        app,
        { folder: stateFolder(folder, last), next: stateFolder(folder, run), scratch, sqlite, log, rename: renameSync },
        write,
      );
      return undefined;
    } catch (error) {
      if (![AppError, CorruptionError, SyntaxError].some((type) => error instanceof type)) throw error;
      aside = await moveAside(folder, last);
      log(
        `this node starts empty, because ${errorMessage(error)}. The old data is in ${aside}, ` +
          'and returns if the code fits it before a command changes the new data',
      );
    }
  await write({});
  return aside;
}
