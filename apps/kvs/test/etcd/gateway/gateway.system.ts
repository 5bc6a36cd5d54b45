import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { etcdctl, minorVersionOf, skipWithout, serveEtcd, serveKvs, type Served } from '../support/servers.js';

const of = (text: string): string => Buffer.from(text).toString('base64');

/** Both servers get these in this order. */
const REQUESTS: readonly (readonly [string, object])[] = [
  ['kv/put', { key: of('a'), value: of('1') }],
  ['kv/put', { key: of('a'), value: of('2'), prev_kv: true }],
  ['kv/put', { key: of('b'), value: of('3') }],
  ['kv/range', { key: of('a') }],
  ['kv/range', { key: of('\0'), range_end: of('\0'), limit: '1' }],
  ['kv/range', { key: of('a'), range_end: of('z'), sort_order: 'DESCEND', sort_target: 'MOD', keys_only: true }],
  ['kv/range', { key: of('nothing') }],
  ['kv/range', { key: of('a'), revision: '99' }],
  ['kv/range', { key: '' }],
  [
    'kv/txn',
    {
      compare: [{ key: of('a'), target: 'VALUE', result: 'EQUAL', value: of('2') }],
      success: [{ request_put: { key: of('c'), value: of('4') } }, { request_range: { key: of('c') } }],
      failure: [{ request_delete_range: { key: of('a') } }],
    },
  ],
  ['kv/deleterange', { key: of('a'), range_end: of('c'), prev_kv: true }],
  // Older clients use paths under `kv` for leases.
  ['lease/grant', { ID: '7', TTL: '60' }],
  ['kv/put', { key: of('leased'), value: of('5'), lease: '7' }],
  ...['lease/leases', 'kv/lease/leases'].map((path) => [path, {}] as const),
  ['kv/lease/timetolive', { ID: '8', keys: true }],
  ['kv/lease/revoke', { ID: '7' }],
  ['lease/timetolive', { ID: '7', keys: true }],
  ['kv/compaction', { revision: '3' }],
  ['kv/compaction', { revision: '3' }],
];

interface Counted {
  readonly header: { readonly revision: string };
  readonly count?: string;
  readonly deleted?: string;
}

describe("etcd's API as JSON over HTTP", () => {
  let kvs: Served | undefined;
  let etcd: Served | undefined;
  const send = (served: Served | undefined, path: string, body: object, signal?: AbortSignal): Promise<Response> =>
    fetch(`http://${served?.endpoints[0] ?? ''}${path}`, {
      ...{ method: 'POST', body: JSON.stringify(body) },
      ...(signal === undefined ? undefined : { signal }),
    });

  before(async function () {
    skipWithout(this, 'etcdctl', 'etcd');
    [kvs, etcd] = await Promise.all([serveKvs(1), serveEtcd()]);
  });
  after(async () => {
    await Promise.all([kvs?.[Symbol.asyncDispose](), etcd?.[Symbol.asyncDispose]()]);
  });

  /** Ids and terms are each server's own. */
  const comparable = (json: unknown): unknown =>
    JSON.parse(
      JSON.stringify(json, (name, value: unknown) => (/^(cluster_id|member_id|raft_term)$/.test(name) ? '?' : value)),
    );

  it('responds as etcd does', async () => {
    const repeatsMessage = minorVersionOf('etcd') < 6;
    for (const [path, body] of REQUESTS) {
      const responses = await Promise.all([kvs, etcd].map((served) => send(served, `/v3/${path}`, body)));
      const [ours, theirs] = await Promise.all(
        responses.map(async (response) => ({
          status: response.status,
          json: comparable(await response.json()) as Record<string, unknown>,
        })),
      );
      // kvs keeps the field `error` for older clients.
      if (theirs !== undefined && theirs.status !== 200 && !repeatsMessage) {
        expect(theirs.json).to.have.all.keys('code', 'message');
        theirs.json['error'] = theirs.json['message'];
      }
      expect(ours, `${path} ${JSON.stringify(body)}`).to.deep.equal(theirs);
    }
  });

  it('streams watch events', async () => {
    const [ours, theirs] = await Promise.all(
      [kvs, etcd].map(async (served) => {
        const left = new AbortController();
        const range = { key: of('w/'), range_end: of('w0') };
        await send(served, '/v3/kv/put', { key: of('w/1'), value: of('x') });
        const now = (await (await send(served, '/v3/kv/range', { key: of('w/1') })).json()) as {
          header: { revision: string };
        };
        const create_request = { ...range, start_revision: now.header.revision };
        const response = await send(served, '/v3/watch', { create_request }, left.signal);
        await send(served, '/v3/kv/deleterange', { key: of('w/1') });
        let seen = '';
        const reader = response.body?.getReader();
        while (!seen.includes('DELETE')) seen += Buffer.from((await reader?.read())?.value ?? []).toString();
        left.abort();
        const lines = seen.trimEnd().split('\n');
        // How events are grouped depends on timing.
        const results = lines.map((line) => (JSON.parse(line) as { result: { events?: object[] } }).result);
        return [results[0], results.flatMap(({ events }) => events ?? [])];
      }),
    );
    expect(comparable(ours)).to.deep.equal(comparable(theirs));
  });

  it('takes the requests of a stream on any number of lines', async () => {
    const body = `${JSON.stringify({ ID: '77' }, null, 2)}{"ID":"78"}\n`;
    const response = await fetch(`http://${kvs?.endpoints[0] ?? ''}/v3/lease/keepalive`, { method: 'POST', body });
    expect((await response.text()).match(/"ID":"\d+"/g)).to.deep.equal(['"ID":"77"', '"ID":"78"']);
  });

  it('names the limit that a transaction is beyond, and refuses huge ones unparsed', async () => {
    let txn: object = {};
    for (let depth = 0; depth < 9; depth++) txn = { success: [{ request_txn: txn }] };
    expect(await (await send(kvs, '/v3/kv/txn', txn)).text()).to.match(/too many operations in txn request: .*8/);
    const compare = Array.from({ length: 30_000 }, () => ({}));
    expect(await (await send(kvs, '/v3/kv/txn', { compare })).text()).to.include('more than 50000 fields');
  });

  it("has etcd's probes, each also by itself", async () => {
    const get = async (path: string): Promise<string> => {
      const response = await fetch(`http://${kvs?.endpoints[0] ?? ''}${path}`);
      return `${response.status} ${await response.text()}`;
    };
    for (const path of ['/livez', '/livez/serializable_read', '/readyz', '/readyz/linearizable_read'])
      expect(await get(path), path).to.equal('200 ok\n');
    expect(await get('/readyz?verbose&exclude=data_corruption&exclude=serializable_read')).to.equal(
      '200 [+]linearizable_read ok\nok\n',
    );
  });

  it("rejects a downgrade with etcd's errors", async () => {
    const refusals = {
      'invalid downgrade target version': [{ version: '3.4' }, { action: 'ENABLE', version: '3.4.0' }],
      'wrong downgrade target version format': [{}, { action: 'ENABLE', version: 'x' }],
      'no inflight downgrade job': [{ action: 'CANCEL' }],
      'unknown method': [{ action: 7 }],
    };
    for (const [text, requests] of Object.entries(refusals))
      for (const request of requests) {
        const response = await send(kvs, '/v3/maintenance/downgrade', request);
        expect(await response.json(), JSON.stringify(request)).to.include({ message: `etcdserver: ${text}` });
      }
  });

  it('gives the same hash at the paths of all versions, and another one after a change', async () => {
    const hash = async (name: string): Promise<unknown> =>
      ((await (await send(kvs, `/v3/maintenance/${name}`, {})).json()) as { hash: unknown }).hash;
    const before = await hash('hash');
    expect(before)
      .to.be.a('number')
      .and.equal(await hash('hashkv'));
    await send(kvs, '/v3/kv/put', { key: of('hashed'), value: of('once') });
    expect(await hash('hash')).to.not.equal(before);
  });

  it('deletes more keys at once than the transaction limit', async () => {
    const [transactions, size] = [320, 128];
    for (let i = 0; i < transactions; i++) {
      const success = Array.from({ length: size }, (_, at) => ({ request_put: { key: of(`many/${i}/${at}`) } }));
      expect((await send(kvs, '/v3/kv/txn', { success })).status).to.equal(200);
    }
    const range = { key: of('many/'), range_end: of('many0') };
    const before = (await (await send(kvs, '/v3/kv/range', { ...range, count_only: true })).json()) as Counted;
    expect(before.count).to.equal(String(transactions * size));
    const refused = await send(kvs, '/v3/kv/txn', { success: [{ request_delete_range: range }] });
    expect(await refused.text()).to.include('request is too large: it would change more than 32768 keys');
    const deleted = (await (await send(kvs, '/v3/kv/deleterange', range)).json()) as Counted;
    expect(deleted.deleted).to.equal(before.count);
    expect(Number(deleted.header.revision)).to.equal(Number(before.header.revision) + 1);
  });

  it('ends a stream with an error that clients of old and new etcd can read', async () => {
    await using ours = await serveKvs(1);
    await using theirs = await serveEtcd();
    for (const { endpoints } of [ours, theirs])
      for (const command of ['user add root --no-password', 'auth enable'])
        expect((await etcdctl(endpoints, command.split(' '))).code, command).to.equal(0);
    const responseOf = async (served: Served, path: string): Promise<unknown> =>
      (await send(served, `/v3/${path}`, {})).json();
    const error = { code: 3, message: 'etcdserver: user name is empty' };
    expect(await responseOf(ours, 'lease/keepalive')).to.deep.equal({
      error: { ...error, grpc_code: 3, http_code: 400, http_status: 'Bad Request' },
    });
    expect(await responseOf(ours, 'maintenance/snapshot')).to.deep.equal({ ...error, error: error.message });

    // A snapshot is the only stream that every version of etcd refuses with an error.
    const refusal = await responseOf(theirs, 'maintenance/snapshot');
    if (minorVersionOf('etcd') >= 6) expect(refusal).to.deep.equal({ error });
    else expect(refusal).to.have.property('error').with.all.keys('grpc_code', 'http_code', 'http_status', 'message');
  });
});
