import { jsonCodec, type StoredSnapshot } from '@lolraft/raft-core';
import { type KeyRange, partedApp, type ShardableApp } from '../../src/index.js';
import { holdsKey } from '../../src/keys/key-range.js';

export type MapCommand =
  | { readonly op: 'put'; readonly key: string; readonly value: string | null }
  | { readonly op: 'cas'; readonly key: string; readonly expected: string | null; readonly value: string }
  /** Appends to the value, so that a duplicate is visible. */
  | { readonly op: 'append'; readonly key: string; readonly value: string }
  | { readonly op: 'clear'; readonly range: KeyRange };
export type MapQuery = { readonly key: string } | { readonly range: KeyRange };
export type MapResponse = string | null | boolean | number | readonly (readonly [string, string])[];

export const mapCodec = jsonCodec<MapCommand, MapResponse, MapQuery, MapResponse>();

const encode = (value: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(value));
const decode = (bytes: Uint8Array): unknown => JSON.parse(new TextDecoder().decode(bytes));

export interface MapApp extends ShardableApp {
  readonly state: ReadonlyMap<string, string>;
}

/** A map of strings, whose state can be split. */
export function mapApp(): MapApp {
  const state = new Map<string, string>();
  const within = (range: KeyRange): [string, string][] =>
    [...state].filter(([key]) => holdsKey(range, key)).sort(([a], [b]) => (a < b ? -1 : 1));
  const app = partedApp(
    {
      apply: (command: MapCommand): MapResponse => {
        if (command.op === 'clear') {
          const keys = within(command.range).map(([key]) => key);
          for (const key of keys) state.delete(key);
          return keys.length;
        }
        const { key, value } = command;
        const old = state.get(key) ?? null;
        if (command.op === 'cas' && old !== command.expected) return false;
        if (value === null) state.delete(key);
        else state.set(key, command.op === 'append' ? `${old ?? ''}${value}` : value);
        return command.op === 'cas' ? true : old;
      },
      query: (query: MapQuery): MapResponse => ('key' in query ? (state.get(query.key) ?? null) : within(query.range)),
      install: async (snapshot: StoredSnapshot | undefined) => {
        const pieces: Uint8Array[] = [];
        if (snapshot !== undefined) for await (const piece of snapshot.read()) pieces.push(piece);
        state.clear();
        if (pieces.length > 0)
          for (const [key, value] of decode(Buffer.concat(pieces)) as [string, string][]) state.set(key, value);
      },
      snapshot: () => {
        const view = encode([...state]);
        return { read: () => [view] };
      },
      keysOfCommand: (command) => (command.op === 'clear' ? command.range : command.key),
      keysOfQuery: (query) => ('key' in query ? query.key : query.range),
      exportKeys: (range, maxBytes) => {
        const taken: [string, string][] = [];
        let bytes = 0;
        for (const entry of within(range)) {
          if (bytes > maxBytes) return { bytes: encode(taken), next: entry[0] };
          taken.push(entry);
          bytes += entry[0].length + entry[1].length;
        }
        return { bytes: encode(taken) };
      },
      importKeys: (range, bytes) => {
        for (const [key] of within(range)) state.delete(key);
        if (bytes !== undefined) for (const [key, value] of decode(bytes) as [string, string][]) state.set(key, value);
      },
    },
    mapCodec,
  );
  return Object.assign(app, { state });
}
