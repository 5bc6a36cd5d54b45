import { rejects } from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { shardApp } from '@lolraft/sharding/declared';
import { expect } from 'chai';
import { defineApp, start, Table } from 'lolraft';
import { describe, it } from 'mocha';
import {
  type State,
  archive,
  archivedLog,
  backups,
  cluster,
  deploy,
  exported,
  exportFile,
  itRestoresAnyPoint,
  listen,
  notes,
  raftctl,
  restored,
  stopArchived,
  useCluster,
} from './support/operating-changes.js';

describe('operating a declared app', function () {
  this.timeout(120_000);
  useCluster();

  itRestoresAnyPoint('SQLite');

  it('restores from a backup that is older than the initial state', async () => {
    await listen('n1');
    let isBroken = false;
    const state = (): State => {
      if (isBroken) throw new Error('no seed data');
      return { rows: new Table() };
    };
    const app = notes('memory', ['double'], { state });
    isBroken = true;
    await deploy(app);
    await cluster.logged('no seed data');
    expect(await raftctl('app', 'status')).to.match(/a node is not ready: n1: .*no seed data/);
    isBroken = false;
    await (await deploy(app)).commands.add(1);
    await stopArchived();
    for (const file of backups().slice(1)) rmSync(file);
    const { index } = (await archivedLog()).find(({ migrations, error }) => migrations && error === undefined)!;
    expect(await exported()).to.deep.equal([1]);
    await rejects(exported('--before', index), /exporting entry \d+ of \d{4}-.* cluster .*before the app's initial/s);
    expect(await restored(app, { before: index })).to.deep.equal([0]);
    expect(await restored(app)).to.deep.equal([0, 1]);
  });

  it('reports a migration that fails on restored data, which a fitting build then serves', async () => {
    await listen('n1');
    await (await deploy(notes('memory', []))).commands.add(1);
    await stopArchived();
    rmSync(cluster.path('n1'), { recursive: true });
    const refuse = (): never => {
      throw new Error('an old row');
    };
    const failing = notes('memory', [], { migrations: { strict: { rows: { rows: refuse } } } });
    await Promise.all([
      deploy(failing, 'n1', { bootstrap: 'manual' }),
      rejects(
        raftctl('init', '--from', archive(), '--json'),
        /has the data, but a migration has failed: read the log of n1.*"retryable": ?false/s,
      ),
    ]);
    expect(await (await deploy(notes('memory', ['double']))).queries.all()).to.deep.equal([2]);
  });

  it('reaches shards through a backup', async () => {
    await listen('n1');
    const plain = defineApp({
      name: 'notes',
      state: () => ({ rows: new Table<string, number>() }),
      commands: { add: ({ rows }, key: string) => void rows.set(key, 1) },
      queries: { get: ({ rows }, key: string) => rows.get(key) },
    });
    const app = shardApp(plain, { add: (key) => key, get: (key) => key });
    await (await deploy(plain)).commands.add('a');
    const file = cluster.path('backup');
    await raftctl('snapshot', 'save', file);
    await cluster.stop('n1');
    rmSync(cluster.path('n1'), { recursive: true });
    const starting = start({ ...cluster.options('n1'), app, bootstrap: 'manual' });
    const [node] = await Promise.all([starting.then((each) => cluster.adopt(each)), raftctl('init', '--from', file)]);
    expect(await node.queries.get('a')).to.equal(1);
    await raftctl('shards', 'split', 'm');
    await rejects(exportFile(), /has shards/);
  });
});
