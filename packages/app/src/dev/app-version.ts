// The option `version` in the development mode.
//
// 1. Data that has logged changes keeps its version, as in a cluster. Code with another one does not start.
// 2. A release before 0.5.0 may have left data of a lower version. It gets the `migrate` of each later version if the
//    code has its very version as `previous`. Other data was edited towards a later version, and must not get a
//    migration twice, so the log says that none has run.
// 3. `migrate` runs on a copy. Only the start that then stores the result deletes the original.
import { randomUUID } from 'node:crypto';
import { mkdtempSync } from 'node:fs';
import path from 'node:path';
import { AppError, InvalidArgumentError, StorageFailedError } from '@lolraft/raft-core';
import { invariant } from '@lolraft/raft-core/internal';
import type { BuildVersion, Version } from '../version.js';
import { errorMessage, invalidValue } from '../errors.js';
import { Machine } from '../host/machine.js';
import { encodeMessage, type Entry } from '../machine/messages.js';
import { Runner } from '../machine/runner.js';
import { writeSnapshot } from '../machine/snapshot.js';
import { historyOf } from '../machine/versions.js';
import { changedFields, type Manifest } from '../manifest.js';
import { NO_STATE } from '../state/stored-state.js';
import { StateFile } from './state-file.js';
import { openStored, type Source, STATE_FILE } from './stored-folder.js';

/**
 * Brings the data of `source` to the version of `code`.
 * @param stored the manifest of that data.
 * @returns the folder with the migrated copy, if `migrate` had to run.
 * @throws {InvalidArgumentError} by rule 1. @throws {AppError} if the data does not fit.
 */
export async function reachVersion(code: BuildVersion, stored: Manifest, source: Source): Promise<string | undefined> {
  if (stored.replicate === 'changes') {
    checkLastVersion(code, stored);
    return undefined;
  }
  const { version } = code.previous.manifest;
  if (stored.version > version) throw invalidValue(`the data has the later version ${stored.version}`);
  if (stored.version === version) return undefined;
  const from = historyOf(code.previous).find(
    ({ manifest }) => manifest.version === stored.version && changedFields(stored, manifest).length === 0,
  );
  if (from !== undefined) return migratedCopy(code, from, source);
  source.log(`migrate to version ${version} has not run, because the data is not that of a previous version`);
  return undefined;
}

function checkLastVersion({ lastVersion: own }: BuildVersion, { name, lastVersion = 1 }: Manifest): void {
  if (own !== undefined && own !== lastVersion)
    throw new InvalidArgumentError(
      `the development data of ${name} has version ${lastVersion} for good, and this code has version ${own}. ` +
        `A cluster refuses that too: write version: ${lastVersion}, and change data by a named migration ` +
        '(docs/deploying.md). To start empty instead, delete the development folder',
    );
}

/** Applies the entries with which a leader ends a version. */
async function migratedCopy(code: BuildVersion, from: Version, source: Source): Promise<string> {
  const { sqlite, log, scratch } = source;
  const target = code.previous.manifest;
  const folder = mkdtempSync(path.join(scratch, 'migrated-'));
  // A cluster refuses named migrations while it logs calls. Here they run right afterwards, and no command in between.
  const rulesOfCalls = ({ version }: Manifest): Version => (version === target.version ? code.previous : from);
  const machine = new Machine({ ...code, rulesOfCalls }, new Runner(log), { sqlite, log, folder });
  try {
    await load(machine, from, source);
    // Without a log time, the entries let no idempotency key expire.
    const stamp = { now: Date.now(), seed: randomUUID() };
    const apply = (type: 'pause' | 'upgrade', index: number): unknown => {
      const command = { index, term: 1, time: 0, payload: encodeMessage({ type, target, ...stamp } satisfies Entry) };
      return machine.engine === undefined ? machine.apply(command) : machine.engine.apply([command]);
    };
    await apply('pause', 2);
    tryMigration(machine);
    await apply('upgrade', 3);
    invariant(machine.meta.manifest?.version === target.version, 'the upgrade of a development copy had no effect');
    new StateFile(path.join(folder, STATE_FILE), source.rename).save(machine);
    return folder;
  } finally {
    await machine.close();
  }
}

async function load(machine: Machine, from: Version, source: Source): Promise<void> {
  using stored = openStored(from, source);
  const { state = NO_STATE, database } = stored.fitTo(from.app, source.log);
  const { now, sequence, inputKeys, keyClock } = stored.meta;
  const meta = { manifest: from.manifest, now, sequence, inputKeys, keyClock };
  // A load may read the snapshot several times.
  const lines = database && Array.from(database, (line) => Buffer.from(line));
  const snapshot = writeSnapshot({ meta, state, tasks: stored.tasks }, undefined, lines && { read: () => lines });
  await machine.install({
    index: 1,
    term: 1,
    time: 0,
    async *read() {
      yield* snapshot.read();
    },
  });
}

/** Tries the migration first, because an `upgrade` entry must not fail. @throws {AppError} */
function tryMigration({ calls, code }: Machine): void {
  try {
    calls.tryMigration(code.previous);
  } catch (error) {
    if (error instanceof StorageFailedError) throw error;
    const { version } = code.previous.manifest;
    throw new AppError('MIGRATION_FAILED', `migrate to version ${version} has failed: ${errorMessage(error)}`);
  }
}
