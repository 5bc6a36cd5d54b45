import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { ClientTransport } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { run } from '../src/run.js';
import { TestCluster, testTerminal } from './support/cluster.js';
import { bytes, slowListApp } from './support/list-app.js';

/** A cluster of one node, whose next member needs a snapshot. */
async function compacted(): Promise<TestCluster> {
  const cluster = await TestCluster.start('phases', 1);
  await using client = cluster.client();
  await client.write(bytes('a'));
  await client.compactLog('mem:n1');
  return cluster;
}

describe('a member that is on its way to serving', function () {
  this.timeout(60_000);

  it('keeps add waiting until it has loaded the state', async () => {
    await using cluster = await compacted();
    using slow = slowListApp();
    cluster.app = () => slow.app;
    const node = await cluster.join('n2');
    const terminal = testTerminal();
    const adding = cluster.ctl(['add', 'n2', 'mem:n2'], terminal);
    await until(() => terminal.progressed.length + terminal.out.length > 0 && slow.isHeld(), 'the command reports');
    expect([terminal.out, terminal.progressed]).to.deep.equal([[], ['n2 installs the snapshot']]);
    slow.release();
    const { code, out } = await adding;
    const { appliedIndex, membership } = node.group('main').status();
    expect([code, out]).to.deep.equal([0, `done: the membership is that of index ${membership.index}`]);
    expect(appliedIndex).to.be.at.least(membership.index);
  });

  it('gets a warning, and no "done", if the timeout of add passes first', async () => {
    await using cluster = await compacted();
    using slow = slowListApp();
    cluster.app = () => slow.app;
    await cluster.join('n2');
    const { code, out, err } = await cluster.ctl(['add', 'n2', 'mem:n2', '--timeout', '5000']);
    expect(code).to.equal(0);
    expect(out).to.match(/^the membership is that of index \d+$/);
    expect(err).to.include('warning: n2 does not serve yet (it installs the snapshot)');
  });

  it('makes status report no lost majority while it does not know the members', async () => {
    await using cluster = await TestCluster.start('phases', 1);
    await cluster.join('n2');
    cluster.pointTo('n2');
    const { code, out, err } = await cluster.ctl(['status']);
    expect(code).to.equal(1);
    expect(err).to.include('knows the members yet');
    expect(out + err).not.to.include('majority');
  });

  it('keeps snapshot save waiting until it has a state', async () => {
    await using cluster = await TestCluster.start('phases', 1);
    await cluster.join('n2');
    const folder = mkdtempSync(path.join(tmpdir(), 'lol-phases-'));
    try {
      const file = path.join(folder, 'backup');
      const clients = cluster.network.client();
      let [requests, hasEnded] = [0, false];
      const transport: ClientTransport = {
        async connect(address, options) {
          const connection = await clients.connect(address, options);
          const call = connection.call.bind(connection);
          connection.call = (request, callOptions) => call(request, callOptions).finally(() => requests++);
          return connection;
        },
      };
      const saving = run(['snapshot', 'save', file, '--node', 'mem:n2', '--group', 'main'], {
        terminal: testTerminal(),
        connect: ({ group }) => ({ transport, endpoints: ['mem:n2'], group, timeout: 10_000 }),
      }).finally(() => (hasEnded = true));
      await until(() => hasEnded || requests >= 5, 'the command has found the node without a state');
      await cluster.json(['add', 'n2', 'mem:n2']);
      expect(await saving).to.equal(0);
      expect(existsSync(file)).to.equal(true);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
