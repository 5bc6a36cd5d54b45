// What `start` and `serve` do for each kind of store, options, peer and archive. `start-outcomes/*.txt` has the
// outcomes. They decide whether an empty cluster replaces real data, so a changed row needs a reason.
import { cpSync, createWriteStream, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { checkSettings, serve } from '@lolraft/cli/node';
import type { NodeApp } from '@lolraft/cli/serve';
import { listBackups } from '@lolraft/node/internal';
import {
  clusterId,
  DEFAULT_GROUP,
  nodeId,
  type RaftApp,
  RaftError,
  RaftHost,
  type RaftStorage,
  RESTORE_GAP,
} from '@lolraft/raft-core';
import { clusterNameService } from '@lolraft/raft-client/client/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import { MemoryStorage } from '@lolraft/storage-memory';
import { freePorts, LocalCluster, until } from '@lolraft/tool-process-kit';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { openStorage, start } from 'lolraft';
import { after, before, describe, it } from 'mocha';
import { pino } from 'pino';

const NAME = 'table';
const OTHER_ID = 'b'.repeat(32);
const RECORDED_ID = 'c'.repeat(32);

const OPTIONS = ['auto', 'manual', 'join', 'clusterId', 'restore', 'manual+restore', 'restoreIfEmpty'] as const;
/** `oneTransport` is the automatic bootstrap of a node that cannot listen while it waits. */
type Options = (typeof OPTIONS)[number] | 'oneTransport';

/** n2 is down, or runs the cluster that the options describe, or another one. With `sole`, n1 is the only member. */
const SURROUNDINGS = ['down', 'own', 'other', 'sole', 'down+backup', 'own+backup', 'sole+backup'] as const;
type Surroundings = (typeof SURROUNDINGS)[number];

const STORES = {
  new: SURROUNDINGS,
  bound: ['down', 'own', 'down+backup'],
  foreign: ['down'],
  vacated: ['down+backup'],
  joining: ['down+backup', 'other'],
  prepared: ['down+backup', 'other'],
  recorded: ['down+backup'],
  restoring: ['down+backup', 'other'],
  used: ['down+backup', 'other'],
  restored: ['down+backup'],
} as const;

const app = (): RaftApp => ({
  apply: (commands) => commands.map(({ payload }) => payload),
  query: (request) => request,
  install: () => undefined,
  snapshot: () => ({ read: () => [Uint8Array.of(1)] }),
});

interface Launch {
  readonly id: string;
  readonly folder: string;
  readonly members: Record<string, string>;
  readonly options: Options;
  readonly file: string;
  readonly archive: string | undefined;
  readonly ownId: string;
  readonly hasPeer: boolean;
  readonly restoreIndex?: number;
  readonly log: (line: string) => void;
  readonly signal: AbortSignal;
}

interface Node {
  readonly host: RaftHost;
  close(): Promise<void>;
}

async function byStart({ id, folder, members, options, file, archive, ownId, log, signal }: Launch): Promise<Node> {
  const node = await start({
    ...{ id, folder, members, log, signal, app, cluster: NAME, endOnSignals: false },
    ...(options.includes('manual') && { bootstrap: 'manual' }),
    ...(options.endsWith('restore') && { restore: file }),
    ...(options === 'join' && { join: true }),
    ...(options === 'clusterId' && { clusterId: ownId }),
    ...(options === 'oneTransport' && {
      transport: new WsTransport({ listen: new URL(members[id]!).host }),
      clientTransport: new WsClientTransport(),
    }),
    ...(archive !== undefined && { backup: { to: archive, restoreIfEmpty: options === 'restoreIfEmpty' } }),
  });
  return { host: node.raft.host, close: () => node.close() };
}

const SERVED: NodeApp = {
  name: NAME,
  variables: 'TABLE',
  what: 'an app of this test',
  settings: [],
  check: () => ({}),
  compose: () => ({ group: () => ({ app: app() }), barrier: (group, call) => group.read(new Uint8Array(), call) }),
};

function byServe(launch: Launch): Promise<Node> {
  const { id, folder, members, options, file, archive, ownId, hasPeer, restoreIndex, log, signal } = launch;
  const settings = checkSettings(SERVED, {
    ...{ id, members, dataDir: folder, drainDelay: 0, restoreIndex },
    ...(options.includes('manual') && { bootstrap: 'manual' }),
    ...(options.endsWith('restore') && { restore: file }),
    ...(options === 'join' && { join: members['n2'] ?? members[id], joinTimeout: hasPeer ? 60_000 : 1 }),
    ...(options === 'clusterId' && { clusterId: ownId }),
    ...(archive !== undefined && { backupTo: archive, backupRestoreIfEmpty: options === 'restoreIfEmpty' }),
  });
  return serve(SERVED, settings, pino({}, { write: log }), signal);
}

/** The log line after which a node does nothing more by itself. */
function lastWords(options: Options): RegExp {
  if (options === 'restoreIfEmpty') return /this node waits to create its cluster/;
  return /this node waits for its cluster|so no empty cluster is created|damaged-directory/;
}

for (const [name, launch, allOptions] of [
  ['start', byStart, [...OPTIONS, 'oneTransport']],
  ['serve', byServe, OPTIONS],
] as const)
  describe(`the outcomes of ${name}`, function () {
    this.timeout(300_000);
    const files = new LocalCluster();
    let [n1, n2, ownId] = ['', '', ''];
    const storedIds = new Map<string, string>();

    const run = (folder: string, options: Options, more?: Partial<Launch>): Promise<Node> =>
      (more?.restoreIndex === undefined ? launch : byServe)({
        ...{ id: 'n1', folder: files.path(folder), members: { n1, n2 }, options, ownId, hasPeer: false },
        ...{ file: files.path('backup'), archive: undefined, log: () => undefined },
        signal: new AbortController().signal,
        ...more,
      });

    async function change(store: string, work: (storage: RaftStorage) => Promise<unknown>): Promise<void> {
      const storage = await openStorage(files.path(store), {});
      await storage.load();
      await work(storage).finally(() => storage.close());
    }

    async function leave(store: string, options: Options, withPeer = false, more?: Partial<Launch>): Promise<void> {
      const starts = [run(store, options, more), ...(withPeer ? [run(`${store}-n2`, options, { id: 'n2' })] : [])];
      const nodes = await Promise.all(starts);
      const { host } = nodes[0]!;
      if (withPeer) {
        const isBound = (): boolean => host.status()[0]!.membership.members.every(({ store: id }) => id !== undefined);
        await until(isBound, 'a leader has bound the members');
      }
      storedIds.set(store, host.clusterId);
      await Promise.all(nodes.map((node) => node.close()));
    }

    async function makeBackups(): Promise<void> {
      const archive = new FsArchive(files.path('archive'));
      mkdirSync(archive.location);
      const node = await run('source', 'auto', { members: { n1 }, archive: archive.location });
      const backup = await until(async () => (await listBackups(archive))[0], 'the first backup');
      await node.close();
      await pipeline(archive.get(backup.name), createWriteStream(files.path('backup')));
    }

    before(async () => {
      [n1 = '', n2 = ''] = (await freePorts(2)).map((port) => `ws://127.0.0.1:${port}`);
      await makeBackups();
      await leave('prepared', 'auto');
      ownId = storedIds.get('prepared')!;
      await leave('joining', 'clusterId');
      // Only with a fixed index, or in 0.4.0, does a member store its backup before all members run.
      await leave('restoring', 'restore', false, { restoreIndex: 2 * RESTORE_GAP });
      await leave('used', 'auto', true);
      await leave('restored', 'restore', true);
      await change('new', async () => undefined);
      await change('bound', (storage) => storage.bind({ cluster: clusterId(ownId), node: nodeId('n1') }));
      await change('foreign', (storage) => storage.bind({ cluster: clusterId(ownId), node: nodeId('n9') }));
      cpSync(files.path('used'), files.path('vacated'), { recursive: true });
      await change('vacated', (storage) => storage.removeGroup(DEFAULT_GROUP));
      const storage = await openStorage(files.path('recorded'), {});
      const members = [
        { id: 'n1', address: n1, initialStore: (await storage.load()).store },
        { id: 'n2', address: n2, initialStore: 'd'.repeat(32) },
      ];
      await (await hostOf('n1', n1, RECORDED_ID, storage, members)).close();
      storedIds.set('recorded', RECORDED_ID);
    });
    after(() => files[Symbol.asyncDispose]());

    function hostOf(
      id: string,
      address: string,
      cluster: string,
      storage: RaftStorage,
      members: readonly { id: string; address: string; initialStore: string }[],
    ): Promise<RaftHost> {
      return RaftHost.start({
        ...{ id, storage, members, cluster: { id: cluster }, initial: 'new', groups: { main: { app: app() } } },
        transport: new WsTransport({ listen: new URL(address).host }),
        services: [clusterNameService(cluster === OTHER_ID ? 'another' : NAME)],
      });
    }

    /** Starts a peer as the only member of its cluster, so that it changes no store of n1. */
    async function startPeer(cluster: string): Promise<RaftHost> {
      const storage = new MemoryStorage();
      const members = [{ id: 'n2', address: n2, initialStore: (await storage.load()).store }];
      const host = await hostOf('n2', n2, cluster, storage, members);
      await until(() => host.status()[0]!.commitIndex > 0, 'n2 leads');
      return host;
    }

    function describeHost(store: string, host: RaftHost): string {
      const ids = { own: ownId, other: OTHER_ID, stored: storedIds.get(store) };
      const [id = 'fresh'] = Object.entries(ids).find(([, each]) => each === host.clusterId) ?? [];
      const { membership, snapshotIndex } = host.status()[0]!;
      const state = snapshotIndex >= RESTORE_GAP ? 'restored' : membership.members.length > 0 ? 'member' : 'blank';
      return `${state}, ${id} id`;
    }

    async function outcomeOf(store: string, options: Options, surroundings: Surroundings): Promise<string> {
      for (const each of ['node', 'to']) rmSync(files.path(each), { recursive: true, force: true });
      cpSync(files.path(store), files.path('node'), { recursive: true });
      const hasBackup = surroundings.endsWith('+backup');
      if (hasBackup) cpSync(files.path('archive'), files.path('to'), { recursive: true });
      else mkdirSync(files.path('to'));
      const stop = new AbortController();
      try {
        const node = await run('node', options, {
          ...(surroundings.startsWith('sole') && { members: { n1 } }),
          ...{ archive: files.path('to'), hasPeer: /^(own|other)/.test(surroundings), signal: stop.signal },
          log(line) {
            if (lastWords(options).test(line)) setImmediate(() => stop.abort());
          },
        });
        const outcome = describeHost(store, node.host);
        await node.close();
        return outcome;
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
        return error.code === 'ABORTED' ? 'waits' : error.code;
      }
    }

    for (const surroundings of SURROUNDINGS)
      it(`are as recorded with the surroundings "${surroundings}"`, async () => {
        const [peerName] = surroundings.split('+');
        const cluster = peerName === 'own' ? ownId : peerName === 'other' ? OTHER_ID : undefined;
        const peer = cluster === undefined ? undefined : await startPeer(cluster);
        const rows: string[] = [];
        try {
          for (const [store, cases] of Object.entries<readonly Surroundings[]>(STORES))
            for (const options of cases.includes(surroundings) ? allOptions : []) {
              const outcome = await outcomeOf(store, options, surroundings);
              rows.push(`${surroundings.padEnd(13)}${store.padEnd(11)}${options.padEnd(16)}${outcome}`);
            }
        } finally {
          await peer?.close();
        }
        const table = new URL(`../../test/start-outcomes/${name}.txt`, import.meta.url);
        const lines = readFileSync(table, 'utf8').split('\n');
        expect(rows).to.deep.equal(lines.filter((line) => line.startsWith(`${surroundings} `)));
      });
  });
