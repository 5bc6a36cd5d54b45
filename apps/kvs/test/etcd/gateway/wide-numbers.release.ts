import {
  type Client,
  type ClientDuplexStream,
  credentials,
  makeGenericClientConstructor,
  type ServiceDefinition,
  type ServiceError,
  status,
} from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';
import { makeDataFolder, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { leaseIdOf } from '../../../src/machine/leases/lease-aliases.js';
import type { Message } from '../support/random-requests.js';
import { etcdctl, leaderOf, type Served, serveEtcd, serveKvs, skipWithout } from '../support/servers.js';
import { restoreSnapshot, snapshotTool } from '../support/snapshot-tool.js';

type Request = readonly [method: string, message: Message];

const PROTO = fileURLToPath(new URL('../../../../proto/', import.meta.url));
const FILES = ['etcdserverpb/rpc.proto', 'v3lockpb/v3lock.proto', 'v3electionpb/v3election.proto'];
const PACKAGES: Message = { Lock: 'v3lockpb', Election: 'v3electionpb' };
const DEFINITIONS = loadSync(FILES, { includeDirs: [PROTO], keepCase: true, longs: String, defaults: true });

const [MAX, MIN, MAX_UNSIGNED] = ['9223372036854775807', '-9223372036854775808', '18446744073709551615'];
const GO_ID = String(0x694d8f2a1b3c4d05n);
const IDS = [GO_ID, '9007199254740991', '-1', MIN];
const bytes = (text: string): Buffer => Buffer.from(text);
const key = bytes('k');
const ALL = { key: Buffer.of(0), range_end: Buffer.of(0) };

/** A gRPC client that has 64-bit numbers as strings. */
class Server implements Disposable {
  readonly endpoint: string;
  readonly #clients = new Map<string, Client & Message>();
  readonly #streams: ClientDuplexStream<Message, Message>[] = [];

  constructor(endpoint: string) {
    this.endpoint = endpoint;
  }

  #method(name: string): (...args: unknown[]) => any {
    const [service = '', method = ''] = name.split('.');
    const definition = DEFINITIONS[`${PACKAGES[service] ?? 'etcdserverpb'}.${service}`] as ServiceDefinition;
    const Service = makeGenericClientConstructor(definition, service);
    const options = { 'grpc.enable_http_proxy': 0, 'grpc.max_receive_message_length': -1 };
    const client: Client & Message =
      this.#clients.get(service) ?? new Service(this.endpoint, credentials.createInsecure(), options);
    this.#clients.set(service, client);
    return client[method].bind(client);
  }

  call(name: string, request: Message): Promise<Message> {
    return new Promise((resolve) => {
      this.#method(name)(request, (error: ServiceError | null, response: Message) =>
        resolve(error === null ? plain(response) : { error: [error.code, error.details] }),
      );
    });
  }

  /** Sends the requests on a new stream. @returns its responses, which grow. */
  stream(name: string, requests: readonly Message[]): Message[] {
    const stream: ClientDuplexStream<Message, Message> = this.#method(name)();
    const responses: Message[] = [];
    this.#streams.push(stream);
    stream.on('data', (response: Message) => responses.push(plain(response)));
    stream.on('error', ({ details }: ServiceError) => responses.push({ error: details }));
    for (const request of requests) stream.write(request);
    return responses;
  }

  async post(route: string, body: string): Promise<Message> {
    const response = await fetch(`http://${this.endpoint}/v3/${route}`, { method: 'POST', body });
    return plain((await response.json()) as Message);
  }

  [Symbol.dispose](): void {
    for (const stream of this.#streams) stream.cancel();
    for (const client of this.#clients.values()) client.close();
  }
}

/** Without headers, with bytes as short texts, and without what depends on the clock or on chance. */
function plain(value: Message): Message;
function plain(value: unknown): unknown;
function plain(value: unknown): unknown {
  if (Buffer.isBuffer(value)) return value.toString('latin1', 0, 64);
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== 'object' || value === null) return value;
  const { header: _, ...rest } = value as Message;
  if ('grantedTTL' in rest) rest['TTL'] = Math.sign(rest['TTL']);
  if ('leases' in rest) rest['leases'] = rest['leases'].map(({ ID }: Message) => ID).sort();
  return Object.fromEntries(Object.entries(rest).map(([name, each]) => [name, plain(each)]));
}

function comparing(target: string, field: string, number: string, results: readonly string[]): Request[] {
  return results.map((result) => ['KV.Txn', { compare: [{ key, target, result, [field]: number }] }]);
}

const EQUALITY = ['EQUAL', 'NOT_EQUAL'];
const ORDER = ['LESS', 'GREATER'];

describe("64-bit numbers in etcd's API", () => {
  const served: Served[] = [];
  let etcd: Server;
  let kvs: Server;

  before(async function () {
    skipWithout(this, 'etcd', 'etcdctl');
    served.push(await serveEtcd());
    const cluster = await serveKvs(3, ['--snapshot-entries', '20', '--snapshot-trailing', '1']);
    served.push(cluster);
    etcd = new Server(served[0]?.endpoints[0] ?? '');
    kvs = new Server(cluster.endpoints[((await leaderOf(cluster)) + 1) % 3] ?? '');
  });

  after(async () => {
    if (served.length === 2) for (const server of [etcd, kvs]) server[Symbol.dispose]();
    for (const each of served) await each[Symbol.asyncDispose]();
  });

  /** @returns the last response. */
  async function same(...requests: readonly Request[]): Promise<Message> {
    let expected: Message = {};
    for (const [name, request] of requests) {
      expected = await etcd.call(name, request);
      expect(await kvs.call(name, request), `${name} ${JSON.stringify(plain(request))}`).to.deep.equal(expected);
    }
    return expected;
  }

  async function sameStream(name: string, requests: Message[], view: (all: Message[]) => unknown[], count: number) {
    const [expected = [], actual = []] = [etcd, kvs].map((server) => server.stream(name, requests));
    const isDone = (all: Message[]): boolean => all.some(({ error }) => error) || view(all).length >= count;
    await until(() => isDone(expected) && isDone(actual), `${count} responses`);
    expect(view(actual)).to.deep.equal(view(expected));
  }

  it('saturates limits, revisions, filters, comparisons and times to live', async () => {
    await same(['KV.Put', { key }], ['KV.Put', { key: bytes('l') }]);
    const fields = ['limit', 'revision', 'min_mod_revision', 'max_mod_revision', 'max_create_revision'];
    for (const number of [MAX, MIN]) {
      await same(...fields.map((field): Request => ['KV.Range', { ...ALL, [field]: number }]));
      await same(...comparing('MOD', 'mod_revision', number, [...EQUALITY, ...ORDER]));
      await same(...comparing('LEASE', 'lease', number, [...EQUALITY, ...ORDER]));
      await same(['KV.Compact', { revision: number }], ['Lease.LeaseGrant', { ID: 5, TTL: number }]);
      await same(['Lease.LeaseRevoke', { ID: 5 }]);
    }
    expect(await kvs.call('Cluster.MemberRemove', { ID: MAX_UNSIGNED })).to.deep.equal({
      error: [status.NOT_FOUND, 'etcdserver: member not found'],
    });
  });

  it('echoes the ids of watches', async () => {
    const requests = [MAX, GO_ID, MIN].flatMap((watch_id) => [
      { create_request: { key, watch_id, start_revision: MAX } },
      { create_request: { key, watch_id } },
      { cancel_request: { watch_id } },
    ]);
    await sameStream('Watch.Watch', requests, (all) => all, requests.length);
  });

  for (const ID of IDS)
    it(`serves the lease ${ID}`, async () => {
      const put = { key, lease: ID, prev_kv: true };
      const inner = [{ request_put: put }, { request_range: { key } }];
      const unknown: Request[] = [
        ['Lease.LeaseTimeToLive', { ID }],
        ['Lease.LeaseRevoke', { ID }],
        ['KV.Put', put],
        ['KV.Txn', { success: inner }],
        ['KV.Txn', { failure: inner }],
      ];
      await same(...unknown, ['Lease.LeaseGrant', { ID, TTL: 600 }], ['Lease.LeaseGrant', { ID, TTL: 600 }]);
      await same(['KV.Put', put], ['KV.Put', put], ['KV.DeleteRange', { key, prev_kv: true }], ['KV.Put', put]);
      await same(['KV.Txn', { success: [{ request_txn: { success: inner } }] }], ['Lease.LeaseLeases', {}]);
      await same(['Lease.LeaseTimeToLive', { ID, keys: true }]);
      for (const other of [ID, GO_ID, '0']) await same(...comparing('LEASE', 'lease', other, EQUALITY));
      await sameStream('Lease.LeaseKeepAlive', [{ ID }, { ID: '-7' }], (all) => all, 2);
      const name = bytes('queue');
      const lock = await same(['Lock.Lock', { name, lease: ID }]);
      await same(['Lock.Unlock', { key: bytes(lock['key']) }]);
      const campaign = await same(['Election.Campaign', { name, lease: ID }]);
      const leader = { ...campaign['leader'], name, key: bytes(lock['key']) };
      await same(['Election.Proclaim', { leader: { ...leader, rev: MIN } }]);
      await same(['Election.Proclaim', { leader, value: key }], ['Election.Leader', { name }]);
      await same(['Election.Resign', { leader }]);
      const [{ lease, mod_revision: revision }] = (await same(['KV.Range', { key }]))['kvs'];
      expect(lease).to.equal(ID);
      await same(['Lease.LeaseRevoke', { ID }], ...unknown, ['KV.Range', { key, revision }]);
      const watch = { create_request: { key, start_revision: revision, prev_kv: true } };
      await sameStream('Watch.Watch', [watch], (all) => all.flatMap(({ events }) => events), 2);
    });

  it('refuses a comparison by order unless it is exact', async () => {
    await same(['Lease.LeaseGrant', { ID: GO_ID, TTL: 600 }], ['KV.Put', { key, lease: GO_ID }]);
    const codeFor = async (lease: string): Promise<unknown> =>
      (await kvs.call('KV.Txn', { compare: [{ key, target: 'LEASE', result: 'LESS', lease }] }))['error']?.[0];
    expect(await codeFor('0'), 'with negative ids in the history').to.equal(status.UNIMPLEMENTED);
    await same(['KV.Compact', { revision: (await same(['KV.Range', { key }]))['kvs'][0].mod_revision }]);
    for (const bound of ['0', '77', MIN]) await same(...comparing('LEASE', 'lease', bound, ORDER));
    expect(await codeFor(MAX)).to.equal(status.UNIMPLEMENTED);
  });

  it('never takes an id for another one with the same native id', async () => {
    const ID = String(leaseIdOf(BigInt(GO_ID)));
    const requests: Request[] = [
      ['Lease.LeaseGrant', { ID, TTL: 600 }],
      ['Lease.LeaseTimeToLive', { ID }],
      ['KV.Put', { key, lease: ID }],
      ['KV.Txn', { success: [{ request_txn: { success: [{ request_put: { key, lease: ID } }] } }] }],
      ...comparing('LEASE', 'lease', ID, EQUALITY),
      ['Lock.Lock', { name: key, lease: ID }],
      ['Election.Proclaim', { leader: { name: key, key, lease: ID } }],
      ['Lease.LeaseRevoke', { ID }],
    ];
    for (const request of requests) expect((await kvs.call(...request))['error']?.[1], request[0]).to.match(/collides/);
    await sameStream('Lease.LeaseKeepAlive', [{ ID }, { ID: GO_ID }], (all) => all, 2);
  });

  it('takes JSON strings and numbers with all their digits', async () => {
    const requests = [
      ['lease/grant', '{"TTL": 600, "ID": -7587869753155013893}'],
      ['kv/put', '{"key": "ag==", "lease": "-7587869753155013893"}'],
      ['kv/range', `{"key": "ag==", "limit":${MAX}}`],
      ['lease/timetolive', `{"ID":\n${GO_ID} }`],
    ] as const;
    for (const [route, body] of requests)
      expect(await kvs.post(route, body)).to.deep.equal(await etcd.post(route, body));
    expect(await kvs.post('lease/revoke', '{"ID": 9223372036854775808}')).to.include({ code: status.INVALID_ARGUMENT });
  });

  it('shows the ids in a range of many pages', async () => {
    const value = Buffer.alloc(1_000_000);
    for (let i = 0; i < 6; i++) await same(['KV.Put', { key: bytes(`large${i}`), value, lease: GO_ID }]);
    await same(['KV.Range', { ...ALL, sort_order: 'DESCEND' }], ['KV.Range', ALL]);
  });

  it('shows the ids in a backup that etcd restores', async function () {
    skipWithout(this, snapshotTool());
    const expected = await same(['KV.Range', ALL]);
    const folder = makeDataFolder(undefined, 'wide-numbers');
    try {
      const [file, dataDir] = [path.join(folder.path, 'backup.db'), path.join(folder.path, 'data')];
      expect((await etcdctl([kvs.endpoint], ['snapshot', 'save', file])).code).to.equal(0);
      await restoreSnapshot(file, dataDir);
      await using restored = await serveEtcd([], { dataDir });
      using server = new Server(restored.endpoints[0] ?? '');
      expect(await server.call('KV.Range', ALL)).to.deep.equal(expected);
      const request: Request = ['Lease.LeaseTimeToLive', { ID: GO_ID }];
      expect(await server.call(...request)).to.deep.equal(await etcd.call(...request));
    } finally {
      folder.remove();
    }
  });

  it('shows the ids at a node that was down while the others compacted their logs, and when a lease expires', async () => {
    const cluster = served[1] as Served;
    const index = cluster.endpoints.indexOf(kvs.endpoint);
    const connect = (at: number): void => {
      kvs[Symbol.dispose]();
      kvs = new Server(cluster.endpoints[at % 3] ?? '');
    };
    await cluster.kill(`n${index}`);
    connect(index + 1);
    await same(['Lease.LeaseGrant', { ID: MAX, TTL: 600 }], ['Lease.LeaseGrant', { ID: '-2', TTL: 2 }]);
    await same(['KV.Put', { key: bytes('short'), lease: '-2' }]);
    const [{ mod_revision }] = (await same(['KV.Range', { key: bytes('short') }]))['kvs'];
    const watch = { create_request: { key: bytes('short'), start_revision: mod_revision, prev_kv: true } };
    const expiry = (): Promise<void> =>
      sameStream('Watch.Watch', [watch], (all) => all.flatMap(({ events }) => events), 2);
    await expiry();
    for (let i = 0; i < 50; i++) await same(['KV.Put', { key, lease: MAX }]);
    await cluster.restart(`n${index}`);
    connect(index);
    await until(async () => (await etcdctl([kvs.endpoint], ['get', 'k'])).code === 0, 'the node serves again');
    await same(['KV.Range', { key }], ['Lease.LeaseLeases', {}]);
    await expiry();
  });
});
