import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { asReleased } from '@lolraft/app/internal';
import { expect } from 'chai';
import { defineApp, start } from 'lolraft';
import { sqlite } from '../src/index.js';
import { BINDING } from './support/binding.js';

const first = { name: '0000', sql: 'CREATE TABLE notes (text)' };
const second = { name: '0001', sql: "UPDATE notes SET text = text || '!'" };
const v1 = defineApp({
  name: 'notes',
  state: sqlite({ files: [first], last: '0000' }),
  commands: { add: (db, text: string) => void db.prepare('INSERT INTO notes VALUES (?)').run(text) },
  queries: { all: (db) => db.prepare('SELECT text FROM notes').all() },
});

describe('a development database with a log of calls', () => {
  let root = '';
  beforeEach(() => void (root = mkdtempSync(path.join(tmpdir(), 'lol-dev-'))));
  afterEach(() => rmSync(root, { recursive: true, force: true }));

  it('gets its pending SQL and migrate once, and keeps its idempotency keys', async () => {
    const options = { sqlite: BINDING, log: () => undefined };
    const [old, folder] = [path.join(root, 'old'), path.join(root, 'dev')];
    const key = { idempotencyKey: 'first' };
    {
      const members = { n1: 'ws://127.0.0.1:0' };
      await using node = await start({ ...options, app: asReleased(v1), id: 'n1', members, folder: old });
      await node.commands.add('a', key);
    }
    await (await start({ ...options, app: v1, dev: true, folder })).close();
    rmSync(path.join(folder, 'run-1/state'), { recursive: true });
    cpSync(path.join(old, 'state'), path.join(folder, 'run-1/state'), { recursive: true });

    const app = defineApp({
      ...v1,
      version: 2,
      previous: v1,
      state: sqlite({ files: [first, second] }),
      migrate: (_, db) => void db.prepare("UPDATE notes SET text = text || '2'").run(),
    });
    for (let i = 0; i < 2; i++) {
      await using node = await start({ ...options, app, dev: true, folder });
      await node.commands.add('a', key);
      expect(await node.queries.all()).to.deep.equal([{ text: 'a!2' }]);
      expect(await node.status()).to.deep.include({ version: 2, migrations: ['0000', '0001'] });
    }
  }).timeout(60_000);
});
