import { LocalFailure } from '@lolraft/cli/local/internal';
import { setTimeout as sleep } from 'node:timers/promises';
import type { KeyValue, Result } from '@lolraft/kvs-client';
import { decodeResponse, encodeCommand, encodeQuery } from '@lolraft/kvs-client/internal';
import type { RaftClient, WriteOptions } from '@lolraft/raft-client';
import { DEFAULT_GROUP, type NodeStatus, type ReadLevel, RaftError } from '@lolraft/raft-core';
import type { WsClientTransport } from '@lolraft/transport-ws';

const encoder = new TextEncoder();
const decoder = new TextDecoder();
const EMPTY = new Uint8Array(0);
const PAGE = 10_000;

function resultOf(bytes: Uint8Array): Result {
  const { result } = decodeResponse(bytes);
  if (result.type === 'failure') throw new LocalFailure(`the store returned ${result.code}: ${result.message}`);
  return result;
}

/** Writes a key; resolves with the index of the log at which it was applied. */
export async function put(client: RaftClient, key: string, value: string, options: WriteOptions = {}): Promise<number> {
  const command = encodeCommand({ type: 'put', key: encoder.encode(key), value: encoder.encode(value), prevKv: false });
  const response = await client.write(command, options);
  resultOf(response.value);
  return response.index;
}

/** Reads the current value of a key. */
export async function get(client: RaftClient, key: string): Promise<string | undefined> {
  const { value } = await client.read(rangeQuery(encoder.encode(key), EMPTY, 1));
  const result = resultOf(value);
  const [found] = result.type === 'range' ? result.kvs : [];
  return found === undefined ? undefined : decoder.decode(found.value);
}

function rangeQuery(key: Uint8Array, rangeEnd: Uint8Array, limit: number): Uint8Array {
  return encodeQuery({ type: 'range', key, rangeEnd, limit, revision: 0, keysOnly: false, countOnly: false });
}

/** One key as a node holds it. */
export interface StoredKey {
  readonly key: string;
  readonly value: string;
  /** The revision of its last change, and how often it was written. */
  readonly modRevision: number;
  readonly version: number;
}

function toStoredKey({ key, value, modRevision, version }: KeyValue): StoredKey {
  return { key: decoder.decode(key), value: decoder.decode(value), modRevision, version };
}

/** A key range: `from` is inclusive, `to` exclusive. */
export interface Keys {
  readonly from: string;
  readonly to: string;
}

/** Reads the keys in `range` (default: all) from one node, once that node has applied `minIndex`. */
export async function readNode(
  transport: WsClientTransport,
  address: string,
  minIndex: number,
  range: Keys = { from: '\0', to: '\0' },
): Promise<StoredKey[]> {
  const connection = await transport.connect(address);
  try {
    const keys: StoredKey[] = [];
    const level: ReadLevel = { type: 'local', minIndex };
    let from = encoder.encode(range.from);
    const to = encoder.encode(range.to);
    for (;;) {
      const payload = rangeQuery(from, to, PAGE);
      const response = await connection.call(
        { type: 'query', group: DEFAULT_GROUP, level, payload },
        { timeout: 20_000 },
      );
      const result = response.type === 'query' ? resultOf(response.value) : undefined;
      if (result?.type !== 'range') throw new LocalFailure(`${address} sent an unexpected response to a read`);
      keys.push(...result.kvs.map(toStoredKey));
      const last = result.kvs.at(-1);
      if (!result.more || last === undefined) return keys;
      from = new Uint8Array([...last.key, 0]);
    }
  } finally {
    await connection.close();
  }
}

/** Requests a node's status, with retries. @throws {LocalFailure} after `timeout` milliseconds. */
export async function statusOf(transport: WsClientTransport, address: string, timeout: number): Promise<NodeStatus> {
  const end = performance.now() + timeout;
  for (;;) {
    try {
      const connection = await transport.connect(address);
      try {
        const response = await connection.call({ type: 'status', group: DEFAULT_GROUP }, { timeout: 2000 });
        if (response.type === 'status') return response.status;
      } finally {
        await connection.close();
      }
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      if (performance.now() >= end)
        throw new LocalFailure(`${address} does not respond: ${error.message}`, { cause: error });
    }
    await sleep(20);
  }
}
