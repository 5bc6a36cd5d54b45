import { once } from 'node:events';
import { connect } from 'node:http2';
import { type Command, getKey, putKey, type Query } from '@lolraft/kvs-client';
import { encodeCommand, encodeQuery, resultOf } from '@lolraft/kvs-client/internal';
import { decodeMessage, encodeMessage } from '@lolraft/proto-kit';
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { WsClientTransport } from '@lolraft/transport-ws';
import { proto } from '../../src/api/etcd/wire.js';

/** The ports of one node. */
export interface Ports {
  readonly native: number;
  readonly http: number;
  readonly etcd: number;
}

/** The same calls in each API. Each goes to one node, is never repeated, and rejects with the node's message. */
export interface ApiClient {
  put(key: string, value: string): Promise<unknown>;
  /** Reads the values in one transaction, or the value of a single key from the node's own state. */
  get(keys: readonly string[]): Promise<string[]>;
  /** Deletes the keys from `from` up to `to`, and returns their values. */
  remove(from: string, to: string): Promise<string[]>;
  close(): unknown;
}

const B = (text: string): Buffer => Buffer.from(text);
const textOf = ({ value }: { readonly value?: Uint8Array | null }): string => Buffer.from(value ?? []).toString();

async function native({ native: port }: Ports): Promise<ApiClient> {
  const connection = await new WsClientTransport().connect(`ws://127.0.0.1:${port}`);
  const call = async (request: Parameters<typeof connection.call>[0]): Promise<Uint8Array> =>
    ((await connection.call(request, { timeout: 60_000 })) as { value: Uint8Array }).value;
  const group = DEFAULT_GROUP;
  const write = (command: Command): Promise<Uint8Array> =>
    call({ type: 'write', group, session: 0, sequence: 0, window: 0, payload: encodeCommand(command) });
  const read = (query: Query): Promise<Uint8Array> =>
    call({ type: 'query', group, level: { type: 'local', minIndex: 0 }, payload: encodeQuery(query) });
  return {
    put: (key, value) => write(putKey(key, value)),
    async get(keys) {
      const bytes = await read({ type: 'txn', compare: [], success: keys.map((key) => getKey(key)), failure: [] });
      const { results } = resultOf<'txn'>('txn', bytes).result;
      return results.flatMap((each) => (each.type === 'range' ? each.kvs.map(textOf) : []));
    },
    async remove(from, to) {
      const bytes = await write({ type: 'deleteRange', key: B(from), rangeEnd: B(to), prevKv: true });
      return resultOf<'deleteRange'>('deleteRange', bytes).result.prevKvs.map(textOf);
    },
    close: () => connection.close(),
  };
}

async function fetchJson<T>(port: number, method: string, path: string, body?: string): Promise<T> {
  const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: body ?? null });
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as T;
}

type Values = readonly { readonly value: string }[];

/** The body of a transaction of `/v1/txn`. */
export function txnBody(operations: readonly object[]): string {
  return `{"then":${JSON.stringify(operations)}}`;
}

function json({ http }: Ports): ApiClient {
  const txn = async (operations: readonly object[]): Promise<string[]> => {
    type Results = { results: { kvs?: Values; prevKvs?: Values }[] };
    const { results } = await fetchJson<Results>(http, 'POST', '/v1/txn', txnBody(operations));
    return results.flatMap(({ kvs, prevKvs }) => kvs ?? prevKvs ?? []).map(({ value }) => value);
  };
  return {
    put: (key, value) => fetchJson(http, 'PUT', `/v1/keys/${key}`, value),
    async get(keys) {
      if (keys.length > 1) return txn(keys.map((key) => ({ op: 'get', key })));
      return [(await fetchJson<Values[number]>(http, 'GET', `/v1/keys/${keys.join()}?level=local`)).value];
    },
    remove: (from, to) => txn([{ op: 'delete', from, to, prevKv: true }]),
    close: () => undefined,
  };
}

function etcdJson({ etcd }: Ports): ApiClient {
  const post = <T>(path: string, body: object): Promise<T> =>
    fetchJson<T>(etcd, 'POST', `/v3/kv/${path}`, JSON.stringify(body));
  const decoded = (kvs: Values): string[] => kvs.map(({ value }) => Buffer.from(value, 'base64').toString());
  return {
    put: (key, value) => post('put', { key: btoa(key), value: B(value).toString('base64') }),
    async get(keys) {
      const success = keys.map((key) => ({ request_range: { key: btoa(key), serializable: true } }));
      const { responses } = await post<{ responses: { response_range: { kvs?: Values } }[] }>('txn', { success });
      return decoded(responses.flatMap((each) => each.response_range.kvs ?? []));
    },
    async remove(from, to) {
      const request = { key: btoa(from), range_end: btoa(to), prev_kv: true };
      return decoded((await post<{ prev_kvs: Values }>('deleterange', request)).prev_kvs);
    },
    close: () => undefined,
  };
}

function etcdGrpc({ etcd }: Ports): ApiClient {
  const session = connect(`http://127.0.0.1:${etcd}`);
  const call = async (method: string, message: Uint8Array): Promise<Uint8Array> => {
    const headers = { ':method': 'POST', ':path': `/etcdserverpb.KV/${method}`, 'content-type': 'application/grpc' };
    const stream = session.request(headers);
    const status: Record<string, string> = {};
    const chunks: Buffer[] = [];
    for (const event of ['response', 'trailers']) stream.on(event, (fields: object) => Object.assign(status, fields));
    stream.on('data', (chunk: Buffer) => chunks.push(chunk));
    const head = Buffer.alloc(5);
    head.writeUInt32BE(message.length, 1);
    await once(stream.end(Buffer.concat([head, message])), 'close');
    if (status['grpc-status'] !== '0') throw new Error(decodeURIComponent(status['grpc-message'] ?? ''));
    return Buffer.concat(chunks).subarray(head.length);
  };
  return {
    put: (key, value) => call('Put', encodeMessage(proto.PutRequest, { key: B(key), value: B(value) })),
    async get(keys) {
      const success = keys.map((key) => ({ request_range: { key: B(key), serializable: true } }));
      const bytes = await call('Txn', encodeMessage(proto.TxnRequest, { success }));
      const { responses } = decodeMessage('txn', proto.TxnResponse, bytes);
      return responses.flatMap((each) => each.response_range?.kvs ?? []).map(textOf);
    },
    async remove(from, to) {
      const request = encodeMessage(proto.DeleteRangeRequest, { key: B(from), range_end: B(to), prev_kv: true });
      const bytes = await call('DeleteRange', request);
      return decodeMessage('delete', proto.DeleteRangeResponse, bytes).prev_kvs.map(textOf);
    },
    close: () => session.destroy(),
  };
}

export const APIS: Readonly<Record<string, (ports: Ports) => ApiClient | Promise<ApiClient>>> = {
  'the native API': native,
  'the JSON API': json,
  "etcd's API as JSON": etcdJson,
  "etcd's API over gRPC": etcdGrpc,
};
