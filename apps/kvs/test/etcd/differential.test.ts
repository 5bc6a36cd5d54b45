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
import { Random, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { fileURLToPath } from 'node:url';
import { crc32 } from 'node:zlib';
import { MANY, type Message, RandomRequests, type Request } from './random-requests.js';
import { leaderOf, serveEtcd, serveKvs, skipWithout } from './support.js';

const SEED = Number(process.env['LOL_DIFFERENTIAL_SEED'] ?? 1);
const REQUESTS = Number(process.env['LOL_DIFFERENTIAL_REQUESTS'] ?? 500);
const PROTO = fileURLToPath(new URL('../../../proto/etcdserverpb/rpc.proto', import.meta.url));
const SORT_FIELDS: Message = { VERSION: 'version', CREATE: 'create_revision', MOD: 'mod_revision', VALUE: 'value' };

/** A gRPC client of one server, with a watch of all keys. */
class Server implements Disposable {
  readonly events: Message[] = [];
  readonly #clients: Record<string, Client & Message> = {};
  readonly #watch: ClientDuplexStream<Message, Message>;

  constructor(endpoint: string) {
    const definitions = loadSync(PROTO, { keepCase: true, longs: Number, enums: String, defaults: true });
    const options = { 'grpc.max_receive_message_length': -1, 'grpc.enable_http_proxy': 0 };
    for (const name of ['KV', 'Lease', 'Watch']) {
      const Service = makeGenericClientConstructor(definitions[`etcdserverpb.${name}`] as ServiceDefinition, name);
      this.#clients[name] = new Service(endpoint, credentials.createInsecure(), options);
    }
    this.#watch = this.#clients['Watch']?.['Watch']();
    this.#watch.on('data', ({ events }: Message) => this.events.push(...events.map(plain)));
    this.#watch.on('error', ({ details }: ServiceError) => this.events.push({ error: details }));
    this.#watch.write({ create_request: { key: Buffer.of(0), range_end: Buffer.of(0), start_revision: 1 } });
  }

  /** Resolves to what is comparable of the response, or to the error. */
  call([path, request]: Request): Promise<Message> {
    const [service = '', method = ''] = path.split('.');
    return new Promise((resolve) => {
      this.#clients[service]?.[method](request, (error: ServiceError | null, response: Message) => {
        resolve(error === null ? comparable(method, request, plain(response)) : { error: [error.code, error.details] });
      });
    });
  }

  [Symbol.dispose](): void {
    this.#watch.cancel();
    for (const client of Object.values(this.#clients)) client.close();
  }
}

/** Bytes as short texts, and of each header the revision alone. */
function plain(value: any): any {
  if (Buffer.isBuffer(value)) return value.length > 8 ? `${value.length}#${crc32(value)}` : value.toString();
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries<any>(value);
  return Object.fromEntries(entries.map(([name, each]) => [name, name === 'header' ? each?.revision : plain(each)]));
}

/** Takes out what etcd leaves to chance or to the clock. */
function comparable(method: string, request: Message, response: Message): Message {
  if (method === 'Range') return { ...response, kvs: withoutTies(request, response) };
  if (method === 'LeaseLeases') return { ...response, leases: response['leases'].map(({ ID }: Message) => ID).sort() };
  if (method === 'LeaseTimeToLive')
    return { ...response, TTL: Math.sign(response['TTL']), keys: response['keys'].sort() };
  if (method !== 'Txn') return response;
  const operations = response['succeeded'] ? request['success'] : request['failure'];
  const responses = response['responses'].map((each: Message, i: number) => {
    if (each['response_range']) return comparable('Range', operations[i].request_range, each['response_range']);
    // etcd gives an inner transaction a header without a revision.
    if (each['response_txn'])
      return { ...comparable('Txn', operations[i].request_txn, each['response_txn']), header: 0 };
    return each;
  });
  return { ...response, responses };
}

/** etcd's sort is not stable. So keys that tie are put in order, and those that tie at the limit are left out. */
function withoutTies({ sort_target }: Message, { kvs, more }: Message): unknown {
  const field = SORT_FIELDS[sort_target];
  if (field === undefined) return kvs;
  const order = kvs.map((kv: Message) => kv[field]);
  const certain = kvs.filter((kv: Message) => !more || kv[field] !== order.at(-1));
  return { order, kvs: certain.sort((a: Message, b: Message) => (a['key'] < b['key'] ? -1 : 1)) };
}

describe('random requests to etcd and to a follower of kvs', () => {
  it(`get the same responses and events, with seed ${SEED}`, async function () {
    skipWithout(this, 'etcd', 'etcdctl');
    await using etcd = await serveEtcd();
    await using kvs = await serveKvs(3);
    using theirs = new Server(etcd.endpoints[0] ?? '');
    using ours = new Server(kvs.endpoints[((await leaderOf(kvs)) + 1) % 3] ?? '');
    const requests = new RandomRequests(new Random(SEED));
    const compare = async (request: Request): Promise<void> => {
      const [found, expected] = await Promise.all([ours.call(request), theirs.call(request)]);
      // A transaction may have a wrong revision and a wrong lease. etcd 3.4 names the lease; 3.7 and kvs name the first.
      const codes = [found, expected].map(({ error }) => error?.[0]).join();
      if (request[0] === 'KV.Txn' && codes === [status.OUT_OF_RANGE, status.NOT_FOUND].join()) return;
      expect(found, `${request[0]} ${JSON.stringify(plain(request[1]))}`).to.deep.equal(expected);
      requests.revision = Math.max(requests.revision, expected['header'] ?? 0);
    };
    const caughtUp = (): Promise<unknown> =>
      until(
        () => [ours, theirs].every(({ events }) => events.at(-1)?.['kv']?.mod_revision === requests.revision),
        'all events',
      );
    for (let from = 0; from < MANY.length; from += 128) {
      const puts = MANY.slice(from, from + 128).map((key) => ({ key, value: Buffer.alloc(2_000, key) }));
      await compare(['KV.Txn', { success: puts.map((request_put) => ({ request_put })) }]);
    }
    for (let i = 0; i < REQUESTS; i++) {
      const request = requests.next();
      // A compaction ends a watch that is behind.
      if (request[0] === 'KV.Compact') await caughtUp();
      await compare(request);
    }
    await caughtUp();
    expect(ours.events).to.deep.equal(theirs.events);
  });
});
