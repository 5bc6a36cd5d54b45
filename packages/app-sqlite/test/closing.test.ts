import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { hostApp } from '@lolraft/app';
import { expect } from 'chai';
import { sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { stored, TestReplica, textOf } from './support/test-replica.js';

describe('closing an app during the install of a snapshot', () => {
  for (const isReadAborted of [false, true])
    it(`leaves the files to the next node, if the read ${isReadAborted ? 'is aborted' : 'has ended'}`, async () => {
      const declared = sqlApp('CREATE TABLE t (v)');
      await using source = new TestReplica(declared);
      await source.sql('INSERT INTO t VALUES (1)');
      const bytes = await textOf(source.replica.machine.snapshot());
      const folder = mkdtempSync(path.join(tmpdir(), 'lol-sqlite-'));
      const app = hostApp(declared, { folder, sqlite: BINDING, log: () => undefined });
      try {
        let filesAtClose: Promise<string[]> | undefined;
        async function* read(): AsyncGenerator<Uint8Array> {
          yield bytes;
          filesAtClose = app.close().then(() => readdirSync(folder));
          // A read of a real store ends in a later turn of the event loop.
          await new Promise((resolve) => setImmediate(resolve));
          if (isReadAborted) throw new Error('aborted');
        }
        await Promise.allSettled([app.install({ ...stored(bytes), read })]);
        expect(await filesAtClose).to.deep.equal(readdirSync(folder));
        expect(readdirSync(folder)).to.deep.equal(isReadAborted ? [] : ['app.db', 'app.db-wal']);
      } finally {
        await app.close();
        rmSync(folder, { recursive: true });
      }
    });
});
