import { type AppCodec, jsonCodec } from '@lolraft/raft-core';
import type { Key, KeyRange } from '@lolraft/sharding';

/** Requests the values of a range, in order of keys, `limit` of them at most. */
export interface KeyedQuery {
  readonly range: KeyRange;
  readonly limit: number;
}

export type KeyedEntries<V> = readonly (readonly [Key, V])[];

export interface KeyedCommand<C> {
  readonly command: C;
  /** False for the commands of the former `KeyedClient`, which must keep the results that they had. */
  readonly isStrict: boolean;
}

/** Begins a strict command. It is a space, so hosts that still run the former `keyedApp` read the same JSON. */
const STRICT_MARK = 0x20;

export function keyedCodec<C, V, R>(): AppCodec<KeyedCommand<C>, R, KeyedQuery, KeyedEntries<V>> {
  const json = jsonCodec<C, R, KeyedQuery, KeyedEntries<V>>();
  return {
    ...json,
    command: {
      encode: ({ command, isStrict }) =>
        Buffer.concat([Buffer.from(isStrict ? [STRICT_MARK] : []), json.command.encode(command)]),
      decode: (bytes) => ({ command: json.command.decode(bytes), isStrict: bytes[0] === STRICT_MARK }),
    },
  };
}
