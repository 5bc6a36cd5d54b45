import { type Api, type Close, type Entry, LEASE_SECONDS, RequestFailure, times } from './api.js';
import type { EtcdConnection } from './etcd-connection.js';

interface Kv {
  readonly key?: string;
  readonly value?: string;
}

const encode = (text: string): string => Buffer.from(text).toString('base64');
const decode = (base64 = ''): string => Buffer.from(base64, 'base64').toString();
const entryOf = (kv: Kv | undefined): Entry => ({ key: decode(kv?.key), value: decode(kv?.value) });
const putOf = ({ key, value }: Entry): Kv => ({ key: encode(key), value: encode(value) });
/** No key of the workload has a tilde. */
const rangeOf = (prefix: string): object => ({ key: encode(prefix), range_end: encode(`${prefix}~`) });

/** etcd's API, over gRPC or as JSON. All requests share one HTTP/2 connection, and so its share of memory. */
export class EtcdApi implements Api {
  readonly #connect: () => EtcdConnection;
  readonly #connection: EtcdConnection;

  constructor(connect: () => EtcdConnection) {
    this.#connect = connect;
    this.#connection = connect();
  }

  async #call<T>(...call: Parameters<EtcdConnection['responses']>): Promise<T> {
    const responses: unknown[] = [];
    for await (const response of this.#connection.responses(...call)) responses.push(response);
    if (responses.length !== 1) throw new Error(`${call[0]} succeeded with ${responses.length} responses`);
    return responses[0] as T;
  }

  async putAll(entries: readonly Entry[]): Promise<number> {
    const success = entries.map((entry) => ({ request_put: putOf(entry) }));
    return Number((await this.#call<{ header: { revision: string } }>('Txn', [{ success }])).header.revision);
  }

  async putAndGet(entry: Entry, key: string): Promise<string | undefined> {
    const success = [{ request_range: { key: encode(key) } }, { request_put: putOf(entry) }];
    const { responses } = await this.#call<{ responses: { response_range?: { kvs?: Kv[] } }[] }>('Txn', [{ success }]);
    return decode(responses[0]?.response_range?.kvs?.[0]?.value);
  }

  async range(prefix: string, options: object = {}): Promise<Entry[]> {
    return ((await this.#call<{ kvs?: Kv[] }>('Range', [{ ...rangeOf(prefix), ...options }])).kvs ?? []).map(entryOf);
  }

  sortedRange(prefix: string, minRevision: number): Promise<Entry[]> {
    return this.range(prefix, { sort_target: 'VALUE', sort_order: 'DESCEND', min_mod_revision: minRevision });
  }

  async deleteAll(prefix: string): Promise<Entry[]> {
    const deleted = await this.#call<{ prev_kvs?: Kv[] }>('DeleteRange', [{ ...rangeOf(prefix), prev_kv: true }]);
    return (deleted.prev_kvs ?? []).map(entryOf);
  }

  async deletions(prefix: string, fromRevision: number): Promise<Entry[]> {
    const create = { create_request: { ...rangeOf(prefix), start_revision: fromRevision, prev_kv: true } };
    for await (const response of this.#connection.responses('Watch', [create])) {
      const { events = [], canceled } = response as { events?: { prev_kv?: Kv }[]; canceled?: boolean };
      if (canceled === true) break;
      // The deletions share one revision, so the first response with events must contain them all.
      if (events.length > 0) return events.map((event) => entryOf(event.prev_kv));
    }
    throw new RequestFailure('a watch has ended');
  }

  async renew(count: number): Promise<number> {
    const { ID } = await this.#call<{ ID: string }>('LeaseGrant', [{ TTL: LEASE_SECONDS }]);
    const requests = times(count, () => ({ ID }));
    let renewed = 0;
    for await (const response of this.#connection.responses('LeaseKeepAlive', requests))
      if (Number((response as { TTL?: string }).TTL) > 0) renewed++;
    return renewed;
  }

  stall(prefix: string): Promise<Close> {
    const connection = this.#connect();
    connection.send('Range', [rangeOf(prefix)]);
    connection.send('Watch', [{ create_request: { ...rangeOf(prefix), prev_kv: true } }]);
    return Promise.resolve(() => connection.close());
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.#connection.close();
    return Promise.resolve();
  }
}
