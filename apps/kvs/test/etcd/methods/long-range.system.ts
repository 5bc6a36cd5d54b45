import { complete, WorkBudget } from '@lolraft/app/parts';
import { decodeCommand, decodeQuery, encodeResponse } from '@lolraft/kvs-client/internal';
import { decodeMessage, encodeMessage } from '@lolraft/proto-kit';
import { GrpcStatus } from '../../../src/api/grpc/status.js';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { rejects } from 'node:assert/strict';
import { Writable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { writeChunks } from '../../../src/api/write-chunks.js';
import { toJson } from '../../../src/api/etcd/gateway/json.js';
import * as kv from '../../../src/api/etcd/methods/kv.js';
import { jsonChunks, pagedMessage } from '../../../src/api/etcd/paging/paged-encoding.js';
import { viewOf } from '../../../src/api/etcd/paging/pages.js';
import { type View, type ViewLimits, Views } from '../../../src/api/views.js';
import { proto } from '../../../src/api/etcd/wire.js';
import { type KvsGroup, LocalStore } from '../../../src/service/local-store.js';
import type { KeyRecord } from '../../../src/machine/history/records.js';
import { runQuery, execute } from '../../../src/machine/state/machine.js';
import { Store } from '../../../src/machine/state/store.js';

type Range = proto.RangeRequest.$Properties;

const B = (text: string): Buffer => Buffer.from(text);
const ALL = { key: B('k'), range_end: B('l') };
const CALL = { gone: new AbortController().signal };
const KEYS = 700;
const keyOf = (n: number): Buffer => B(`k${1000 + n}`);

/** A node with one store, whose keys take more than a page. */
class Node implements kv.ReadDeps {
  readonly state = Store.empty();
  readonly store: LocalStore;
  readonly views: Views;
  readonly levels: unknown[] = [];
  /** Runs after each read or write, before the node goes on with the request. */
  meanwhile = (): void => undefined;

  constructor(limits: Partial<ViewLimits> = {}) {
    const done = (value: Uint8Array): Promise<{ value: Uint8Array }> => {
      this.meanwhile();
      return Promise.resolve({ value });
    };
    const group = {
      read: (query: Uint8Array, { level }: { level: unknown }) => {
        this.levels.push(level);
        return done(encodeResponse(runQuery(this.state, decodeQuery(query))));
      },
      write: (command: Uint8Array) => done(encodeResponse(execute(this.state, decodeCommand(command)))),
    };
    this.store = new LocalStore('g', group as unknown as KvsGroup, () => Promise.reject(new Error('no leases')));
    // With one view, a view that is not closed fails the next request.
    this.views = new Views(() => this.state, { views: 1, keys: 10_000, timeout: 1, ...limits });
    for (let i = 0; i < 1.5 * KEYS; i++) this.put((i * 37) % KEYS, i % 251);
  }

  put(n: number, byte: number): void {
    this.state.put(keyOf(n), Buffer.alloc(2_000, byte));
    this.state.commit();
  }

  async range(request: Range): Promise<proto.RangeResponse> {
    const { body } = await kv.range(this, new proto.RangeRequest({ ...ALL, ...request }), CALL);
    return decodeMessage('range', proto.RangeResponse, await encoded('RangeResponse', body));
  }

  async txn(input: proto.TxnRequest.$Properties): Promise<proto.TxnResponse> {
    const request = decodeMessage('txn', proto.TxnRequest, encodeMessage(proto.TxnRequest, input));
    const { body } = await kv.txn(this, request, CALL);
    return decodeMessage('txn', proto.TxnResponse, await encoded('TxnResponse', body));
  }
}

async function encoded(type: 'RangeResponse' | 'TxnResponse', body: object): Promise<Uint8Array> {
  const view = viewOf(body);
  if (view === undefined) return encodeMessage<object>(proto[type], body);
  const message = await pagedMessage(type, body, view);
  const chunks: Uint8Array[] = [];
  for await (const chunk of message.chunks()) chunks.push(chunk);
  message.close();
  expect(Buffer.concat(chunks)).to.have.length(message.length);
  return Buffer.concat(chunks);
}

/** The plain way to evaluate a range: filter all keys, sort them, and cut. */
function expected(records: readonly KeyRecord[], request: Range): object {
  const { sort_target: target = 0, limit, min_mod_revision: min, max_create_revision: max } = request;
  const rank = (each: KeyRecord, i: number): number =>
    [i, each.version, each.createRevision, each.modRevision, each.value[0]][target ?? 0] ?? 0;
  const sorted = records
    .filter((each) => each.modRevision >= (min ?? 0) && each.createRevision <= (max ?? Infinity))
    .map((each, i) => ({ each, rank: rank(each, i) }))
    .sort((a, b) => (request.sort_order === proto.RangeRequest.SortOrder.DESCEND ? b.rank - a.rank : a.rank - b.rank));
  const kvs = sorted
    .slice(0, limit ?? Infinity)
    .map(({ each }) => `${each.key}@${each.modRevision}=${request.keys_only === true ? undefined : each.value[0]}`);
  return { kvs, more: kvs.length < sorted.length, count: records.length };
}

function summary(response: proto.RangeResponse.$Properties | null | undefined): object {
  const kvs = response?.kvs?.map(
    ({ key, mod_revision, value }) => `${Buffer.from(key ?? []).toString()}@${mod_revision}=${value?.[0]}`,
  );
  return { kvs, more: response?.more, count: response?.count };
}

function* requests(): Generator<Range> {
  const filters = [{}, { min_mod_revision: 1_000 }, { max_create_revision: 600, keys_only: true }];
  for (const sort_target of [0, 1, 2, 3, 4])
    for (const sort_order of [1, 2])
      for (const limit of [{}, { limit: 1 }, { limit: 590 }])
        for (const filter of filters) yield { sort_target, sort_order, ...limit, ...filter };
}

const failureOf = (work: Promise<unknown>): Promise<string> => work.then(() => 'none', String);

describe('a long range of etcd', () => {
  it('supports every order, filter and limit, at the current and at earlier revisions', async () => {
    const node = new Node();
    const historical = { revision: node.state.revision, records: [...node.state.records()] };
    execute(node.state, { type: 'deleteRange', key: keyOf(100), rangeEnd: keyOf(260), prevKv: false });
    for (let n = 600; n < 900; n++) node.put(n, n % 7);
    for (const { revision, records } of [historical, { revision: 0, records: [...node.state.records()] }])
      for (const request of requests())
        expect(summary(await node.range({ ...request, revision })), JSON.stringify(request)).to.deep.equal(
          expected(records, request),
        );
  });

  it('takes negative filters', async () => {
    const node = new Node();
    const records = [...node.state.records()];
    for (const request of [{ max_create_revision: -1 }, { min_mod_revision: -900, max_create_revision: 600 }])
      expect(summary(await node.range(request))).to.deep.equal(expected(records, request));
  });

  it('has the revision of its first read', async () => {
    const node = new Node();
    const records = [...node.state.records()];
    node.meanwhile = () => node.put(1, 9);
    expect(summary(await node.range({}))).to.deep.equal(expected(records, {}));
  });

  it('does not see a transaction that is being applied', async () => {
    const node = new Node();
    const records = [...node.state.records()];
    node.meanwhile = () => void node.state.delete(keyOf(2));
    const response = node.range({});
    for (let turn = 0; turn < 5; turn++) await setImmediate();
    complete(node.state.undo(new WorkBudget()));
    expect(summary(await response)).to.deep.equal(expected(records, {}));
  });

  it('reads again if the revision of its first read is compacted', async () => {
    const node = new Node();
    node.meanwhile = () => {
      node.meanwhile = () => undefined;
      node.put(1, 9);
      execute(node.state, { type: 'compact', revision: node.state.revision });
    };
    expect(summary(await node.range({}))).to.deep.equal(expected([...node.state.records()], {}));
  });

  it('holds no more keys than its limit, and fails above the budget of the node', async () => {
    const node = new Node({ keys: 20 });
    expect(await failureOf(node.range({ sort_target: 3 }))).to.contain('too many requests');
    expect((await node.range({ sort_target: 3, limit: 10 })).kvs).to.have.length(10);
    expect((await node.range({ sort_order: 2 })).kvs).to.have.length(KEYS);
  });

  it('waits for a view, which is free again when its caller has gone', async () => {
    const { views } = new Node({ timeout: 60_000 });
    const caller = new AbortController();
    const first = await views.pin({ gone: caller.signal });
    const second = views.pin(CALL);
    expect(await Promise.race([second, setImmediate().then(() => setImmediate('waits'))])).to.equal('waits');
    caller.abort();
    (await second).close();
    expect(await failureOf(first.pause())).to.contain('timed out');
  });

  it('leaves views to other connections, however many one asks for', async () => {
    const { views } = new Node({ views: 8, timeout: 60_000 });
    const [slow, other] = [
      { ...CALL, connection: {} },
      { ...CALL, connection: {} },
    ];
    const pinned: View[] = [];
    const all = Array.from({ length: 8 }, async () => pinned.push(await views.pin(slow)));
    (await views.pin(other)).close();
    expect(pinned).to.have.length(2);
    for (const [i, next] of all.entries()) {
      await next;
      pinned[i]?.close();
    }
  });

  it('leaves keys for sorting to other connections, however many one holds', async () => {
    const { views } = new Node({ views: 64, keys: 100 });
    const [greedy, other] = [{}, {}];
    const pin = (connection: object): Promise<View> => views.pin({ ...CALL, connection });
    const [first, second, third] = await Promise.all([pin(greedy), pin(greedy), pin(other)]);
    first.hold(50);
    expect(() => second.hold(1)).to.throw('sort keys');
    third.hold(25);
    expect(() => third.hold(1)).to.throw('sort keys');
    for (const view of [first, third]) view.close();
    second.hold(50);
    second.close();
  });

  it('is written as JSON no faster than it is read', async () => {
    const node = new Node();
    const request = { success: [{ request_txn: { success: [{ request_range: ALL }] } }, { request_range: ALL }] };
    const full = await node.txn(request);
    const sent = decodeMessage('txn', proto.TxnRequest, encodeMessage(proto.TxnRequest, request));
    const { body } = await kv.txn(node, sent, CALL);
    let text = '';
    let most = 0;
    const to = new Writable({
      write(chunk: Buffer, _, done) {
        text += chunk.toString();
        most = Math.max(most, this.writableLength);
        void setImmediate().then(() => done());
      },
    });
    const finished = new Promise((resolve) => to.once('close', resolve));
    await writeChunks(jsonChunks('TxnResponse', body), viewOf(body) ?? expect.fail(), to, (error) =>
      expect.fail(String(error)),
    );
    await finished;
    expect(text === JSON.stringify(toJson('TxnResponse', full))).to.equal(true);
    expect(most).to.be.below(256 * 1024);
  });
});

describe('a transaction of etcd', () => {
  it('completes each range with the writes that came before it', async () => {
    for (const request of [{}, { sort_order: 2 }, { sort_target: 3, sort_order: 2, limit: 3 }] satisfies Range[]) {
      const node = new Node();
      const read = { request_range: { ...ALL, ...request } };
      const model = node.state.clone();
      const states = [[...model.records()]];
      for (let n = 10; n < 20; n++) model.delete(keyOf(n));
      model.put(keyOf(650), B('x'));
      states.push([...model.records()]);
      model.put(keyOf(5), B('y'));
      model.put(keyOf(800), B('z'));
      states.push([...model.records()]);
      node.meanwhile = () => node.put(651, 1);
      const put = (n: number, value: string): object => ({ request_put: { key: keyOf(n), value: B(value) } });
      const deletion = { request_delete_range: { key: keyOf(10), range_end: keyOf(20) } };
      const inner = { request_txn: { success: [deletion, put(650, 'x')] } };
      const { responses } = await node.txn({ success: [read, inner, read, put(800, 'z'), put(5, 'y'), read] });
      const ranges = responses.flatMap(({ response_range }) => response_range ?? []);
      expect(ranges.map(summary)).to.deep.equal(states.map((records) => expected(records, request)));
      expect(ranges.map(({ header }) => (header?.revision ?? 0) - model.revision)).to.deep.equal([0, 1, 1]);
    }
  });

  it('says that it was applied if the history for its range is gone', async () => {
    const node = new Node();
    node.meanwhile = () => void execute(node.state, { type: 'compact', revision: node.state.revision });
    const failure = await failureOf(node.txn({ success: [{ request_range: ALL }, { request_put: { key: B('a') } }] }));
    expect(failure).to.match(/was applied at revision \d+.*compacted/);
    expect((await node.range({})).kvs).to.have.length(KEYS);
  });

  it('says that it was applied if a later page fails, with a code that clients do not retry', async () => {
    const input = { success: [{ request_range: ALL }, { request_put: { key: B('a') } }] };
    const request = decodeMessage('txn', proto.TxnRequest, encodeMessage(proto.TxnRequest, input));
    const { body } = await kv.txn(new Node(), request, CALL);
    viewOf(body)!.close();
    const encoding = pagedMessage('TxnResponse', body, { pause: () => Promise.resolve(), close: () => undefined });
    await rejects(encoding, { code: GrpcStatus.DATA_LOSS, message: /was applied at revision/ });
  });

  it('compares with negative numbers', async () => {
    const node = new Node();
    for (const key of [keyOf(1), B('missing')])
      for (const operand of [{ version: -1 }, { target: 2, mod_revision: -5 }, { target: 4, lease: -1 }]) {
        const outcomes: boolean[] = [];
        // The comparison operators are equal, greater, less and not equal.
        for (const result of [0, 1, 2, 3])
          outcomes.push((await node.txn({ compare: [{ key, result, ...operand }] })).succeeded);
        expect(outcomes).to.deep.equal([false, true, false, true]);
      }
  });

  it('fails for a negative lease only in the branch that is taken', async () => {
    const node = new Node();
    const put = { request_put: { key: B('a'), lease: -1 } };
    expect((await node.txn({ failure: [put] })).succeeded).to.equal(true);
    expect(await failureOf(node.txn({ success: [put] }))).to.contain('lease');
    execute(node.state, { type: 'leaseGrant', id: Number.MAX_SAFE_INTEGER, ttl: 1_000 });
    expect(await failureOf(node.txn({ success: [put] }))).not.to.equal('none');
    expect(node.state.get('a')).to.equal(undefined);
  });

  it('is read locally only if all its ranges are serializable', async () => {
    const node = new Node();
    const read = (serializable: boolean): object => ({ request_range: { key: B('a'), serializable } });
    await node.txn({ success: [read(true)], failure: [read(true)] });
    await node.txn({ success: [read(true)], failure: [read(false)] });
    await node.txn({});
    expect(node.levels).to.deep.equal(['local', 'linearizable', 'linearizable']);
  });
});
