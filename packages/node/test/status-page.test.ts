import { setTimeout as sleep } from 'node:timers/promises';
import { GroupNotFoundError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { groupStatusSource } from '../src/status-page/group-source.js';
import { HttpServer } from '../src/http/server.js';
import { StatusPage } from '../src/status-page/status-page.js';
import { Cluster, type Node } from './support/cluster.js';

describe('the status page of a host', () => {
  const problemsAt = async ({ network }: Cluster, { host }: Node): Promise<string[]> => {
    const { problems } = await groupStatusSource(host, { transport: network.client() })(new AbortController().signal);
    return problems.map(({ text }) => text);
  };

  it('names the members for which a new cluster waits, and says that a joining node is no member', async () => {
    await using cluster = new Cluster(3);
    const first = await cluster.startNode('n1');
    expect(await problemsAt(cluster, first)).to.deep.equal(['n1 reaches no majority', 'n2 is down', 'n3 is down']);
    expect(await problemsAt(cluster, await cluster.startNode('n4'))).to.deep.equal(['n4 is not a member']);
  });

  it('shows a stopped replica without the error of its app', async () => {
    await using cluster = new Cluster(1);
    const { host, app } = await cluster.startNode('n1');
    await cluster.leader();
    app.apply = () => Promise.reject(new Error('secret'));
    await Promise.allSettled([host.group('main').write(Uint8Array.of(1))]);
    const report = await groupStatusSource(host, { transport: cluster.network.client() })(new AbortController().signal);
    expect(JSON.stringify(report)).to.contain('n1 has stopped').and.not.to.contain('secret');
  });

  it('does not call a node down that only lacks the group', async () => {
    await using cluster = new Cluster(2);
    const { host } = await cluster.startNode('n1');
    const transport = { connect: (): Promise<never> => Promise.reject(new GroupNotFoundError('main')) };
    const { problems } = await groupStatusSource(host, { transport })(new AbortController().signal);
    expect(problems.map(({ text }) => text)).to.deep.equal(['n1 reaches no majority', 'n2 runs no replica']);
  });

  it('does not call a node down whose handshake is slow', async () => {
    await using cluster = await new Cluster(2).start();
    const { host } = await cluster.leader();
    // The delay is the fault: it exceeds the timeout of a status request.
    const connect = (address: string) => sleep(2_100).then(() => cluster.network.client().connect(address));
    const { members } = await groupStatusSource(host, { transport: { connect } })(new AbortController().signal);
    expect(members.map(({ state }) => state)).to.deep.equal(['up', 'up']);
  });

  it('is not healthy while an app hangs', async function () {
    this.timeout(120_000);
    await using cluster = new Cluster(1);
    const { host, app } = await cluster.startNode('n1');
    using page = new StatusPage({ node: 'n1' });
    page.attach(host, groupStatusSource(host, { transport: cluster.network.client() }));
    await using server = await HttpServer.start({ listen: '0', routes: [page.route], onError: console.error });
    const shows = (text: string): Promise<unknown> =>
      until(async () => (await (await fetch(`${server.url}/status`)).text()).includes(text), `it shows ${text}`);
    await shows('<h1>Healthy');
    const reported = shows('n1 does not apply new entries');
    app.held = reported.then(() => undefined);
    await Promise.all([reported, host.group('main').write(Uint8Array.of(1), { timeout: 100_000 })]);
    await shows('<h1>Healthy');
  });

  it('is no longer healthy while a survey hangs, has a strict policy, and checks its query', async () => {
    await using cluster = new Cluster(1);
    const { host } = await cluster.startNode('n1');
    using page = new StatusPage({ node: 'n1' });
    let surveys = 0;
    const healthy = { problems: [], summary: [], members: [] };
    page.attach(host, () => (++surveys === 1 ? Promise.resolve(healthy) : new Promise(() => undefined)));
    await using server = await HttpServer.start({ listen: '0', routes: [page.route], onError: console.error });
    const first = await fetch(`${server.url}/status`);
    expect(first.headers.get('content-security-policy'))
      .to.match(/^default-src 'none'/)
      .and.not.to.contain('unsafe');
    let body = await first.text();
    expect(body).to.contain('<h1>Healthy');
    await until(async () => {
      body = await (await fetch(`${server.url}/status`)).text();
      return surveys === 2;
    }, 'the second survey begins');
    expect(body).to.contain('<h1>Health unknown');
    expect((await fetch(`${server.url}/status?page=0`)).status).to.equal(400);
  });
});
