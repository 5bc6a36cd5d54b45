import { readFileSync } from 'node:fs';
import { EntryTooLargeError, type RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { connect, defineApp, start } from 'lolraft';
import { sqlite } from '../src/index.js';
import { BINDING, ROOT } from './support/binding.js';
import { Cluster } from './support/cluster.js';

const app = defineApp({
  name: 'files',
  state: sqlite('CREATE TABLE files (id INTEGER PRIMARY KEY, bytes BLOB)'),
  commands: {
    insert: (db, bytes: Uint8Array) => db.prepare('INSERT INTO files (bytes) VALUES (?)').run(bytes),
    upsert: (db, bytes: Uint8Array) =>
      db.prepare('INSERT INTO files VALUES (0, ?) ON CONFLICT DO UPDATE SET bytes = ?').run(bytes, bytes),
  },
  queries: { length: (_db, bytes: Uint8Array) => bytes.length },
});

const file = (kibibytes: number): Uint8Array => new Uint8Array(Math.floor(kibibytes * 1024));
const errorOf = (call: Promise<unknown>): Promise<RaftError> =>
  call.then(
    () => expect.fail('it succeeded'),
    (error: unknown) => error as RaftError,
  );
const limitsIn = ({ message }: Error): number[] =>
  (/a file of (\d+) KiB, or of (\d+) KiB in two parameters/.exec(message) ?? expect.fail(message)).slice(1).map(Number);

describe('a file that is too large', function () {
  this.timeout(120_000);

  it('gets the sizes that fit with each of its three errors', async () => {
    await using cluster = await Cluster.of(1);
    const node = cluster.adopt(await start({ ...cluster.options('n1'), sqlite: BINDING, app }));
    await using client = connect(app, Object.values(cluster.members), { timeout: 60_000 });
    for (const { commands } of [node, client]) {
      const input = await errorOf(commands.upsert(file(5 * 1024)));
      const entry = await errorOf(commands.upsert(file(1.8 * 1024)));
      const changes = await errorOf(commands.upsert(file(1.4 * 1024)));
      expect(input).to.include({ appCode: 'INVALID_VALUE' });
      expect(entry).to.be.instanceOf(EntryTooLargeError).and.include({ code: 'ENTRY_TOO_LARGE' });
      expect(changes).to.include({ appCode: 'CHANGES_TOO_LARGE' });
      for (const error of [input, entry, changes]) {
        expect(limitsIn(error)).to.deep.equal([1523, 761]);
        expect(error.stack).to.include('"Uploads" in docs/reference/recipes.md');
      }
    }
    await client.commands.insert(file(1523));
    await client.commands.upsert(file(761));
    await errorOf(client.commands.insert(file(1525)));
    await errorOf(client.commands.upsert(file(763)));
    expect(readFileSync(`${ROOT}docs/reference/recipes.md`, 'utf8'))
      .to.include('1,523 KiB')
      .and.include('761 KiB');
    // No entry holds the input of a query.
    expect((await errorOf(client.queries.length(file(5 * 1024)))).message).to.include('the limit is 4 MiB: split it');
  });

  it("gets the sizes for the node's own limit with CHANGES_TOO_LARGE", async () => {
    await using cluster = await Cluster.of(1);
    const limits = { maxEntryBytes: 512 * 1024 };
    const { commands } = cluster.adopt(await start({ ...cluster.options('n1'), sqlite: BINDING, app, limits }));
    const [once = 0, twice = 0] = limitsIn(await errorOf(commands.upsert(file(300))));
    expect([once, twice]).to.deep.equal([371, 185]);
    await commands.insert(file(once));
    await commands.upsert(file(twice));
  });
});
