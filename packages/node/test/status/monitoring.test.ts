import { mock } from 'node:test';
import { byHand, errorOf } from '@lolraft/raft-client/internal';
import { jsonCodec, RaftHost, typedApp } from '@lolraft/raft-core';
import { MemoryCluster, type NodeDefaults } from '@lolraft/tool-cluster-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { textLog } from '../../src/log/text-log.js';
import type { AppParts } from '../../src/run/composition.js';
import { Monitoring } from '../../src/run/monitoring.js';

class Cluster extends MemoryCluster<RaftHost> {
  protected createNode(defaults: NodeDefaults): Promise<RaftHost> {
    const app = typedApp({ apply: () => null, query: () => null, install: () => undefined }, jsonCodec());
    return RaftHost.start({ ...defaults, groups: { main: { app } } });
  }
}

describe('the monitoring of a node', () => {
  afterEach(() => mock.reset());

  it('logs a waiting member as a problem only once the cluster has had an election', async () => {
    await using cluster = await new Cluster({ name: 'c', ids: ['n1', 'n2', 'n3'] }).recordMembers();
    const host = await cluster.startNode('n1');
    const problems = [errorOf('waiting', 'n3 waits', byHand('wait'), { subject: 'n3' })];
    const report = { problems, summary: [], members: [] };
    const app = { barrier: () => Promise.resolve(), statusSource: () => () => Promise.resolve(report) };
    const monitoring = new Monitoring({ id: 'n1', statusPage: false, isRestricted: false });
    monitoring.attach(host, app as unknown as AppParts, cluster.connection(), ['main']);
    let now = performance.now();
    let poll = (): void => undefined;
    const lines: string[] = [];
    mock.method(globalThis, 'setInterval', (tick: () => void) => ((poll = tick), { unref: () => undefined }));
    monitoring.watchProblems(textLog((line) => lines.push(line)));
    mock.reset();
    mock.method(performance, 'now', () => now);
    async function loggedWithinAMinute(): Promise<string[]> {
      for (let second = 0; second < 60; second++, now += 1_000) {
        poll();
        await new Promise((next) => setImmediate(next));
      }
      return lines.filter((line) => line.includes('kind: waiting'));
    }
    try {
      expect(await loggedWithinAMinute()).to.deep.equal([]);
      await cluster.startNode('n2');
      await cluster.leader();
      expect(await loggedWithinAMinute()).to.have.length(1);
    } finally {
      await monitoring.close();
    }
  });
});
