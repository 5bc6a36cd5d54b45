import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { getKey, KvsClient, putKey } from '@lolraft/kvs-client';
import { freePort, ProcessCluster, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { PROGRAM } from '../support/program.js';
import { type ApiClient, APIS, type Ports, txnBody } from './clients.js';

/** The node takes this for the memory of its container, and has a budget of 16 MiB then. */
const SMALL_CONTAINER = 'data:text/javascript,process.constrainedMemory=()=>2**26';
/** So many of the largest shares use up what responses can get of the budget. */
const SHARES = 3;
/** Their values together are more than the buffers of a socket take. */
const LARGE = Array.from({ length: 12 }, (_, i) => `large${i}`);
/** Characters of three bytes and escapes fall on the ends of chunks. */
const valueOf = (key: string, times: number): string => `${key}€"\n`.repeat(times);

async function start(cluster: ProcessCluster, id: string): Promise<Ports> {
  const { port: native, httpPort: http } = cluster.node(id);
  const etcd = await freePort();
  const [node, ...args] = cluster.serveCommand(PROGRAM, id, '--forward', 'true', '--quota-bytes', '200000000');
  const apis = ['--etcd-listen', String(etcd), '--http-listen', String(http), '--http-api', 'true'];
  await cluster.start(id, [node, '--import', SMALL_CONTAINER, ...args, ...apis]);
  return { native, http, etcd };
}

/** Whether the node follows another one; undefined while it knows no leader. */
async function follows({ etcd }: Ports): Promise<boolean | undefined> {
  const url = `http://127.0.0.1:${etcd}/v3/maintenance/status`;
  const response = await fetch(url, { method: 'POST', body: '{}' }).catch(() => undefined);
  const status = (await response?.json()) as { leader?: string; header: { member_id: string } } | undefined;
  return status?.leader === undefined ? undefined : status.leader !== status.header.member_id;
}

/** Asks for all large values, and reads only the head of the response. */
async function withoutReading({ http }: Ports): Promise<IncomingMessage> {
  const sent = request(`http://127.0.0.1:${http}/v1/txn`, { method: 'POST', agent: false });
  sent.end(txnBody(LARGE.map((key) => ({ op: 'get', key }))));
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  return response;
}

// Each rule has one mechanism for all APIs. Paths are below `src`.
// - Complete results: `machine/state/response-keys.ts`; `api/views.ts` keeps one state for a range of many pages.
// - A cost in proportion to the response: `machine/state/`, which all APIs read through the group.
// - Time slices: `api/response-size.ts` cuts responses into chunks, and `service/turns.ts` runs one at a time.
// - One memory budget, with deadlines: `api/node-memory.ts`, `api/write-chunks.ts`; `machine/quota.ts` reserves it.
// - Reads see the node's acknowledged writes: `forward.readYourWrites` of the group, `api/http/own-writes.ts`.
describe('the rules of all APIs, at a follower', function () {
  this.timeout(120_000);
  let cluster: ProcessCluster;
  let follower: Ports;
  const clients = new Map<string, ApiClient>();
  const forEachApi = (title: string, check: (client: ApiClient, id: number) => Promise<void>): void => {
    for (const [id, api] of Object.keys(APIS).entries())
      it(`${api} ${title}`, () => check(clients.get(api) ?? expect.fail(), id));
  };

  before(async () => {
    cluster = await new ProcessCluster().add('n0', 'n1');
    const all = await Promise.all(cluster.nodes.map(({ id }) => start(cluster, id)));
    for (const node of all) await until(async () => (await follows(node)) !== undefined, 'the node knows a leader');
    for (const node of all) if ((await follows(node)) === true) follower = node;
    for (const [api, open] of Object.entries(APIS)) clients.set(api, await open(follower));
    const [first] = clients.values();
    for (const key of LARGE) await first?.put(key, valueOf(key, 90_000));
  });
  after(async () => {
    for (const client of clients.values()) await client.close();
    await cluster[Symbol.asyncDispose]();
  });

  forEachApi('shows each write that it has acknowledged in its next local read', async (client, id) => {
    for (let i = 0; i < 30; i++) {
      await client.put(`own${id}`, String(i));
      expect(await client.get([`own${id}`])).to.deep.equal([String(i)]);
    }
  });

  forEachApi('returns the complete large response to a write', async (client, id) => {
    const keys = Array.from({ length: 30 }, (_, i) => `gone${id}-${100 + i}`);
    const values = keys.map((key, i) => valueOf(key, i % 6 === 0 ? 70_000 : 1_000));
    for (const [i, key] of keys.entries()) await client.put(key, values[i] ?? '');
    const removed = await client.remove(`gone${id}-`, `gone${id}.`);
    expect(removed.map((value, i) => value === values[i])).to.deep.equal(keys.map(() => true));
  });

  it('the native API gives all responses to a burst of writes, which are more than the budget', async () => {
    const client = new KvsClient({
      ...{ transport: new WsClientTransport(), timeout: 100_000 },
      endpoints: [`ws://127.0.0.1:${follower.native}`],
    });
    const write = async (): Promise<number | undefined> => {
      const [result] = (await client.txn([], [getKey('large0'), putKey('burst', '')])).results;
      return result?.type === 'range' ? result.kvs[0]?.value.length : undefined;
    };
    const lengths = await Promise.all(Array.from({ length: 40 }, write)).finally(() => client.close());
    expect(new Set(lengths)).to.deep.equal(new Set([Buffer.byteLength(valueOf('large0', 90_000))]));
  });

  describe('while clients that do not read hold the memory budget', () => {
    const held: IncomingMessage[] = [];
    before(async () => {
      while (held.length < SHARES) held.push(await withoutReading(follower));
      expect(held.map(({ statusCode }) => statusCode)).to.deep.equal(held.map(() => 200));
    });
    after(() => {
      for (const response of held) response.destroy();
    });

    forEachApi('refuses a large response, and serves small calls', async (client) => {
      expect(await client.get(LARGE).then(() => 'served', String)).to.match(/no memory|too many large/);
      await client.put('small', 'value');
      expect(await client.get(['small'])).to.deep.equal(['value']);
    });
  });

  describe('when those clients have gone', () => {
    forEachApi('releases the memory', async (client) => {
      let values: string[] = [];
      await until(async () => (values = await client.get(LARGE).catch(() => [])).length > 0, 'a large read is served');
      expect(LARGE.map((key, i) => values[i] === valueOf(key, 90_000))).to.deep.equal(LARGE.map(() => true));
    });
  });
});
