import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { etcdctl, skipWithout, RunningCtl, serveEtcd, serveKvs, type Served } from '../support/servers.js';

const of = (text: string): string => Buffer.from(text).toString('base64');
const plain = (text: string): string => Buffer.from(text, 'base64').toString();

interface JsonResponse {
  readonly status: number;
  readonly body: {
    readonly key?: string;
    readonly ID?: string;
    readonly message?: string;
    readonly kv?: { readonly key: string; readonly value?: string };
    readonly leader?: { readonly key: string };
  };
}

/** Runs each scenario on both servers, and compares the responses. */
describe('server-side locks and elections', () => {
  let servers: Served[] = [];

  before(async function () {
    skipWithout(this, 'etcdctl', 'etcd');
    servers = await Promise.all([serveKvs(3), serveEtcd()]);
  });
  after(async () => {
    await Promise.all(servers.map((each) => each[Symbol.asyncDispose]()));
  });

  async function send(endpoint: string, path: string, body: object, signal?: AbortSignal): Promise<JsonResponse> {
    const options = signal === undefined ? undefined : { signal };
    const response = await fetch(`http://${endpoint}/v3/${path}`, {
      ...{ method: 'POST', body: JSON.stringify(body) },
      ...options,
    });
    return { status: response.status, body: (await response.json()) as JsonResponse['body'] };
  }

  /** Runs a scenario on each server, at any of its nodes. Lease ids differ between the servers. */
  async function compare(
    act: (send: (path: string, body: object) => Promise<JsonResponse>, served: Served) => Promise<unknown>,
  ): Promise<unknown> {
    const [ours, theirs] = await Promise.all(
      servers.map((served) => {
        let counter = 0;
        return act(
          (path, body) => send(served.endpoints[counter++ % served.endpoints.length] ?? '', path, body),
          served,
        );
      }),
    );
    expect(ours).to.deep.equal(theirs);
    return ours;
  }

  it('grant a lock in order, and exclude clients that lock on their own side', async () => {
    const results = await compare(async (call, { endpoints }) => {
      const leases = [await call('lease/grant', { TTL: 600 }), await call('lease/grant', { TTL: 600 })];
      const [first = '', second = ''] = leases.map(({ body }) => body.ID ?? '');
      const hidden = (response: JsonResponse): string =>
        plain(response.body.key ?? '')
          .replace(BigInt(first).toString(16), 'FIRST')
          .replace(BigInt(second).toString(16), 'SECOND');
      const got = [hidden(await call('lock/lock', { name: of('door'), lease: first }))];
      // A repeated call gets the same key.
      const held = await call('lock/lock', { name: of('door'), lease: first });
      got.push(hidden(held));
      const other = new RunningCtl(endpoints, ['lock', 'door']);
      try {
        await until(async () => (await keysOf(endpoints)).length === 2, 'the client waits');
        const waiting = call('lock/lock', { name: of('door'), lease: second });
        await until(async () => (await keysOf(endpoints)).length === 3, 'both wait');
        got.push(other.stdout);
        await call('lock/unlock', { key: held.body.key });
        await until(() => other.stdout.startsWith('door/'), 'the client has it');
        await other[Symbol.asyncDispose]();
        const [, owner = ''] = await keysOf(endpoints);
        // It was killed, so that it could not clean up.
        if (owner !== '') await etcdctl(endpoints, ['del', other.stdout.trim()]);
        got.push(hidden(await waiting));
      } finally {
        await other[Symbol.asyncDispose]();
      }
      const refused = await call('lock/lock', { name: of('door'), lease: '77' });
      return [...got, refused.body.message];
    });
    expect(results).to.deep.equal([
      ...['door/FIRST', 'door/FIRST', '', 'door/SECOND'],
      'etcdserver: requested lease not found',
    ]);
  });

  const keysOf = async (endpoints: readonly string[], name = 'door'): Promise<string[]> =>
    (await etcdctl(endpoints, ['get', `${name}/`, '--prefix', '--keys-only'])).stdout
      .split('\n')
      .filter((line) => line !== '');

  it('elect a leader, and report it', async () => {
    await compare(async (call, { endpoints }) => {
      const [endpoint = ''] = endpoints;
      const noLeader = await call('election/leader', { name: of('boss') });
      const ended = new AbortController();
      const observed = fetch(`http://${endpoint}/v3/election/observe`, {
        ...{ method: 'POST', body: JSON.stringify({ name: of('boss') }), signal: ended.signal },
      });
      const lease = (await call('lease/grant', { TTL: 600 })).body.ID;
      const { leader } = (await call('election/campaign', { name: of('boss'), lease, value: of('me') })).body;
      const first = await call('election/leader', { name: of('boss') });
      const proclaimed = await call('election/proclaim', { leader, value: of('still me') });
      const second = await call('election/leader', { name: of('boss') });
      const reader = ((await observed).body as ReadableStream<Uint8Array>).getReader();
      let seen = '';
      await until(async () => {
        seen += Buffer.from((await reader.read()).value ?? []).toString();
        return seen.includes(of('still me'));
      }, 'the observer is notified');
      ended.abort();
      const resigned = await call('election/resign', { leader });
      const late = await call('election/proclaim', { leader, value: of('again') });
      const last = await call('election/leader', { name: of('boss') });
      const wrong = await call('election/resign', {});
      return [
        ...[noLeader, late, last, wrong].map(({ status, body }) => [status, body.message]),
        ...[first, second].map(({ body }) => plain(body.kv?.value ?? '')),
        ...[proclaimed.status, resigned.status],
      ];
    });
  });

  it('remove a waiter that gives up', async () => {
    const [{ endpoints } = { endpoints: [] }] = servers;
    const [endpoint = ''] = endpoints;
    const { body } = await send(endpoint, 'lock/lock', { name: of('gate') });
    const ended = new AbortController();
    const waiting = send(endpoint, 'lock/lock', { name: of('gate') }, ended.signal).catch((error: unknown) => error);
    await until(async () => (await keysOf(endpoints, 'gate')).length === 2, 'the other one waits');
    ended.abort();
    await waiting;
    await until(async () => (await keysOf(endpoints, 'gate')).length === 1, 'the other one is gone');
    expect(await keysOf(endpoints, 'gate')).to.deep.equal([plain(body.key ?? '')]);
  });

  it('do not elect a candidate whose lease ended while it waited', async () => {
    const [{ endpoints } = { endpoints: [] }] = servers;
    const [endpoint = ''] = endpoints;
    const name = of('chair');
    const { leader } = (await send(endpoint, 'election/campaign', { name })).body;
    const { ID } = (await send(endpoint, 'lease/grant', { TTL: 600 })).body;
    const waiting = send(endpoint, 'election/campaign', { name, lease: ID });
    await until(async () => (await keysOf(endpoints, 'chair')).length === 2, 'the candidate waits');
    await send(endpoint, 'lease/revoke', { ID });
    await send(endpoint, 'election/resign', { leader });
    expect((await waiting).body).to.include({ message: 'election: not leader' });
  });
});
