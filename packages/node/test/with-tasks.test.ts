import { rejects } from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { expect } from 'chai';
import { isSqliteFile, verifyBackup } from '../src/backup/restore-source.js';
import { importPartsOf, withTasks } from '../src/backup/with-tasks.js';

const DATABASE = 'SQLite format 3\0 rows';

async function* bytes(content: string): AsyncGenerator<Uint8Array, void> {
  yield Buffer.from(content);
}

describe('a database with the tasks of a backup', () => {
  let folder = '';
  let file = '';
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'lol-with-tasks-'));
    file = path.join(folder, 'sent');
    await writeFile(file, withTasks(bytes(DATABASE), DATABASE.length, bytes('tasks')));
  });
  after(() => rm(folder, { recursive: true }));

  it('gives both parts back', async () => {
    const parts = (await importPartsOf(file))!;
    const tasks = typeof parts.tasks === 'function' && (await text(parts.tasks()));
    expect([await text(parts.database()), tasks]).to.deep.equal([DATABASE, 'tasks']);
  });

  it('is neither a database nor a backup for an older node', async () => {
    expect(await isSqliteFile(file)).to.equal(false);
    await rejects(
      verifyBackup(file, () => undefined),
      /not a complete backup/,
    );
  });

  it('is not sent if the size of the database has changed', () =>
    rejects(text(withTasks(bytes(DATABASE), 3, bytes('tasks'))), { code: 'INVALID_ARGUMENT' }));
});
