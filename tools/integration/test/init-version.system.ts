import { CLUSTER_VERSION_MAX } from '@lolraft/raft-core/internal';
import { shardApp } from '@lolraft/sharding/declared';
import { expect } from 'chai';
import { defineApp, start, Table } from 'lolraft';
import { describe, it } from 'mocha';
import { cluster, listen, notes, raftctl, useCluster } from './support/operating-changes.js';

const IDS = ['n1', 'n2', 'n3'];
const options = (id: string) => ({ ...cluster.options(id), bootstrap: 'manual' }) as const;

/** Starts all members, and creates their cluster. */
async function create<N extends Parameters<typeof cluster.adopt>[0]>(run: (id: string) => Promise<N>): Promise<N> {
  await listen(...IDS);
  const starting = Promise.all(IDS.map(async (id) => cluster.adopt(await run(id))));
  expect(await raftctl('init')).to.include(`it has cluster version ${CLUSTER_VERSION_MAX}`);
  return (await starting)[0] as N;
}

describe('an app whose cluster raftctl init has begun at the highest version', function () {
  this.timeout(120_000);
  useCluster();

  it('works, also after a restart', async () => {
    const run = (id: string) => start({ ...options(id), app: notes('memory', []) });
    const node = await create(run);
    await node.commands.add(1, { idempotencyKey: 'first' });
    expect(node.raft.status().clusterVersion).to.equal(CLUSTER_VERSION_MAX);
    await cluster.stop('n1');
    expect(await cluster.adopt(await run('n1')).queries.all()).to.deep.equal([1]);
  });

  it('works with shards, whose directory has that version too', async () => {
    const counts = defineApp({
      name: 'counts',
      state: () => ({ rows: new Table<string, number>() }),
      commands: { add: ({ rows }, key: string) => rows.set(key, (rows.get(key) ?? 0) + 1).get(key) },
    });
    const node = await create((id) => start({ ...options(id), app: shardApp(counts, { add: (key) => key }) }));
    for (const group of ['main', 'directory'])
      expect(await raftctl('cluster-version', '--group', group)).to.include(`has version ${CLUSTER_VERSION_MAX};`);
    expect(await node.commands.add('z', { idempotencyKey: 'first' })).to.equal(1);
    await raftctl('shards', 'split', 'm');
    expect(await node.commands.add('z', { idempotencyKey: 'first' })).to.equal(1);
    expect(await node.commands.add('z')).to.equal(2);
  });
});
