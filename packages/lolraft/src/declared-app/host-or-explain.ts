import { statSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type DeclaredApp, type HostedApp } from '@lolraft/app';
import {
  type DatabaseDeclaration,
  type EngineOptions,
  errorMessage,
  hasDatabase,
  hostedApp,
} from '@lolraft/app/internal';
import { isSqliteFile } from '@lolraft/node/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { CheckedOptions } from '../node/options.js';

/**
 * Like `hostApp`, which stops at the first error of a schema. If that schema describes a file to import, the error
 * also lists all problems of the file, so that one correction is enough.
 */
export async function hostOrExplain<A extends DeclaredApp>(
  { app, log, sqlite, allowSql, onError, restore }: CheckedOptions & { readonly app: A },
  folder: string,
  takeDatabase: EngineOptions['takeDatabase'],
): Promise<HostedApp<A>> {
  try {
    return hostedApp(app, { log, sqlite, allowSql, folder, onError, takeDatabase }).hosted;
  } catch (error) {
    if (!(error instanceof InvalidArgumentError) || !hasDatabase(app)) throw error;
    const { from: file, tasks } = typeof restore === 'object' ? restore : { from: restore, tasks: undefined };
    if (
      typeof file !== 'string' ||
      statSync(file, { throwIfNoEntry: false })?.isFile() !== true ||
      !(await isSqliteFile(file))
    )
      throw error;
    // The trial import uses a temporary folder, because the data directory is not locked yet.
    const scratch = await mkdtemp(path.join(tmpdir(), 'lolraft-'));
    try {
      await (app.state.database as DatabaseDeclaration).importFile(app, { file, tasks, folder: scratch, sqlite });
    } catch (problems) {
      if (errorMessage(problems) !== error.message)
        throw new InvalidArgumentError(`${error.message}\n${file} cannot be imported: ${errorMessage(problems)}`);
    } finally {
      await rm(scratch, { recursive: true, force: true });
    }
    throw error;
  }
}
