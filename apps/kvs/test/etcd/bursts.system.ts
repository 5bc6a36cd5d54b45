import {
  type Client,
  type ClientDuplexStream,
  credentials,
  makeGenericClientConstructor,
  type requestCallback,
  type ServiceDefinition,
} from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { once } from 'node:events';
import { connect } from 'node:http2';
import { fileURLToPath } from 'node:url';
import type { proto } from '../../src/api/etcd/wire.js';
import { type Served, serveKvs, skipWithout } from './support/servers.js';

const PROTO = fileURLToPath(new URL('../../../proto/etcdserverpb/rpc.proto', import.meta.url));
const SIZE = 1_000_000;
/** With the largest budget, a busy machine cannot send a burst within the 30 s that a JSON request may take. */
const SMALL_CONTAINER = new URL('data:text/javascript,process.constrainedMemory=()=>2**29');
/** Their responses are more than the 32 MiB that a connection may hold in that container. */
const CALLS = 60;

interface Responses {
  readonly Put: proto.PutResponse.$Properties;
  readonly Range: proto.RangeResponse.$Properties;
  readonly Txn: proto.TxnResponse.$Properties;
}
type KvMethods = { [M in keyof Responses]: (request: object, done: requestCallback<Responses[M]>) => void };
type WatchClient = Client & { Watch(): ClientDuplexStream<object, proto.WatchResponse.$Properties> };

const firstValueBytes = (range?: Responses['Range'] | null): number | undefined => range?.kvs?.[0]?.value?.length;

describe('more responses at once than a connection may hold', () => {
  let kvs: Served;
  let kv: Client & KvMethods;
  let watch: WatchClient;
  const call = <M extends keyof Responses>(method: M, request: object): Promise<Responses[M]> =>
    new Promise((resolve, reject) => {
      const methods: KvMethods = kv;
      methods[method](request, (error, response) => (error ? reject(error) : resolve(response ?? {})));
    });

  before(async function () {
    skipWithout(this, 'etcdctl');
    kvs = await serveKvs(1, [], { preloads: [SMALL_CONTAINER] });
    const definitions = loadSync(PROTO, { keepCase: true });
    const client = (name: string): Client => {
      const Service = makeGenericClientConstructor(definitions[`etcdserverpb.${name}`] as ServiceDefinition, name);
      return new Service(kvs.endpoints[0] ?? '', credentials.createInsecure(), {
        'grpc.enable_http_proxy': 0,
        'grpc.max_receive_message_length': -1,
      });
    };
    kv = client('KV') as Client & KvMethods;
    watch = client('Watch') as WatchClient;
  });
  after(async () => {
    kv?.close();
    watch?.close();
    await kvs?.[Symbol.asyncDispose]();
  });

  it('all reach a client that reads them, if they are those of reads', async () => {
    const key = Buffer.from('read');
    await call('Put', { key, value: Buffer.alloc(SIZE) });
    const get = async () => firstValueBytes(await call('Range', { key }));
    expect(new Set(await Promise.all(Array.from({ length: CALLS }, get)))).to.deep.equal(new Set([SIZE]));
  });

  it('all reach a client that reads them, if they are those of writes', async () => {
    const key = Buffer.from('returned');
    await call('Put', { key, value: Buffer.alloc(SIZE) });
    const success = [{ request_range: { key } }, { request_put: { key: Buffer.from('written') } }];
    const write = async () => firstValueBytes((await call('Txn', { success })).responses?.[0]?.response_range);
    expect(new Set(await Promise.all(Array.from({ length: CALLS }, write)))).to.deep.equal(new Set([SIZE]));
  });

  it('do not affect puts, whose requests wait by flow control', async () => {
    const request = { key: Buffer.from('put'), value: Buffer.alloc(SIZE) };
    const responses = await Promise.all(Array.from({ length: CALLS }, () => call('Put', request)));
    expect(new Set(responses.map(({ header }) => String(header?.revision))).size).to.equal(CALLS);
  });

  it('all reach a client that reads them, if they are long transactions of reads', async () => {
    const key = Buffer.from('read often');
    await call('Put', { key, value: Buffer.alloc(SIZE) });
    const txn = { success: Array.from({ length: 5 }, () => ({ request_range: { key } })) };
    const read = async () => (await call('Txn', txn)).responses?.length;
    expect(new Set(await Promise.all(Array.from({ length: CALLS / 5 }, read)))).to.deep.equal(new Set([5]));
  });

  it('all reach a client that reads them, if they are JSON', async () => {
    const key = Buffer.from('json').toString('base64');
    const { header } = await call('Put', { key, value: Buffer.alloc(SIZE) });
    const session = connect(`http://${kvs.endpoints[0] ?? ''}`);
    const lineLength = async (path: string, body: object): Promise<number> => {
      let length = 0;
      for await (const chunk of session.request({ ':method': 'POST', ':path': path }).end(JSON.stringify(body))) {
        length += Number(chunk.length);
        if (length > SIZE && chunk.at(-1) === 0x0a) break;
      }
      return length;
    };
    const requests = [
      ['/v3/kv/txn', { success: [{ request_range: { key } }, { request_put: { key: 'AA==' } }] }],
      ['/v3/watch', { create_request: { key, start_revision: String(header?.revision) } }],
    ] as const;
    for (const [path, body] of requests) {
      const lengths = await Promise.all(Array.from({ length: (CALLS * 3) / 4 }, () => lineLength(path, body)));
      expect(Math.min(...lengths), path).to.be.above((SIZE * 4) / 3);
    }
    session.destroy();
  });

  it('all reach a client that reads them, if they are events', async () => {
    const key = Buffer.from('watched');
    const streams = Array.from({ length: CALLS }, () => watch.Watch().on('error', () => undefined));
    for (const stream of streams) stream.write({ create_request: { key } });
    await Promise.all(streams.map((stream) => once(stream, 'data')));
    const sizes = streams.map(async (stream) => {
      const [{ events }] = (await once(stream, 'data')) as [proto.WatchResponse.$Properties];
      return events?.[0]?.kv?.value?.length;
    });
    await call('Put', { key, value: Buffer.alloc(SIZE) });
    expect(new Set(await Promise.all(sizes))).to.deep.equal(new Set([SIZE]));
    for (const stream of streams) stream.cancel();
  });
});
