import { appendFileSync, createReadStream, fdatasync, ftruncateSync, openSync, writevSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import type { KeyValue } from '@lolraft/kvs-client';
import { decodeCommand, decodeQuery, encodeResponse } from '@lolraft/kvs-client/internal';
import type { RaftApp } from '@lolraft/raft-core';

const PUT_RESPONSE = encodeResponse({ revision: 1, result: { type: 'put', prevKv: undefined } });

/**
 * The least that a durable state can do: it appends each command to one file, with no index and no checksum. So it
 * shows what Node, consensus, the log and the client cost. It speaks the protocol of kvs, but finds only the last put.
 */
export function appendApp(file: string): RaftApp {
  const fd = openSync(file, 'a');
  let length = 0;
  let last: Uint8Array | undefined;
  const truncate = (to: number): void => {
    ftruncateSync(fd, to);
    length = to;
  };
  return {
    apply(commands) {
      const payloads = commands.map(({ payload }) => payload);
      length += writevSync(fd, payloads);
      last = Buffer.from(payloads.at(-1) ?? []);
      return commands.map(() => PUT_RESPONSE);
    },
    query(payload) {
      const kvs = last === undefined ? [] : find(payload, last);
      return encodeResponse({ revision: 1, result: { type: 'range', kvs, count: kvs.length, more: false } });
    },
    snapshot() {
      const end = length - 1;
      return { read: () => (end < 0 ? [] : createReadStream(file, { end })) };
    },
    async install(snapshot) {
      truncate(0);
      for await (const bytes of snapshot?.read() ?? []) {
        appendFileSync(fd, bytes);
        length += bytes.length;
      }
    },
    durableState: {
      checkpoint() {
        const bytes = Buffer.from(String(length));
        return { sync: () => promisify(fdatasync)(fd), read: () => [bytes] };
      },
      open: async (checkpoint) => truncate(Number(await text(checkpoint.read()))),
      size: () => length,
    },
  };
}

function find(queryBytes: Uint8Array, commandBytes: Uint8Array): KeyValue[] {
  const [query, put] = [decodeQuery(queryBytes), decodeCommand(commandBytes)];
  if (query.type !== 'range' || put.type !== 'put' || Buffer.compare(query.key, put.key) !== 0) return [];
  return [{ key: put.key, value: put.value, createRevision: 1, modRevision: 1, version: 1, lease: 0 }];
}
