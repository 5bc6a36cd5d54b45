import { LinkProxy } from '@lolraft/raft-testkit/link';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { json } from 'node:stream/consumers';
import { ctlFlags, type Deployment, leaderIn, serveProduction, urlOf } from './support/production.js';
import { etcdctl, RunningCtl, skipWithout } from './support/servers.js';

const TTL = 6;
const HOUR = 3_600_000;

describe('without a link between the leader and a follower', function () {
  this.timeout(120_000);
  /** By the ids of the node that dials and of its target. */
  const links = new Map<string, LinkProxy>();
  let deployment: Required<Deployment>;

  before(async function () {
    skipWithout(this, 'etcd', 'etcdctl');
    deployment = await serveProduction(async (from, { nodes }) => {
      const preload = new URL('./support/redirect-dials.js', import.meta.url);
      for (const to of nodes.filter((node) => node !== from)) {
        const link = await LinkProxy.start(to.address);
        links.set(from.id + to.id, link);
        preload.searchParams.set(String(to.port), String(link.port));
      }
      return ['--import', preload.href];
    });
  });
  after(async () => {
    await deployment?.kvs[Symbol.asyncDispose]();
    await Promise.all(Array.from(links.values(), (link) => link.close()));
  });

  async function post(url: string, path: string, body: object, token = deployment.login.password): Promise<unknown> {
    const options = { method: 'POST', ca: readFileSync(deployment.login.caFile), headers: { authorization: token } };
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(`${url}/v3/${path}`, options, resolve).once('error', reject).end(JSON.stringify(body));
    });
    return json(response);
  }

  it('that follower still renews leases, for callers that may', async () => {
    const urls = deployment.kvs.endpoints.map((endpoint) => urlOf(deployment, endpoint));
    const leader = await leaderIn(deployment);
    const follower = (leader + 1) % 3;
    const [leaderUrl = '', followerUrl = ''] = [urls[leader], urls[follower]];
    await post(leaderUrl, 'lease/grant', { ID: 7, TTL });
    await post(leaderUrl, 'kv/put', { key: btoa('leased'), value: btoa('here'), lease: 7 });
    // It knows only this node, so that no lucky choice of another one can save its lease.
    await using keeper = new RunningCtl([followerUrl], [...ctlFlags(deployment), 'lease', 'keep-alive', '7']);
    const renewals = (): number => keeper.stdout.split('keepalived').length - 1;
    await until(() => renewals() > 0, 'the first renewal');

    for (const pair of [`n${leader}n${follower}`, `n${follower}n${leader}`]) {
      links.get(pair)?.set({ dialDelay: HOUR });
      links.get(pair)?.freeze();
    }
    // etcdctl renews after each third of the TTL.
    const enough = renewals() + 4;
    await until(() => keeper.hasEnded || renewals() >= enough, 'renewals for longer than the TTL');
    expect(keeper.hasEnded, keeper.stdout).to.equal(false);
    expect((await etcdctl([leaderUrl], [...ctlFlags(deployment), 'get', 'leased'])).stdout).to.equal('leased\nhere\n');
    expect(await post(followerUrl, 'maintenance/status', {}), 'the link is broken').to.not.have.property('leader');

    // The follower has not seen this grant, and the id is too large to be a native one.
    const ID = String(2n ** 62n);
    await post(leaderUrl, 'lease/grant', { ID, TTL: 600 });
    expect(await post(followerUrl, 'lease/keepalive', { ID })).to.nested.include({ 'result.TTL': '600' });
    expect(await post(followerUrl, 'lease/keepalive', { ID: 8 })).to.not.have.nested.property('result.TTL');
    expect(JSON.stringify(await post(followerUrl, 'lease/keepalive', { ID }, 'wrong'))).to.include(
      'invalid auth token',
    );
  });
});
