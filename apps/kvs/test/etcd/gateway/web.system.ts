import { HttpServer } from '@lolraft/node';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { once } from 'node:events';
import { type IncomingMessage, type OutgoingHttpHeaders, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { type ClientOptions, WebSocket } from 'ws';
import { MemoryBudget } from '../../../src/api/memory/memory-budget.js';
import type { Caller, EtcdSink, EtcdStream } from '../../../src/api/etcd/contract.js';
import { asEtcdError } from '../../../src/api/etcd/failures.js';
import { EtcdWebSockets } from '../../../src/api/etcd/gateway/websocket.js';
import { proto } from '../../../src/api/etcd/wire.js';
import { serveKvs, type Served, skipWithout } from '../support/servers.js';

const ALLOWED = 'https://app.example';
const base64 = (value: string): string => Buffer.from(value).toString('base64');

/** The fields of the gateway's messages that these tests read. */
interface SocketMessage {
  readonly result?: {
    readonly created?: boolean;
    readonly version?: string;
    readonly events?: readonly { readonly kv: { readonly value: string } }[];
  };
  readonly error?: { readonly grpc_code: number };
}

async function openSocket(url: string, protocols: string[] = [], options: ClientOptions = {}) {
  const socket = new WebSocket(url, protocols, options);
  const messages: SocketMessage[] = [];
  socket.on('message', (message: Buffer) => messages.push(JSON.parse(message.toString())));
  await once(socket, 'open');
  const call = async (message?: object): Promise<SocketMessage> => {
    if (message !== undefined) socket.send(JSON.stringify(message));
    await until(() => messages.length > 0, 'a message');
    return messages.shift() ?? {};
  };
  return { socket, call };
}

describe("etcd's port for web clients", () => {
  let kvs: Served;
  const url = (path: string, scheme = 'http'): string => `${scheme}://${kvs.endpoints[0] ?? ''}${path}`;
  async function send(path: string, body: object | string, headers: OutgoingHttpHeaders = {}, method = 'POST') {
    const sent = request(url(path), { method, headers, agent: false });
    sent.end(typeof body === 'string' ? body : JSON.stringify(body));
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    return { status: response.statusCode, headers: response.headers, json: JSON.parse((await text(response)) || '0') };
  }

  before(async function () {
    skipWithout(this, 'etcdctl');
    kvs = await serveKvs(1, ['--cors', ALLOWED]);
  });
  after(() => kvs?.[Symbol.asyncDispose]());

  it('refuses long bodies and headers with JSON', async () => {
    const body = await send('/v3/watch', ' '.repeat(300_000));
    const headers = await send('/v3/kv/range', {}, { long: 'x'.repeat(20_000) });
    expect([body.status, body.json.code, headers.status, headers.json.code]).to.deep.equal([413, 8, 431, 8]);
  });

  it('refuses pages of other origins, also on other ports and under rebound names', async () => {
    const put = { key: base64('page'), value: base64('1') };
    for (const headers of [
      { origin: 'https://other.example' },
      { origin: 'null' },
      { origin: 'http://127.0.0.1:1', 'sec-fetch-site': 'same-site' },
      { origin: 'http://other.example:2379', host: 'other.example:2379' },
    ]) {
      expect((await send('/v3/kv/put', put, { ...headers, 'content-type': 'text/plain' })).status).to.equal(403);
      expect((await send('/v3/kv/put', '', headers, 'OPTIONS')).status).to.equal(403);
      expect(await openSocket(url('/v3/watch', 'ws'), [], { headers }).catch(String)).to.include('403');
    }
    const host = 'other.example:2379';
    expect((await send('/v3/kv/put', put, { host, 'sec-fetch-site': 'same-origin' })).status).to.equal(403);
    for (const headers of [{ host }, { host, origin: ALLOWED }])
      expect((await send('/v3/kv/range', { key: put.key }, headers)).status).to.equal(200);
    expect((await send('/v3/kv/range', { key: put.key })).json.kvs).to.equal(undefined);
  });

  it('serves pages of allowed origins, and lets them read errors too', async () => {
    const page = { origin: ALLOWED, 'sec-fetch-site': 'cross-site' };
    const preflight = await send('/v3/kv/put', '', page, 'OPTIONS');
    expect(preflight.headers['access-control-allow-headers']).to.include('authorization');
    const responses = [preflight, await send('/v3/kv/put', { key: 'AQ==' }, page), await send('/nothing', {}, page)];
    expect(responses.map(({ status }) => status)).to.deep.equal([200, 200, 404]);
    for (const { headers } of responses) expect(headers['access-control-allow-origin']).to.equal(ALLOWED);
  });

  it('ignores an offer to upgrade to another protocol', async () => {
    const { json } = await send('/v3/kv/put', { key: 'AQ==' }, { connection: 'upgrade', upgrade: 'h2c' });
    expect(json).to.have.property('header');
  });

  it('serves watches and renewals over WebSocket, and ends them with a reason', async () => {
    const [key, value] = [base64('watched'), base64('v'.repeat(300_000))];
    const watch = await openSocket(url('/v3/watch', 'ws'), [], { origin: url('') });
    expect((await watch.call({ create_request: { key } })).result?.created).to.equal(true);
    await send('/v3/kv/put', { key, value });
    expect((await watch.call()).result?.events?.[0]?.kv.value).to.equal(value);
    const { ID } = (await send('/v3/lease/grant', { TTL: 600 })).json;
    const renewals = await openSocket(url('/v3/lease/keepalive', 'ws'));
    for (let i = 0; i < 2; i++) expect((await renewals.call({ ID })).result).to.include({ ID, TTL: '600' });
    expect((await renewals.call({ ID: 'none' })).error?.grpc_code).to.equal(3);
    await kvs.terminate('n0');
    expect((await watch.call()).error?.grpc_code).to.equal(14);
  });
});

describe('the limits of a WebSocket', () => {
  const BUDGET = 64 * 2 ** 20;

  /** Each request gets a response of a mebibyte. */
  async function serve(checkInterval?: number) {
    const seen = { requests: 0, ends: 0, authorization: undefined as string | undefined };
    const stream = { path: '/v3/x', request: proto.PutRequest, requestName: 'PutRequest', responseName: 'KeyValue' };
    const open = (_: EtcdStream, caller: Caller, reader: EtcdSink) => {
      seen.authorization = caller.authorization;
      const receive = (): void => void reader.send({ version: ++seen.requests, value: Buffer.alloc(2 ** 20) });
      return { receive, drained: () => undefined, end: () => seen.ends++ };
    };
    const memory = new MemoryBudget(BUDGET);
    const service = { streams: [stream as unknown as EtcdStream], open, failureOf: asEtcdError };
    const sockets = new EtcdWebSockets(service, memory, checkInterval);
    const http = await HttpServer.start({ listen: '0', routes: [], onWebSocket: (...all) => sockets.accept(...all) });
    const client = await openSocket(`${http.url.replace('http', 'ws')}/v3/x`, ['Bearer', 'a.token']);
    const dispose = async (): Promise<void> => {
      client.socket.terminate();
      sockets.close();
      await http.close();
    };
    return { ...client, seen, memory, [Symbol.asyncDispose]: dispose };
  }

  it('take the token from the subprotocols, and refuse a long message', async () => {
    await using served = await serve();
    expect([served.socket.protocol, served.seen.authorization]).to.deep.equal(['Bearer', 'Bearer a.token']);
    served.socket.send(' '.repeat(300_000));
    expect((await once(served.socket, 'close'))[0]).to.equal(1_009);
  });

  it('do not read a client that does not read, and serve it once it does', async () => {
    await using served = await serve();
    const { socket, seen, memory, call } = served;
    socket.pause();
    for (let i = 0; i < 30; i++) socket.send('{}'.padEnd(100_000));
    await until(() => memory.free < BUDGET - 2 ** 20, 'a response waits');
    for (let i = 0; i < 100; i++) await new Promise(setImmediate);
    expect([seen.requests < 30, seen.ends]).to.deep.equal([true, 0]);
    socket.resume();
    for (let i = 1; i <= 30; i++) expect((await call()).result?.version).to.equal(String(i));
    await until(() => memory.free === BUDGET, 'all memory is released');
  });

  it('end a client that leaves a message unfinished, or its responses unread', async () => {
    await using unfinished = await serve(1);
    await using unread = await serve(1);
    unfinished.socket.send('{', { fin: false });
    unread.socket.pause();
    for (let i = 0; i < 30; i++) unread.socket.send('{}'.padEnd(100_000));
    for (const { seen, memory } of [unfinished, unread])
      await until(() => seen.ends === 1 && memory.free === BUDGET, 'the call has ended');
  });
});
