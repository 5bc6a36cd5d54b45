import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { hostApp, type HostedApp } from '@lolraft/app';
import { encode, encodeMessage, versionOf } from '@lolraft/app/internal';
import { durableStateConformance, type DurableStateFixture } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { ROWS, type SqlApp, sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { TestReplica } from './support/test-replica.js';

const APP = sqlApp(ROWS);
const OPTIONS = { sqlite: BINDING, log: (): void => undefined };
/** The suite chooses the indexes, and only an entry of a log of calls fits at any index. */
const { manifest } = versionOf(APP).previous;

/** A power loss leaves the files as they were after the last sync. That does not test the calls of fsync. */
function create(): DurableStateFixture {
  const root = mkdtempSync(path.join(tmpdir(), 'lol-sqlite-'));
  const [folder, synced] = [path.join(root, 'main'), path.join(root, 'synced')];
  const remove = (each: string): void => rmSync(each, { recursive: true, force: true });
  const copy = (from: string, to: string): void => {
    remove(to);
    if (existsSync(from)) cpSync(from, to, { recursive: true });
  };
  let app: HostedApp<SqlApp> | undefined;
  return {
    open() {
      app = hostApp(APP, { ...OPTIONS, folder });
      const durable = app.durableState!;
      const begin = durable.checkpoint.bind(durable);
      durable.checkpoint = (index) => {
        const checkpoint = begin(index);
        return { ...checkpoint, sync: () => Promise.resolve(checkpoint.sync()).then(() => copy(folder, synced)) };
      };
      return app;
    },
    close: () => app?.close(),
    async powerLoss() {
      await app?.close();
      copy(synced, folder);
    },
    loseFiles: () => remove(folder),
    destroy: () => remove(root),
  };
}

/** Each command adds a row, a timer and an effect. Every seventh loses its transaction instead. */
function command(n: number): Uint8Array {
  const input = { now: `INSERT OR ROLLBACK INTO t VALUES (${n % 7 === 0 ? 1 : n}, random())`, then: 'SELECT 1' };
  return encodeMessage(
    { type: 'command', name: 'later', version: 1, now: n, seed: 's', init: manifest },
    encode(input, () => 'later'),
  );
}

describe('SQLite as a durable state', () => {
  it('allows checkpoints only while it has a database', async () => {
    await using node = new TestReplica(APP);
    const { app } = node.replica;
    expect(app.durableState?.sinceClusterVersion).to.equal(Infinity);
    await node.sql('SELECT 1');
    expect(app.durableState?.sinceClusterVersion).to.equal(0);
    await app.install(undefined);
    expect(app.durableState?.sinceClusterVersion).to.equal(Infinity);
  });
});

for (const { title, cases } of durableStateConformance({ create, command }))
  describe(`SQLite as a durable state: ${title}`, () => {
    for (const { title, timeout, run } of cases) it(title, run).timeout(timeout);
  });
