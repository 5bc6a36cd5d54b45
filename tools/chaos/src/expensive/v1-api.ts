import { Agent, request } from 'node:http';
import { text } from 'node:stream/consumers';
import { all, type Api, type Close, type Entry, LEASE_SECONDS, RequestFailure, TIMEOUT, times } from './api.js';

/** Well below the connections that the HTTP server of a node takes. */
const CONNECTIONS = 32;

interface TxnResponse {
  readonly revision: number;
  readonly results: readonly { readonly kvs?: Entry[]; readonly prevKvs?: Entry[] }[];
}

/** The JSON API below `/v1`. */
export class V1Api implements Api {
  readonly #url: string;
  readonly #agent = new Agent({ keepAlive: true, maxSockets: CONNECTIONS });

  constructor(url: string) {
    this.#url = url;
  }

  async #call<T>(method: string, path: string, body?: object): Promise<T> {
    const [status, json] = await new Promise<[number, string]>((resolve, reject) => {
      const fail = (error: Error): void => reject(new RequestFailure(`${path}: ${error.message}`));
      const options = { method, agent: this.#agent, signal: AbortSignal.timeout(TIMEOUT) };
      request(this.#url + path, options, (response) => {
        text(response).then((read) => resolve([response.statusCode ?? 0, read]), fail);
      })
        .on('error', fail)
        .end(body && JSON.stringify(body));
    });
    if (status < 300) return JSON.parse(json) as T;
    const message = `${path}: ${status} ${json}`;
    throw [307, 410, 503, 504].includes(status) ? new RequestFailure(message) : new Error(message);
  }

  #txn(operations: readonly object[]): Promise<TxnResponse> {
    // biome-ignore lint/suspicious/noThenProperty: the API has this name for the branch.
    return this.#call('POST', '/v1/txn', { then: operations });
  }

  async putAll(entries: readonly Entry[]): Promise<number> {
    return (await this.#txn(entries.map((entry) => ({ op: 'put', ...entry })))).revision;
  }

  async putAndGet(entry: Entry, key: string): Promise<string | undefined> {
    const get = { op: 'get', key };
    return (await this.#txn([get, { op: 'put', ...entry }])).results[0]?.kvs?.[0]?.value;
  }

  async range(prefix: string): Promise<Entry[]> {
    const entries: Entry[] = [];
    for (let query = new URLSearchParams({ prefix }); ; ) {
      const { kvs, next } = await this.#call<{ kvs: Entry[]; next?: string }>('GET', `/v1/keys?${query.toString()}`);
      entries.push(...kvs);
      if (next === undefined) return entries;
      query = new URLSearchParams({ next });
    }
  }

  async deleteAll(prefix: string): Promise<Entry[]> {
    return (await this.#txn([{ op: 'delete', prefix, prevKv: true }])).results[0]?.prevKvs ?? [];
  }

  async renew(count: number): Promise<number> {
    const { lease } = await this.#call<{ lease: number }>('POST', `/v1/leases?ttl=${LEASE_SECONDS}s`);
    const renewals = await all(times(count, () => this.#call<{ ttl: number }>('PUT', `/v1/leases/${lease}`)));
    return renewals.filter(({ ttl }) => ttl > 0).length;
  }

  stall(prefix: string): Promise<Close> {
    const unread = request(`${this.#url}/v1/keys?prefix=${prefix}`, { agent: false }, () => undefined);
    // The server may end a connection that is not read.
    unread.on('error', () => undefined).end();
    return Promise.resolve(() => void unread.destroy());
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.#agent.destroy();
    return Promise.resolve();
  }
}
