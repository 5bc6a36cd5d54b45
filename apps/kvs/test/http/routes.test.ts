import { decodeNamedLeases, encodeTtls } from '@lolraft/kvs-client/internal';
import { DEFAULT_GROUP, type GroupId, PermissionDeniedError, type ClientSessionInfo } from '@lolraft/raft-core';
import { type HttpRequest, HttpServer } from '@lolraft/node';
import { expect } from 'chai';
import { after, before, beforeEach, describe, it } from 'mocha';
import { NodeMemory } from '../../src/api/node-memory.js';
import { KvsApp } from '../../src/machine/app.js';
import { groupStores, type SessionGroup } from '../../src/api/http/group-store.js';
import { kvsRoutes } from '../../src/api/http/routes.js';
import type { Store } from '../../src/machine/state/store.js';

/** A group of one node that applies each write at once, and records its options. */
class OneNode implements SessionGroup {
  readonly written: object[] = [];
  readonly #app = new KvsApp();

  get store(): Store {
    return this.#app.store;
  }

  write(payload: Uint8Array, options: object = {}): Promise<any> {
    const { session, sequence } = options as { session?: number; sequence?: number };
    this.written.push({ session, sequence });
    const index = this.written.length;
    const [value] = this.#app.apply([{ index, term: 1, time: 0, payload }]);
    return Promise.resolve({ index, value });
  }

  read(payload: Uint8Array): Promise<any> {
    return Promise.resolve({ index: this.written.length, value: this.#app.query(payload) });
  }

  session(): Promise<ClientSessionInfo> {
    return Promise.resolve({ session: 7, index: 7, ttl: 60_000, window: 1 });
  }
}

describe('the routes of keys over HTTP', () => {
  const groups = new Map<GroupId, SessionGroup>();
  let server: HttpServer;
  let node: OneNode;

  const authorize = (role: string, { headers }: HttpRequest): void => {
    if (role !== 'read' && headers.authorization === 'reader') throw new PermissionDeniedError('not for you');
  };

  /** Renews existing leases, but knows no remaining times. */
  const lessor = async (_method: string, request: Uint8Array): Promise<Uint8Array> =>
    encodeTtls(decodeNamedLeases(request).leases.map((id) => node.store.leases.get(id)?.ttl ?? 0));

  before(async () => {
    server = await HttpServer.start({
      listen: '0',
      routes: kvsRoutes({
        open: groupStores(groups, lessor),
        maxValueBytes: 1_000,
        authorize,
        memory: NodeMemory.forValues(1_000),
        warn: (text) => expect.fail(text),
      }),
    });
  });
  beforeEach(() => {
    node = new OneNode();
    groups.set(DEFAULT_GROUP, node);
  });
  after(() => server.close());

  async function send(method: string, path: string, body?: string, authorization = 'writer'): Promise<[number, any]> {
    const response = await fetch(`${server.url}${path}`, {
      method,
      headers: { authorization },
      ...(body === undefined ? undefined : { body }),
    });
    return [response.status, await response.json()];
  }

  it('let a reader do transactions that read, and no others', async () => {
    const read = { then: [{ op: 'get', key: 'a' }] };
    const write = { if: [{ key: 'a', exists: true }], then: [{ op: 'txn', else: [{ op: 'delete', key: 'a' }] }] };
    expect((await send('POST', '/v1/txn', JSON.stringify(read), 'reader'))[0]).to.equal(200);
    expect(node.written).to.deep.equal([]);
    for (const change of [write, { ...read, guard: { name: 'lock', token: 1 } }]) {
      const [status, { code }] = await send('POST', '/v1/txn', JSON.stringify(change), 'reader');
      expect([status, code]).to.deep.equal([403, 'PERMISSION_DENIED']);
    }
    expect(node.written).to.deep.equal([]);
    expect((await send('POST', '/v1/txn', JSON.stringify(write)))[0]).to.equal(200);
    expect(node.written).to.have.lengthOf(1);
  });

  it('change a key only at the expected revision, and only once in a session', async () => {
    expect(await send('PUT', '/v1/keys/a?ifRevision=0', '1')).to.deep.equal([200, { revision: 2 }]);
    expect((await send('PUT', '/v1/keys/a?ifRevision=0', '2'))[0]).to.equal(409);
    expect((await send('DELETE', '/v1/keys/a?ifRevision=1'))[0]).to.equal(409);
    expect((await send('GET', '/v1/keys/a'))[1]).to.include({ value: '1', modRevision: 2 });
    expect((await send('POST', '/v1/sessions'))[1]).to.deep.equal({ session: 7, ttl: 60_000 });
    expect((await send('DELETE', '/v1/keys/a?ifRevision=2&session=7&sequence=1'))[0]).to.equal(200);
    expect(node.written.at(-1)).to.deep.equal({ session: 7, sequence: 1 });
  });

  it('grant leases, renew them, attach keys, and delete those with the lease', async () => {
    const [status, granted] = await send('POST', '/v1/leases?ttl=30s');
    expect([status, granted.ttl]).to.deep.equal([201, 30_000]);
    const path = `/v1/leases/${granted.lease}`;
    await send('PUT', `/v1/keys/a?lease=${granted.lease}`, '1');
    await send('PUT', '/v1/keys/a?keepLease=true', '2');
    expect((await send('GET', '/v1/keys/a'))[1]).to.include({ value: '2', lease: granted.lease });
    expect(await send('PUT', path)).to.deep.equal([200, granted]);
    expect((await send('GET', '/v1/leases'))[1].leases).to.deep.equal([{ ...granted, count: 1 }]);
    const attach = { then: [{ op: 'put', key: 'b', value: '1', lease: granted.lease }] };
    expect((await send('POST', '/v1/txn', JSON.stringify(attach)))[0]).to.equal(200);
    expect((await send('DELETE', path))[1]).to.include({ deleted: 2 });
    for (const [method, at] of [
      ['PUT', path],
      ['DELETE', path],
      ['PUT', `/v1/keys/a?lease=${granted.lease}`],
    ] as const)
      expect((await send(method, at))[0], `${method} ${at}`).to.equal(404);
    expect((await send('POST', '/v1/leases?ttl=30s&id=7'))[1].lease).to.equal(7);
    expect((await send('POST', '/v1/leases?ttl=30s&id=7'))[0]).to.equal(409);
    for (const wrong of ['', '?ttl=soon', '?ttl=5'])
      expect((await send('POST', `/v1/leases${wrong}`))[0], wrong).to.equal(400);
  });

  it('return all pages of a range at the revision of the first', async () => {
    for (const key of 'abcde') await send('PUT', `/v1/keys/${key}`, 'old');
    const [, first] = await send('GET', '/v1/keys?limit=2');
    for (const key of 'cf') await send('PUT', `/v1/keys/${key}`, 'new');
    const found = [...first.kvs];
    for (let { next } = first; next !== undefined; ) {
      const [, page] = await send('GET', `/v1/keys?next=${next}`);
      found.push(...page.kvs);
      ({ next } = page);
    }
    expect(found.map(({ key, value }) => `${key} ${value}`)).to.deep.equal(
      ['a', 'b', 'c', 'd', 'e'].map((k) => `${k} old`),
    );
  });

  it('reject oversized and invalid requests, and write nothing', async () => {
    const wrong: readonly (readonly [method: string, path: string, body: string | undefined, status: number])[] = [
      ['PUT', '/v1/keys/a', 'x'.repeat(1_001), 413],
      ['PUT', '/v1/keys/a?ifRevision=x', '1', 400],
      ['PUT', '/v1/keys/a?guard=lock', '1', 400],
      ['PUT', '/v1/keys/a?ifrevision=1', '1', 400],
      ['GET', '/v1/keys/a?level=new', undefined, 400],
      ['GET', '/v1/keys?to=b', undefined, 400],
      ['GET', '/v1/keys?next=*', undefined, 400],
      ['GET', '/v1/keys?group=other', undefined, 404],
      ['GET', '/v1/keys/a?revision=9', undefined, 404],
      ['POST', '/v1/txn', undefined, 400],
      ['POST', '/v1/txn', '[]', 400],
      ['PUT', '/v1/sessions/x', undefined, 400],
    ];
    for (const [method, path, body, status] of wrong) {
      const response = await fetch(`${server.url}${path}`, { method, ...(body === undefined ? undefined : { body }) });
      expect(response.status, `${method} ${path}`).to.equal(status);
    }
    expect(node.written).to.deep.equal([]);
  });
});
