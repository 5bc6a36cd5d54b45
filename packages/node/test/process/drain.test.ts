import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { createLog } from '../../src/pino/logger.js';
import { drainHost } from '../../src/run/drain.js';
import { Cluster } from '../support/cluster.js';

const log = createLog({ level: 'silent', node: 'n1' });

describe('draining', () => {
  it('transfers leadership, and lets pending writes finish', async () => {
    await using cluster = await new Cluster(3).start();
    const leader = await cluster.leader();
    const group = leader.host.group(DEFAULT_GROUP);
    await group.write(Uint8Array.of(0));
    const { lastIndex } = group.status();
    const writes = Array.from({ length: 20 }, (_, i) => group.write(Uint8Array.of(i)));
    await until(() => group.status().lastIndex > lastIndex, 'they are under way');
    await drainHost(leader.host, 20_000, log);
    expect(group.status().role).to.equal('follower');
    expect(group.pending).to.include({ writes: 0, reads: 0 });
    const results = await Promise.allSettled(writes);
    expect(results.map(({ status }) => status)).to.deep.equal(writes.map(() => 'fulfilled'));
    await until(() => cluster.findLeader() !== undefined && cluster.findLeader() !== leader, 'another one leads');
  });

  it('stops waiting for unfinished calls at the time limit', async () => {
    await using cluster = await new Cluster(1).start();
    const { host, app } = await cluster.leader();
    let release = (): void => undefined;
    app.held = new Promise((resolve) => {
      release = resolve;
    });
    const write = host.group(DEFAULT_GROUP).write(Uint8Array.of(0));
    await drainHost(host, 30, log);
    expect(host.group(DEFAULT_GROUP).pending.writes).to.equal(1);
    release();
    await write;
  });
});
