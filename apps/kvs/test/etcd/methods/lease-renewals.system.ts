import {
  type Client,
  type ClientDuplexStream,
  credentials,
  loadPackageDefinition,
  Metadata,
  type ServiceClientConstructor,
} from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import { MAX_KEPT_LEASES } from '@lolraft/kvs-client';
import { UnavailableError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { nativeId } from '../../../src/api/etcd/leases/lease-ids.js';
import { LeaseRenewals, MAX_QUEUED_RENEWALS } from '../../../src/api/etcd/leases/lease-renewals.js';
import type { proto } from '../../../src/api/etcd/wire.js';
import { leaderOf, serveKvs } from '../support/servers.js';

const PROTO = fileURLToPath(new URL('../../../../proto/etcdserverpb/rpc.proto', import.meta.url));

type Response = proto.LeaseKeepAliveResponse.$Properties;

interface LeaseClient extends Client {
  leaseKeepAlive(metadata: Metadata): ClientDuplexStream<object, Response>;
}

/** A stream whose leases live for as many seconds as their ids say. */
function open(failure?: Error) {
  const seen = { calls: [] as number[], responses: [] as Response[], capacity: Infinity, ends: [] as unknown[] };
  const stream = new LeaseRenewals(
    {
      send: (response) => seen.responses.push(response) < seen.capacity,
      end: () => seen.ends.push('ok'),
      fail: (error) => seen.ends.push(error),
    },
    {
      relayed: {
        colliding: () => Promise.resolve(new Set()),
        store: { renewLeases: () => new Promise(() => undefined) },
      },
      authorize: () => undefined,
      direct: {
        colliding: () => Promise.resolve(new Set()),
        store: {
          renewLeases: async (ids) => {
            seen.calls.push(ids.length);
            await nextTurn();
            if (failure !== undefined) throw failure;
            return ids.map((id) => id * 1_000);
          },
        },
      },
      header: () => ({}),
      retryWithoutLeader: (attempt) => attempt(),
    },
  );
  return { stream, seen };
}

describe("etcd's keep-alive stream", () => {
  it('responds to a burst in order, with few calls of the lessor', async () => {
    const { stream, seen } = open();
    const ids = Array.from({ length: 50_000 }, (_, i) => (i % 5_000) - 1);
    for (const ID of ids) stream.receive({ ID });
    stream.inputEnded();
    await until(() => seen.ends.length > 0, 'the stream ends');
    expect(seen.ends).to.deep.equal(['ok']);
    expect(seen.responses.map(({ ID, TTL }) => [ID, TTL]).join()).to.equal(ids.map((id) => [id, nativeId(id)]).join());
    expect(seen.calls).to.have.length(Math.ceil(ids.length / MAX_KEPT_LEASES));
  });

  it('neither responds nor renews while the client does not read', async () => {
    const { stream, seen } = open();
    seen.capacity = 10;
    for (let ID = 1; ID <= 2_000; ID++) stream.receive({ ID });
    stream.inputEnded();
    for (let turn = 0; turn < 20; turn++) await nextTurn();
    expect([seen.responses.length, seen.calls.length, seen.ends.length]).to.deep.equal([10, 1, 0]);
    seen.capacity = Infinity;
    stream.drained();
    await until(() => seen.ends.length > 0, 'the stream ends');
    expect(seen.responses).to.have.length(2_000);
  });

  it('fails once if its queue is full', async () => {
    const { stream, seen } = open();
    for (let i = 0; i < MAX_QUEUED_RENEWALS + 2; i++) stream.receive({ ID: 1 });
    await nextTurn();
    expect(seen.ends.map(String).join()).to.match(/^[^,]*too many requests$/);
    expect(seen.calls).to.deep.equal([]);
  });

  it('treats a renewal that was lost with the leader as safe to repeat', async () => {
    const { stream, seen } = open(new UnavailableError('the connection broke', 'unknown'));
    stream.receive({ ID: 1 });
    await until(() => seen.ends.length > 0, 'the stream ends');
    expect(seen.ends[0]).to.include({ code: 'UNAVAILABLE', outcome: 'not_applied' });
  });

  it('goes on when the leader is killed, and has the revision of the store', async () => {
    await using kvs = await serveKvs(3, [], {
      ready: async (endpoint) => {
        const response = await fetch(`http://${endpoint}/readyz`).catch(() => undefined);
        return { code: response?.ok === true ? 0 : 1, stdout: '', error: '' };
      },
    });
    const leader = await leaderOf(kvs);
    const follower = kvs.endpoints[(leader + 1) % 3] ?? '';
    const post = async (path: string, body: object): Promise<unknown> =>
      (await fetch(`http://${follower}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) })).json();
    await post('lease/grant', { ID: 7, TTL: 600 });
    await post('kv/put', { key: 'YQ==' });
    for (const ID of [0, -1])
      expect(await post('lease/timetolive', { ID })).to.nested.include({ TTL: '-1', 'header.revision': '2' });

    const { etcdserverpb } = loadPackageDefinition(loadSync(PROTO, { keepCase: true, longs: Number }));
    const { Lease } = etcdserverpb as unknown as { readonly Lease: ServiceClientConstructor };
    const client = new Lease(follower, credentials.createInsecure()) as unknown as LeaseClient;
    try {
      const metadata = new Metadata();
      metadata.set('hasleader', 'true');
      const stream = client.leaseKeepAlive(metadata);
      const ttls: unknown[] = [];
      stream.write({ ID: 7 });
      for await (const response of stream as AsyncIterable<Response>) {
        expect(response.header?.revision).to.equal(2);
        if (ttls.push(response.TTL) > 1) continue;
        await kvs.kill(`n${leader}`);
        stream.end({ ID: 7 });
      }
      expect(ttls).to.deep.equal([600, 600]);
    } finally {
      client.close();
    }
  });
});
