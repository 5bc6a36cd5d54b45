import { ProcessCluster, quickProgram, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from '../../src/index.js';
import { FEES, v2 } from './support/bank.js';
import { rejection } from './support/service.js';

const NODE = await quickProgram(new URL('support/bank-node.js', import.meta.url));
const COUNTER = await quickProgram(new URL('support/rollback-node.js', import.meta.url));
const LONG = { timeout: 120_000 };

describe('a deploy to processes', () => {
  it('serves the last calls of the last new node in a rollback', async () => {
    await using cluster = await new ProcessCluster().add('n1', 'n2', 'n3');
    const members = JSON.stringify(Object.fromEntries(cluster.nodes.map(({ id, address }) => [id, address])));
    const launch = async (id: string, build: string) => {
      await cluster.node(id).process?.stop('SIGKILL');
      await cluster.launch(id, [process.execPath, COUNTER, id, cluster.node(id).dataDir, members, build]);
      await until(() => cluster.log(id).includes(`${build} build has counted`), `${id} serves`);
    };
    await Promise.all(['n1', 'n2', 'n3'].map((id) => launch(id, 'old')));
    await launch('n1', 'new');
    await cluster.node('n1').process?.stop('SIGTERM');
    expect(cluster.log('n1')).to.include('last calls: 5, 6');
  });

  it('of a version on a log of calls goes node by node under load, with kills, forwards, back and forwards again', async () => {
    await using cluster = await new ProcessCluster().add('n1', 'n2', 'n3');
    const members = Object.fromEntries(cluster.nodes.map(({ id, address }) => [id, address]));
    await using bank = connect(v2, cluster.addresses, LONG);
    const launch = async (id: string, version: number, signal: 'SIGTERM' | 'SIGKILL' = 'SIGKILL') => {
      const node = cluster.node(id);
      await node.process?.stop(signal);
      await cluster.launch(id, [process.execPath, NODE, id, node.dataDir, JSON.stringify(members), String(version)]);
    };
    const acknowledged = new Map<string, { version: number; balance: number }>();
    const deploy = async (id: string, version: number, signal?: 'SIGTERM') => {
      await launch(id, version, signal);
      const { commitIndex } = await bank.client.status();
      const applied = () =>
        bank.client.status(members[id]).then(
          ({ appliedIndex }) => appliedIndex,
          () => 0,
        );
      await until(async () => (await applied()) > commitIndex, `${id} catches up`);
    };
    await Promise.all(Object.keys(members).map((id) => launch(id, 1)));
    acknowledged.set('first', await bank.commands.pay('first'));
    let isOver = false;
    const load = Promise.all(
      ['a', 'b', 'c', 'd'].map(async (caller) => {
        for (let i = 0; !isOver; i++) acknowledged.set(`${caller}${i}`, await bank.commands.pay(`${caller}${i}`));
      }),
    );
    const deploys = (async () => {
      await deploy('n1', 2);
      await deploy('n2', 2, 'SIGTERM');
      expect((await rejection(bank.commands.migrated(undefined, { timeout: 1_000 }))).outcome).to.be.a('string');
      await deploy('n2', 1);
      await deploy('n1', 1, 'SIGTERM');
      await deploy('n3', 2);
      await deploy('n1', 2);
      expect((await bank.status()).version).to.equal(1);
      await deploy('n2', 2);
      await until(() => [...acknowledged.values()].at(-1)?.version === 2, 'a payment under version 2');
      await deploy((await bank.client.status()).id, 2);
    })().finally(() => (isOver = true));
    await Promise.all([deploys, load]);

    const inOrder = [...acknowledged.values()].sort((a, b) => a.balance - b.balance);
    const migrated = inOrder.findIndex(({ version }) => version === 2);
    let balance = 0;
    const expected = inOrder.map((_, i) => {
      const version = i < migrated ? 1 : 2;
      return { version, balance: (balance += 100 + FEES[version]) };
    });
    expect(inOrder).to.deep.equal(expected);
    const payments = new Map([...acknowledged].map(([id, { version }]) => [id, version]));
    const { commitIndex: minIndex } = await bank.client.status();
    for (const [id, address] of Object.entries(members)) {
      await using one = connect(v2, address, LONG);
      const state = await one.queries.all(undefined, { level: { type: 'local', minIndex } });
      expect(state).to.deep.equal({ balance, payments, migrated });
      expect(cluster.log(id)).to.not.match(/replica|replay|stopped/);
    }

    await launch('n1', 1);
    const tooOld = 'the cluster runs version 2 of bank, and this code is version 1';
    await until(() => cluster.log('n1').includes(tooOld), 'the error of old code');
    expect((await bank.commands.pay('last')).balance).to.equal(balance + 120);
  });
});
