import { credentials, makeGenericClientConstructor, type ServiceDefinition } from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { type Served, serveKvs, skipWithout } from './support.js';

const PROTO = fileURLToPath(new URL('../../../proto/etcdserverpb/rpc.proto', import.meta.url));
const SIZE = 1_000_000;
/** Their responses are more than the 128 MiB that a connection may hold. */
const CALLS = 180;

describe('more responses at once than a connection may hold', () => {
  let kvs: Served;
  let kv: any;
  let watch: any;
  const call = (method: string, request: object): Promise<any> => promisify(kv[method]).call(kv, request);

  before(async function () {
    skipWithout(this, 'etcdctl');
    kvs = await serveKvs(1);
    const definitions = loadSync(PROTO, { keepCase: true });
    [kv, watch] = ['KV', 'Watch'].map((name) => {
      const Service = makeGenericClientConstructor(definitions[`etcdserverpb.${name}`] as ServiceDefinition, name);
      return new Service(kvs.endpoints[0] ?? '', credentials.createInsecure(), { 'grpc.enable_http_proxy': 0 });
    });
  });
  after(async () => {
    kv?.close();
    watch?.close();
    await kvs?.[Symbol.asyncDispose]();
  });

  it('all reach a client that reads them, if they are those of reads', async () => {
    const key = Buffer.from('read');
    await call('Put', { key, value: Buffer.alloc(SIZE) });
    const get = async (): Promise<number> => (await call('Range', { key })).kvs[0].value.length;
    expect(new Set(await Promise.all(Array.from({ length: CALLS }, get)))).to.deep.equal(new Set([SIZE]));
  });

  it('all reach a client that reads them, if they are events', async () => {
    const key = Buffer.from('watched');
    const streams = Array.from({ length: CALLS }, () => watch.Watch().on('error', () => undefined));
    for (const stream of streams) stream.write({ create_request: { key } });
    await Promise.all(streams.map((stream) => once(stream, 'data')));
    const sizes = streams.map(async (stream) => (await once(stream, 'data'))[0].events[0].kv.value.length);
    await call('Put', { key, value: Buffer.alloc(SIZE) });
    expect(new Set(await Promise.all(sizes))).to.deep.equal(new Set([SIZE]));
    for (const stream of streams) stream.cancel();
  });
});
