import { KvsClient } from '@lolraft/kvs-client';
import { LockClient } from '@lolraft/lock-client';
import type { ClientTransport } from '@lolraft/raft-core';
import { quickProgram, SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { connect, RaftAppClient, RaftClient } from 'lolraft';
import { shardedTally, tally } from './app.js';
import { TALLY_CODEC } from './raft-app.js';
import { sqliteTally } from './sqlite-app.js';

export interface Connection {
  readonly transport: ClientTransport;
  readonly endpoints: readonly string[];
  readonly credential?: string;
  readonly timeout?: number;
}

/** A client that makes numbered writes, and looks for them. */
export interface Store {
  write(n: number): Promise<unknown>;
  has(n: number): Promise<boolean>;
  close(): Promise<void>;
}

/** A kind of service. */
export interface Kind {
  readonly hasShards: boolean;
  /** More environment variables of its servers. */
  readonly env?: Readonly<Record<string, string>>;
  /** Changes commands as "Your cluster" on the first page says. */
  readonly translate: (commands: string) => string;
  readonly open: (connection: Connection) => Store;
}

export const SHARDS = 4;
/** One key prefix in each shard. */
export const KEY_PREFIXES = ['1', 'c', 'm', 'x'];
const keyOf = (n: number): string => `${KEY_PREFIXES[n % KEY_PREFIXES.length] ?? ''}/${n}`;

function openKvs(connection: Connection): Store {
  const client = new KvsClient(connection);
  return {
    write: (n) => client.put(keyOf(n), 'written'),
    has: async (n) => (await client.get(keyOf(n)))?.version === 1,
    close: () => client.close(),
  };
}

/** The number of namespaces that the writes use. The lock service allows 1,024. */
const NAMESPACES = 1_000;

/** Writes quotas, because a restore keeps those and ends all locks. */
function openLock(connection: Connection): Store {
  const client = new LockClient(connection);
  const namespaceOf = (n: number) => ({ namespace: `space-${n % NAMESPACES}` });
  return {
    write: async (n) => client.setQuotas({ ...(await client.quotas()).quotas, objects: n }, namespaceOf(n)),
    has: async (n) => {
      const { isOwn, quotas } = await client.quotas(namespaceOf(n));
      return isOwn && quotas.objects >= n;
    },
    close: () => client.close(),
  };
}

interface TallyClient {
  readonly commands: { add(key: string): Promise<unknown> };
  readonly queries: { count(key: string): Promise<number> };
  close(): Promise<void>;
}

function tallyStore(client: TallyClient): Store {
  return {
    write: (n) => client.commands.add(keyOf(n)),
    has: async (n) => (await client.queries.count(keyOf(n))) === 1,
    close: () => client.close(),
  };
}

function openRaftApp(connection: Connection): Store {
  const client = new RaftAppClient(new RaftClient(connection), TALLY_CODEC);
  return {
    write: (n) => client.write(keyOf(n)),
    has: async (n) => (await client.read(keyOf(n))) === 1,
    close: () => client.close(),
  };
}

export const APP_MAIN = await quickProgram(new URL('app-main.js', import.meta.url));

function forApp(commands: string): string {
  return commands.replaceAll('kvs serve', `node '${APP_MAIN}'`).replaceAll('KVS_', 'APP_');
}

export const KINDS = {
  kvs: { hasShards: false, translate: (commands) => commands, open: openKvs },
  'kvs with shards': { hasShards: true, translate: (commands) => commands, open: openKvs },
  lock: {
    hasShards: false,
    translate: (commands) => commands.replaceAll('kvs serve', 'lock serve').replaceAll('KVS_', 'LOCK_'),
    open: openLock,
  },
  app: {
    hasShards: false,
    translate: forApp,
    open: ({ endpoints, ...options }) => tallyStore(connect(tally, endpoints, options)),
  },
  'app with shards': {
    hasShards: true,
    translate: forApp,
    open: ({ endpoints, ...options }) => tallyStore(connect(shardedTally, endpoints, options)),
  },
  'app in SQLite': {
    hasShards: false,
    env: { APP_SQLITE: SQLITE_BINDING },
    translate: forApp,
    open: ({ endpoints, ...options }) => tallyStore(connect(sqliteTally, endpoints, options)),
  },
  'app as a RaftApp': { hasShards: false, env: { APP_RAFT_APP: 'true' }, translate: forApp, open: openRaftApp },
} as const satisfies Record<string, Kind>;

export type KindName = keyof typeof KINDS;
