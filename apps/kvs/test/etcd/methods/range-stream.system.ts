import {
  type Client,
  credentials,
  loadPackageDefinition,
  type ServiceClientConstructor,
  type ServiceError,
  status,
} from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { fileURLToPath } from 'node:url';
import type { proto } from '../../../src/api/etcd/wire.js';
import { serveKvs, type Served } from '../support/servers.js';

const PROTO = fileURLToPath(new URL('../../../../proto/etcdserverpb/rpc.proto', import.meta.url));
/** With three of these, a range has more than one page. */
const LARGE = Buffer.alloc(600 * 1024, 'x');

type Range = proto.RangeRequest.$Properties;
type Chunk = proto.RangeResponse.$Properties;

interface KvClient extends Client {
  put(request: object, callback: (error: Error | null) => void): void;
  range(request: object, callback: (error: Error | null, response: Chunk) => void): void;
  rangeStream(request: object): AsyncIterable<{ readonly range_response: Chunk }>;
}

describe('a range of etcd as a stream', () => {
  let kvs: Served | undefined;
  let client: KvClient | undefined;
  const { etcdserverpb } = loadPackageDefinition(
    loadSync(PROTO, { keepCase: true, longs: Number, defaults: true, arrays: true }),
  );
  const { KV } = etcdserverpb as unknown as { readonly KV: ServiceClientConstructor };

  before(async () => {
    kvs = await serveKvs(1, [], {
      ready: async (endpoint) => {
        const response = await fetch(`http://${endpoint}/readyz`).catch(() => undefined);
        return { code: response?.ok === true ? 0 : 1, stdout: '', error: '' };
      },
    });
    client = new KV(kvs.endpoints[0] ?? '', credentials.createInsecure()) as unknown as KvClient;
    for (const key of ['a', 'b', 'c']) await put(key, LARGE);
  });
  after(async () => {
    client?.close();
    await kvs?.[Symbol.asyncDispose]();
  });

  const put = (key: string, value: Buffer): Promise<void> =>
    new Promise((resolve, reject) =>
      client?.put({ key: Buffer.from(key), value }, (error) => (error === null ? resolve() : reject(error))),
    );

  async function send(request: Range, onFirst?: () => Promise<void>): Promise<Chunk[]> {
    const chunks: Chunk[] = [];
    const stream = client?.rangeStream({ key: Buffer.from('a'), range_end: Buffer.from('z'), ...request }) ?? [];
    for await (const { range_response } of stream) {
      if (chunks.push(range_response) === 1) await onFirst?.();
    }
    return chunks;
  }
  const keysOf = (chunks: readonly Chunk[]): string =>
    chunks.flatMap(({ kvs: found }) => (found ?? []).map(({ key }) => Buffer.from(key ?? '').toString())).join('');

  it('comes in pages of one revision, with the header and count in the last one', async () => {
    const chunks = await send({}, () => put('bb', Buffer.from('new')));
    expect(chunks).to.have.length.above(1);
    expect(keysOf(chunks)).to.equal('abc');
    const last = chunks.pop();
    expect(last).to.deep.include({ more: false, count: 3 });
    expect(last?.header?.revision).to.equal(4);
    for (const { header, more, count } of chunks)
      expect({ header, more, count }).to.deep.equal({ header: null, more: false, count: 0 });
  });

  it('has a limit, past revisions, and counts', async () => {
    const some = await send({ limit: 2, revision: 4 });
    expect(keysOf(some)).to.equal('ab');
    expect(some.at(-1)).to.deep.include({ more: true, count: 3 });
    expect(await send({ count_only: true, revision: 3 })).to.have.length(1);
    expect((await send({ count_only: true, revision: 3 }))[0]).to.deep.include({ kvs: [], count: 2 });
  });

  it('has the keys that one long response has, over gRPC and as JSON', async () => {
    const keys = keysOf(await send({}));
    const full = await new Promise<Chunk>((resolve, reject) =>
      client?.range({ key: Buffer.from('a'), range_end: Buffer.from('z') }, (error, response) =>
        error === null ? resolve(response) : reject(error),
      ),
    );
    expect(keysOf([full])).to.equal(keys);
    const body = JSON.stringify({ key: btoa('a'), range_end: btoa('z') });
    const response = await fetch(`http://${kvs?.endpoints[0]}/v3/kv/range`, { method: 'POST', body });
    expect(response.headers.get('transfer-encoding')).to.equal('chunked');
    const json = (await response.json()) as { readonly kvs: readonly { readonly key: string }[] };
    expect(json.kvs.map(({ key }) => atob(key)).join('')).to.equal(keys);
  });

  it('rejects sorting, filters and invalid ranges', async () => {
    const codeOf = (request: object): Promise<unknown> =>
      send(request).then(
        () => 'none',
        (error: unknown) => (error as ServiceError).code,
      );
    expect(await codeOf({ sort_order: 2 })).to.equal(status.UNIMPLEMENTED);
    expect(await codeOf({ min_mod_revision: 2 })).to.equal(status.UNIMPLEMENTED);
    expect(await codeOf({ key: Buffer.alloc(0) })).to.equal(status.INVALID_ARGUMENT);
    expect(await codeOf({ revision: 99 })).to.equal(status.OUT_OF_RANGE);
  });
});
