import { copyFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { DeclaredClient } from '@lolraft/app';
import { connect as connectKvs } from '@lolraft/kvs-client';
import { decodeResponse, encodeCommand } from '@lolraft/kvs-client/internal';
import { RaftClient } from '@lolraft/raft-client';
import { type Command, type ProcessCluster, quickModules, SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { connect } from 'lolraft';
import { bin } from '../support/shell.js';
import { APPS, type Stored } from './apps.js';

const LONG = { timeout: 120_000 };
/** Several backups in a run, none of which is deleted. */
const BACKUP = { every: 8_000, keep: 1_000 };
const COMPACTION = { entries: 100, trailingEntries: 10 };

export interface NodeSetup {
  readonly version: number;
  readonly backupTo?: string;
  readonly restore?: { readonly from: string; readonly before: number | undefined };
}

export interface Writer extends AsyncDisposable {
  /** Resolves when the write is acknowledged. */
  write(key: string): Promise<Stored & { readonly index: number }>;
}

/** A kind of service. */
export interface Subject {
  /** The version of the data after a deploy. */
  readonly lastVersion: number;
  command(cluster: ProcessCluster, id: string, setup: NodeSetup): Command;
  writer(endpoints: string[]): Writer;
  read(endpoints: string[]): Promise<Map<string, string>>;
}

export const raftClient = (endpoints: string[]): RaftClient =>
  new RaftClient({ transport: new WsClientTransport(), endpoints, ...LONG });

function declared(kind: keyof typeof APPS, main: string): Subject {
  // All kinds have the same calls.
  const app = APPS[kind][0] as (typeof APPS.memory)[0];
  return {
    lastVersion: 2,
    command(cluster, id, { version, backupTo: to, restore }) {
      const options = {
        id,
        members: Object.fromEntries(cluster.nodes.map((node) => [node.id, node.address])),
        folder: cluster.node(id).dataDir,
        sqlite: kind === 'sqlite' ? SQLITE_BINDING : undefined,
        compaction: COMPACTION,
        backup: to && { to, ...BACKUP },
        restore,
      };
      return [process.execPath, main, kind, String(version), JSON.stringify(options)];
    },
    writer(endpoints) {
      const raft = raftClient(endpoints);
      const write = raft.write.bind(raft);
      let index = 0;
      // A command's result does not have its index.
      raft.write = (async (payload: Uint8Array, options: object) => {
        const response = await write(payload, options);
        ({ index } = response);
        return response;
      }) as RaftClient['write'];
      const client = new DeclaredClient(app, raft, LONG);
      return {
        write: async (key) => ({ ...(await client.commands.add(key)), index }),
        [Symbol.asyncDispose]: () => client.close(),
      };
    },
    async read(endpoints) {
      await using client = connect(app, endpoints, LONG);
      return new Map(await client.queries.all());
    },
  };
}

const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

const KVS: Subject = {
  lastVersion: 1,
  command(cluster, id, { backupTo, restore }) {
    const flags = {
      'snapshot-entries': COMPACTION.entries,
      'snapshot-trailing': COMPACTION.trailingEntries,
      ...(backupTo && { 'backup-to': backupTo, 'backup-every': `${BACKUP.every}ms`, 'backup-keep': BACKUP.keep }),
      restore: restore?.from,
      'restore-before': restore?.before,
    };
    const words = Object.entries(flags).flatMap(([name, value]) => (value === undefined ? [] : `--${name}=${value}`));
    return cluster.serveCommand(bin('kvs'), id, ...words);
  },
  writer(endpoints) {
    const client = raftClient(endpoints);
    return {
      async write(key) {
        const bytes = Buffer.from(key);
        const { index, value } = await client.write(
          encodeCommand({ type: 'put', key: bytes, value: bytes, prevKv: false }),
        );
        return { index, value: `${key} ${decodeResponse(value).revision}`, version: 1 };
      },
      [Symbol.asyncDispose]: () => client.close(),
    };
  },
  async read(endpoints) {
    await using client = connectKvs(endpoints, LONG);
    const rows = new Map<string, string>();
    for await (const { key, value, modRevision } of client.range('all'))
      rows.set(text(key), `${text(value)} ${modRevision}`);
    return rows;
  },
};

export type Subjects = Readonly<Record<'memory' | 'SQLite' | 'calls' | 'kvs', Subject>>;

export async function prepareSubjects(): Promise<Subjects> {
  const modules = await quickModules();
  const at = (name: string): string => path.join(modules, '..', name);
  for (const name of ['app-main.js', 'apps.js']) copyFileSync(new URL(name, import.meta.url), at(name));
  writeFileSync(at('package.json'), '{"type":"module"}');
  const main = at('app-main.js');
  return {
    memory: declared('memory', main),
    SQLite: declared('sqlite', main),
    calls: declared('calls', main),
    kvs: KVS,
  };
}
