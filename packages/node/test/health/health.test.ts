import { DEFAULT_GROUP, UnavailableError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { probeHealth } from '../../src/health/probe.js';
import type { Barrier } from '../../src/health/catch-up.js';
import type { CheckResult } from '../../src/health/check.js';
import { Health } from '../../src/health/health.js';
import { healthRoutes } from '../../src/health/routes.js';
import { HttpServer } from '../../src/http/server.js';
import { MetricsPage } from '../../src/prometheus/index.js';
import { barrier, Cluster } from '../support/cluster.js';

const failed = (results: readonly CheckResult[]): string[] =>
  results.filter(({ problem }) => problem !== undefined).map(({ name }) => name);
const isReady = (health: Health): boolean => failed(health.ready()).length === 0;

function watched(cluster: Cluster, how: Barrier = barrier): Health[] {
  return cluster.running.map(({ host }) => {
    const health = new Health();
    health.attach(host, how);
    return health;
  });
}

describe('health', () => {
  it('of a server that has not started: alive, not ready', () => {
    const health = new Health();
    expect(failed(health.live())).to.deep.equal([]);
    expect(failed(health.ready())).to.deep.equal(['started']);
  });

  it('shows a diverged replica, which stays ready if it keeps serving', async () => {
    await using cluster = await new Cluster(3).start();
    const healths = watched(cluster);
    await until(() => healths.every(isReady) && cluster.findLeader() !== undefined, 'all are ready');
    for (const { app } of cluster.running.slice(0, 1)) app.count = 50;
    await cluster.findLeader()?.host.group(DEFAULT_GROUP).write(new Uint8Array(1));
    const notes = (): (boolean | undefined)[] =>
      healths.map((health) => health.ready().find(({ name }) => name === 'group/main/replica')?.isNote);
    await until(() => notes()[0] !== undefined, 'the difference is found');
    expect(notes()).to.deep.equal([true, undefined, undefined]);
  });

  it('does not quote the error of a failed app, which may have its data', async () => {
    await using cluster = await new Cluster(1).start();
    const { host, app } = await cluster.leader();
    using health = watched(cluster)[0]!;
    app.apply = () => expect.fail('a secret');
    await Promise.allSettled([host.group(DEFAULT_GROUP).write(new Uint8Array(1))]);
    await until(() => failed(health.ready()).includes('group/main/running'), 'the group has stopped');
    expect(host.status()[0]?.failure).to.include('a secret');
    expect(JSON.stringify([health.live(), health.ready()])).not.to.include('secret');
  });

  it('of a restarted follower is not ready until its first results are compared', async () => {
    await using cluster = await new Cluster(3).start();
    const leader = await cluster.leader();
    await leader.host.group(DEFAULT_GROUP).write(new Uint8Array(1));
    const { host } = cluster.others(leader)[0]!;
    const group = host.group(DEFAULT_GROUP);
    await until(() => group.status().appliedIndex > 0, 'the follower has a log');
    let firstUnreported = 1;
    Object.defineProperty(group, 'firstUnreported', { get: () => firstUnreported });
    using health = new Health();
    health.attach(host, barrier);
    await until(() => failed(health.ready()).join() === 'group/main/replica', 'it has caught up');
    firstUnreported = group.status().commitIndex + 1;
    expect(isReady(health)).to.equal(true);
    host.events.emit('repaired', { group: group.id, index: (firstUnreported = 1), message: '' });
    expect(isReady(health)).to.equal(false);
  });

  it('is ready once a leader is known and its commits are applied; a node in a minority is alive but not ready', async () => {
    await using cluster = await new Cluster(3).start();
    const healths = watched(cluster);
    for (const health of healths) await until(() => isReady(health), 'all are ready');
    cluster.network.cut(['mem:n1'], ['mem:n2', 'mem:n3']);
    const [first, ...others] = healths as [Health, Health, Health];
    await until(() => !isReady(first), 'n1 notices');
    expect(failed(first.ready())).to.include('group/main/leader');
    expect(failed(first.live())).to.deep.equal([]);
    await until(() => others.every(isReady), 'the others are ready');
    cluster.network.heal();
    for (const health of healths) await until(() => isReady(health), 'all are ready again');
    for (const { host } of cluster.running) await host.close();
    expect(failed(first.ready())).to.include('started');
    expect(failed(first.live())).to.deep.equal([]);
  });

  it('is not ready until a linearizable read succeeds, and retries the read', async () => {
    await using cluster = await new Cluster(1).start();
    let isOpen = false;
    let calls = 0;
    const [health] = watched(cluster, async (...args) => {
      calls++;
      if (!isOpen) throw new UnavailableError('not yet', 'not_applied');
      return barrier(...args);
    }) as [Health];
    await cluster.leader();
    await until(() => calls > 2, 'it was tried again');
    expect(failed(health.ready())).to.deep.equal(['group/main/applied']);
    isOpen = true;
    await until(() => isReady(health), 'it is ready');
    health[Symbol.dispose]();
  });

  it('follows groups that come and go', async () => {
    await using cluster = await new Cluster(1).start();
    const [health] = watched(cluster) as [Health];
    await until(() => isReady(health), 'it is ready');
    const { host } = cluster.node('n1');
    const names = (): string[] => health.ready().map(({ name }) => name);
    const app = {
      apply: (all: readonly unknown[]) => all.map(() => new Uint8Array(0)),
      query: () => new Uint8Array(0),
    };
    await host.createGroup('late', { initial: 'existing', app: { ...app, install: () => undefined } });
    expect(failed(health.ready()), 'nobody has added it yet').to.include('group/late/leader');
    await host.stopGroup('late');
    expect(names()).to.not.include('group/late/leader');
    expect(isReady(health)).to.equal(true);
    health[Symbol.dispose]();
  });

  it('is not ready if the app lags behind the commit index', async () => {
    await using cluster = await new Cluster(1).start();
    const health = new Health({ maxApplyLag: 30 });
    const { host, app } = cluster.node('n1');
    health.attach(host, barrier);
    await until(() => isReady(health), 'it is ready');
    let release = (): void => undefined;
    app.held = new Promise((resolve) => {
      release = resolve;
    });
    const write = host.group(DEFAULT_GROUP).write(new Uint8Array(1));
    await until(() => failed(health.ready()).includes('group/main/applied'), 'it is late');
    expect(health.ready().at(-1)?.problem).to.match(/^applied up to \d+; \d+ was committed \d+ ms ago$/);
    expect(failed(health.live())).to.deep.equal([]);
    app.held = undefined;
    release();
    await write;
    await until(() => isReady(health), 'it is ready again');
  });

  it('is not alive if the storage is poisoned, since a restart helps', async () => {
    await using cluster = await new Cluster(1).start();
    const [health] = watched(cluster) as [Health];
    await until(() => isReady(health), 'it is ready');
    const { host, storage } = cluster.node('n1');
    storage.failWrite(1);
    await host
      .group(DEFAULT_GROUP)
      .write(new Uint8Array(1))
      .catch(() => undefined);
    expect(failed(health.live())).to.deep.equal(['storage']);
    expect(failed(health.ready())).to.include('group/main/running');
  });

  it('is alive and not ready while a node waits to be added', async () => {
    await using cluster = await new Cluster(1).start();
    const { host } = await cluster.startNode('n2');
    const health = new Health();
    health.attach(host, barrier);
    const problem = health.ready().find(({ name }) => name === 'group/main/leader')?.problem;
    expect(problem).to.equal('the node is waiting to be added');
    expect(failed(health.live())).to.deep.equal([]);
  });

  it('is not ready once the server drains, and has the checks of the app', async () => {
    await using cluster = await new Cluster(1).start();
    let full: string | undefined;
    const health = new Health({ ready: [{ name: 'cache', problem: () => full }] });
    health.attach(cluster.node('n1').host, barrier);
    await until(() => isReady(health), 'it is ready');
    full = 'it is cold';
    expect(failed(health.ready())).to.deep.equal(['cache']);
    full = undefined;
    health.drain();
    expect(failed(health.ready())).to.deep.equal(['shutdown']);
    expect(failed(health.live())).to.deep.equal([]);
  });

  it('is served in the format of Kubernetes, along with metrics', async () => {
    await using cluster = await new Cluster(1).start();
    const [health] = watched(cluster) as [Health];
    using metrics = new MetricsPage();
    await using http = await HttpServer.start({ listen: '0', routes: [...healthRoutes(health), metrics.route] });
    await until(() => isReady(health), 'it is ready');
    const get = async (path: string): Promise<[number, string]> => {
      const response = await fetch(`${http.url}${path}`);
      return [response.status, await response.text()];
    };
    expect(await get('/livez')).to.deep.equal([200, 'ok']);
    expect(await get('/readyz')).to.deep.equal([200, 'ok']);
    expect(await get('/livez?verbose')).to.deep.equal([200, '[+]event-loop ok\n[+]storage ok\nlivez check passed\n']);
    health.drain();
    const [status, text] = await get('/readyz');
    expect(status).to.equal(503);
    expect(text).to.match(
      /^\[-\]shutdown failed: the server is shutting down\n\[\+\]started ok\n[^]*readyz check failed\n$/,
    );
    const calls = await probeHealth({ url: http.url, endpoint: 'readyz', timeout: 10_000 });
    expect(calls).to.deep.equal({ isPassed: false, report: text });

    expect((await get('/metrics'))[1]).to.match(/^process_cpu_seconds_total /m);
    metrics.attach(cluster.node('n1').host);
    const [, page] = await get('/metrics');
    expect(page).to.match(/^lol_raft_has_leader\{group="main"\} 1$/m);
    expect(page).to.match(/^nodejs_eventloop_lag_seconds /m);
    await http.close();
    await probeHealth({ url: http.url, endpoint: 'livez', timeout: 10_000 }).then(
      () => expect.fail('it responded'),
      (error: unknown) => expect(error).to.be.instanceOf(UnavailableError),
    );
  });
});
