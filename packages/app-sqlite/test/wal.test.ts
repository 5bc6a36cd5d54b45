import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Tasks } from '@lolraft/app/internal';
import { expect } from 'chai';
import { OpenFile } from '../src/store/open-file.js';
import { createRecords } from '../src/store/records.js';
import { numbers, ROWS } from './support/app.js';
import { BINDING } from './support/binding.js';
import { textOf } from './support/test-replica.js';

describe("SQLite's WAL", () => {
  it('stays bounded while a view is read slowly, and the view keeps its rows', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-sqlite-'));
    const name = path.join(folder, 'app.db');
    const failures: unknown[] = [];
    const file = new OpenFile(BINDING, name, (error) => failures.push(error), { copy: 1e6, spill: 2e6, max: 3e6 });
    try {
      createRecords(file.connection, new Tasks());
      file.connection.exec(`${ROWS}; ${numbers(20_000)} INSERT INTO t SELECT i, i FROM n`);
      const expected = await textOf(file.view('snapshot'));
      const view = file.view('snapshot');
      const reading = view.read();
      const chunks = [reading.next().value!, reading.next().value!];
      for (let i = 0; i < 100; i++) {
        await file.backpressure();
        file.connection.exec('UPDATE t SET v = randomblob(50000) WHERE id = 20000');
        expect(statSync(`${name}-wal`).size).to.be.below(3.5e6);
      }
      expect(Buffer.concat([...chunks, ...reading]).equals(expected)).to.equal(true);
      view.release();
      expect(failures).to.deep.equal([]);
    } finally {
      await file.close();
      rmSync(folder, { recursive: true });
    }
  });
});
