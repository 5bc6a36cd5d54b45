import { getKey } from '@lolraft/kvs-client';
import { encodeQuery, resultOf } from '@lolraft/kvs-client/internal';
import { groupId } from '@lolraft/raft-core';
import { makeDataFolder, until } from '@lolraft/tool-process-kit';
import { createToken, formatToken } from '@lolraft/transport-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { Fleet } from '../support/fleet.js';
import { ShardedStore } from '../support/sharded-store.js';

const KEYS = Array.from({ length: 36 }, (_, i) => `${i.toString(36)}/key`);

describe('keys as JSON over HTTP, of a store with shards', function () {
  this.timeout(300_000);

  const folder = makeDataFolder(undefined, 'shard-http');
  const [admin, writer, reader] = (['admin', 'write', 'read'] as const).map((role) =>
    createToken(role, role, Infinity),
  ) as [ReturnType<typeof createToken>, ReturnType<typeof createToken>, ReturnType<typeof createToken>];
  const urls: string[] = [];
  let store: ShardedStore;

  before(async () => {
    const [access, token] = ['access', 'token'].map((name) => path.join(folder.path, name)) as [string, string];
    const records = [admin, writer, reader].map(({ record }) => `${formatToken(record)}\n`);
    writeFileSync(access, records.join(''), { mode: 0o600 });
    writeFileSync(token, admin.token, { mode: 0o600 });
    const flags = ['--shards', '3', '--access-file', access, '--shard-token-file', token, '--http-api', 'true'];
    const ids = ['n1', 'n2'];
    const fleet = await new Fleet().add(...ids);
    await fleet.startAll(({ id, httpPort }) => [...fleet.commandOf(id), ...flags, '--http-listen', String(httpPort)]);
    urls.push(...fleet.nodes.map(({ httpPort }) => `http://127.0.0.1:${httpPort}`));
    store = new ShardedStore(fleet, ids, { credential: admin.token });
    await store.waitForShards(3);
  });
  after(async () => {
    await store[Symbol.asyncDispose]();
    folder.remove();
  });

  async function send(
    node: number,
    method: string,
    url: string,
    body?: string,
    token = writer.token,
  ): Promise<[status: number, json: any]> {
    const response = await fetch(`${urls[node]}${url}`, {
      method,
      headers: token === '' ? {} : { authorization: `Bearer ${token}` },
      ...(body === undefined ? undefined : { body }),
    });
    return [response.status, await response.json()];
  }

  const pathOf = (key: string): string => `/v1/keys/${encodeURIComponent(key)}`;

  it('puts, compares, gets and deletes keys of every shard, at every node', async () => {
    for (const [i, key] of ['1', 'k', 'z'].entries()) {
      const [one, other] = i % 2 === 0 ? [0, 1] : [1, 0];
      const [status, { revision }] = await send(one, 'PUT', `${pathOf(key)}?ifRevision=0`, `value of ${key}`);
      expect(status).to.equal(200);
      expect((await send(other, 'GET', pathOf(key)))[1]).to.include({
        value: `value of ${key}`,
        modRevision: revision,
      });
      const [refused, why] = await send(other, 'PUT', `${pathOf(key)}?ifRevision=0`, 'lost');
      expect([refused, why.code, why.details.current.modRevision]).to.deep.equal([409, 'NOT_AS_EXPECTED', revision]);
      expect((await send(one, 'DELETE', pathOf(key)))[1]).to.include({ deleted: 1 });
      expect((await send(other, 'GET', pathOf(key)))[0]).to.equal(404);
    }
  });

  it('shows a write that a node has acknowledged in its next local read, native or over HTTP', async () => {
    const { shards } = await store.admin.map();
    for (const [node, id] of ['n1', 'n2'].entries()) {
      const connection = await store.fleet.transport.connect(store.fleet.node(id).address);
      for (const [key, shard] of [
        ['1', shards[0]],
        ['z', shards.at(-1)],
      ] as const) {
        const level = { type: 'local', minIndex: 0 } as const;
        const query = {
          type: 'query',
          group: groupId(shard!.group),
          level,
          payload: encodeQuery(getKey(key)),
        } as const;
        for (let i = 0; i < 3; i++) {
          const [, first] = await send(node, 'PUT', pathOf(key), 'v');
          const { value } = (await connection.call(query, { credential: reader.token })) as { value: Uint8Array };
          expect(resultOf('range', value).result.kvs[0]?.modRevision, `native, at ${id}`).to.equal(first.revision);
          const [, second] = await send(node, 'PUT', pathOf(key), 'v');
          expect((await send(node, 'GET', `${pathOf(key)}?level=local`))[1].modRevision, id).to.equal(second.revision);
        }
        await send(node, 'DELETE', pathOf(key));
      }
      await connection.close();
    }
  });

  it('lists keys page by page over all shards, each shard at one revision', async () => {
    for (const key of KEYS) expect((await send(1, 'PUT', pathOf(key), 'old'))[0]).to.equal(200);
    let [, page] = await send(1, 'GET', '/v1/keys?limit=5');
    expect(page).to.include({ count: KEYS.length, revision: 0 });
    // This key is in the shard that the first page has begun to read.
    await send(0, 'PUT', pathOf('6/key'), 'new');
    const found = [...page.kvs];
    while (page.next !== undefined) {
      [, page] = await send(0, 'GET', `/v1/keys?next=${page.next}`);
      expect(page.count).to.equal(KEYS.length - found.length);
      expect(page.kvs).to.have.length(Math.min(5, page.count));
      found.push(...page.kvs);
    }
    expect(found.map(({ key }) => key)).to.deep.equal(KEYS);
    expect(new Set(found.map(({ value }) => value))).to.deep.equal(new Set(['old']));
    const [, some] = await send(0, 'GET', '/v1/keys?from=b&to=y&keysOnly');
    expect(some.kvs.map(({ key }: { key: string }) => key)).to.deep.equal(KEYS.slice(11, 34));
    expect(some.next).to.equal(undefined);
  });

  it('runs transactions within a shard, and names the shards of a cross-shard one', async () => {
    const txn = (...keys: string[]): string => JSON.stringify({ then: keys.map((key) => ({ op: 'get', key })) });
    expect((await send(1, 'POST', '/v1/txn', txn('z/1', 'z/2')))[1]).to.include({ succeeded: true });
    const [status, { code, details }] = await send(1, 'POST', '/v1/txn', txn('1', 'z'));
    expect([status, code]).to.deep.equal([400, 'CROSS_SHARD']);
    const { shards } = await store.admin.map();
    expect(details.shards.map(({ group }: { group: string }) => group)).to.include(shards.at(-1)?.group);
  });

  it('grants leases, renews them, attaches keys, and ends them', async () => {
    const [status, { lease }] = await send(1, 'POST', '/v1/leases?ttl=60s');
    expect(status).to.equal(201);
    expect((await send(0, 'PUT', `${pathOf('leased')}?lease=${lease}`, '1'))[0]).to.equal(200);
    expect(await send(0, 'PUT', `/v1/leases/${lease}`)).to.deep.equal([200, { lease, ttl: 60_000 }]);
    expect((await send(1, 'PUT', `${pathOf('z/leased')}?lease=${lease}`, '1'))[0]).to.equal(200);
    const described = { lease, ttl: 60_000, count: 2, keys: ['leased', 'z/leased'], more: false };
    expect((await send(0, 'GET', `/v1/leases/${lease}`))[1]).to.deep.include(described);
    const listed = { leases: [{ lease, ttl: 60_000, count: 2 }], more: false };
    expect((await send(1, 'GET', '/v1/leases'))[1]).to.deep.equal(listed);
    expect((await send(1, 'DELETE', `/v1/leases/${lease}`))[1]).to.have.all.keys('revision');
    await until(async () => (await send(1, 'GET', pathOf('leased')))[0] === 404, 'the key has gone with its lease');
    expect((await send(0, 'PUT', `/v1/leases/${lease}`))[0]).to.equal(404);
  });

  it('makes a change once in a session for its shard, at any node, also after the key has moved', async () => {
    const open = async (node: number): Promise<string> => {
      const [status, { session, ttl }] = await send(node, 'POST', '/v1/sessions?key=once');
      expect([status, ttl > 0]).to.deep.equal([201, true]);
      return session;
    };
    const put = (node: number, session: string, sequence: number, key = 'once'): ReturnType<typeof send> =>
      send(node, 'PUT', `${pathOf(key)}?session=${session}&sequence=${sequence}`, `value ${sequence}`);
    const version = async (): Promise<number> => (await send(0, 'GET', pathOf('once')))[1].version;

    const session = await open(0);
    const first = await put(0, session, 1);
    expect(first[0]).to.equal(200);
    expect(await put(1, session, 1)).to.deep.equal(first);
    expect((await send(1, 'PUT', `/v1/sessions/${session}`))[0]).to.equal(200);
    await store.admin.split('once');
    expect(await put(1, session, 1)).to.deep.equal(first);
    for (const [sequence, key] of [
      [2, 'once'],
      [3, '1'],
    ] as const) {
      const [status, { code, outcome }] = await put(1, session, sequence, key);
      expect([status, code, outcome], key).to.deep.equal([410, 'SESSION_EXPIRED', 'not_applied']);
    }
    expect(await version()).to.equal(1);

    const next = await open(1);
    const second = await put(0, next, 1);
    expect(second[1].revision).to.be.above(first[1].revision);
    expect(await put(1, next, 1)).to.deep.equal(second);
    expect(await version()).to.equal(2);
    expect((await send(0, 'DELETE', `/v1/sessions/${next}`))[0]).to.equal(200);
    expect((await put(1, next, 2))[1]).to.include({ code: 'SESSION_EXPIRED' });
    expect((await put(1, '7.shard-999999', 1))[1]).to.include({ code: 'SESSION_EXPIRED', outcome: 'unknown' });
    for (const wrong of ['7', 'x.main', '7.directory']) expect((await put(1, wrong, 1))[0], wrong).to.equal(400);
    expect((await send(1, 'PUT', `${pathOf('once')}?sequence=1`, 'v'))[0]).to.equal(400);
    expect((await send(1, 'PUT', `${pathOf('once')}?session=${session}`, 'v'))[0]).to.equal(400);
    expect(await version()).to.equal(2);
  });

  it('enforces the rights of the Raft port', async () => {
    expect((await send(1, 'GET', pathOf('z/key'), undefined, reader.token))[0]).to.equal(200);
    for (const node of [0, 1]) {
      expect((await send(node, 'PUT', pathOf('z/key'), 'no', reader.token))[0]).to.equal(403);
      expect((await send(node, 'GET', pathOf('z/key'), undefined, ''))[0]).to.equal(401);
    }
  });

  it('reports the features that shards do not support', async () => {
    for (const [method, url, body] of [
      ['POST', '/v1/sessions', undefined],
      ['GET', '/v1/keys?group=other', undefined],
    ] as const) {
      const [status, { code, outcome }] = await send(1, method, url, body);
      expect([status, code, outcome], url).to.deep.equal([501, 'NOT_ON_SHARDS', 'not_applied']);
    }
  });
});
