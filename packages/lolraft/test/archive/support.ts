import { rejects } from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { listBackups, readArchivedWrites, storesOf, type Segment, segmentsAfter } from '@lolraft/node/internal';
import { type Archive, DEFAULT_GROUP, SnapshotStoreError, type OptionsInput } from '@lolraft/raft-core';
import { FsArchive } from '@lolraft/snapshot-fs';
import { freePort, LocalCluster, until } from '@lolraft/tool-process-kit';
import { type DeclaredNode, defineApp, effect, type NodeOptions, start, Table } from '../../src/index.js';

/** Each row has a random id, so a replay at other indexes would differ. */
export const notesWith = (suffix = '') =>
  defineApp({
    name: 'notes',
    state: () => ({ rows: new Table<number, string>() }),
    effects: { mail: effect<string>() },
    commands: {
      add: ({ rows }, text: string, { uuid }) => void rows.set(rows.size, `${text}${suffix} ${uuid()}`),
      later(_, delay: number, { after, emit }) {
        after(delay, 'add', 'timer');
        emit('mail', 'hello');
      },
    },
    queries: { all: ({ rows }) => [...rows.values()] },
  });
export const notes = notesWith();
export type Notes = DeclaredNode<typeof notes>;

const historyOf = (node: Notes): string => `${node.raft.status().clusterId}-0`;

/** A folder whose requests can fail, or hang. It lists in descending order. */
export class FaultyArchive extends FsArchive {
  refuses: ((request: 'get' | 'list' | 'delete', name: string) => boolean) | undefined;
  fault: ((name: string) => 'fail' | 'hang' | undefined) | undefined;

  override async put(...[name, bytes, signal]: Parameters<Archive['put']>): Promise<void> {
    if (this.fault?.(name) === 'fail') throw new SnapshotStoreError('access is denied', { retryable: false });
    await until(() => this.fault?.(name) !== 'hang' || signal?.aborted, 'the archive responds');
    return super.put(name, bytes, signal);
  }

  override async *get(name: string, signal?: AbortSignal) {
    this.#check('get', name);
    yield* super.get(name, signal);
  }

  override async *list(folder: string, signal?: AbortSignal) {
    this.#check('list', folder);
    const names: string[] = [];
    for await (const name of super.list(folder, signal)) names.push(name);
    yield* names.reverse();
  }

  override async delete(name: string, signal?: AbortSignal): Promise<void> {
    this.#check('delete', name);
    await super.delete(name, signal);
  }

  #check(request: 'get' | 'list' | 'delete', name: string): void {
    if (this.refuses?.(request, name)) throw new SnapshotStoreError(`${request} is denied`, { retryable: false });
  }
}

/** Nodes with an archive. */
export class ArchivedCluster extends LocalCluster<Notes> {
  readonly archive = new FaultyArchive(this.path('archive'));
  readonly backup = { to: this.archive, logInterval: 20 };

  async useMembers(...ids: string[]): Promise<this> {
    this.members = {};
    for (const id of ids) this.members[id] = `ws://127.0.0.1:${await freePort()}`;
    return this;
  }

  async start(
    id = 'n1',
    options: OptionsInput<Partial<Omit<NodeOptions, 'id' | 'members'>>> & Partial<Pick<NodeOptions, 'members'>> = {},
    app = notes,
  ): Promise<Notes> {
    const consensus = { checkInterval: 20 };
    return this.adopt(await start({ ...this.options(id), consensus, backup: this.backup, app, ...options }));
  }

  /** Checks that a node logs `text`, and does not start. */
  async waits(text: string, options: Parameters<ArchivedCluster['start']>[1] = {}): Promise<void> {
    const stop = new AbortController();
    const log = (line: string): void => {
      if (line.includes(text)) setImmediate(() => stop.abort());
    };
    await rejects(this.start('n1', { ...options, log, signal: stop.signal }), { code: 'ABORTED' });
  }

  async loseDisks(): Promise<void> {
    for (const id of Object.keys(this.members)) {
      await this.stop(id);
      rmSync(this.path(id), { recursive: true, force: true });
    }
  }

  /** The rows of a new cluster of one node. */
  async restored(target: object = {}, app = notes): Promise<string[]> {
    const options = { ...this.options('restored'), members: { restored: 'ws://127.0.0.1:0' } };
    try {
      await using node = await start({ ...options, app, drill: true, restore: { from: this.archive, ...target } });
      return await node.queries.all();
    } finally {
      rmSync(options.folder, { recursive: true, force: true });
    }
  }

  backups(): ReturnType<typeof listBackups> {
    return listBackups(this.archive);
  }

  /** The oldest first. */
  segments(node: Notes): Promise<Segment[]> {
    return segmentsAfter(this.archive, historyOf(node), 0);
  }

  /** Waits until the archive has all that the node has applied, and returns the name of its history. */
  async archived(node: Notes): Promise<string> {
    const { appliedIndex, clusterId: cluster, term } = node.raft.status();
    const end = await until(async () => {
      const stores = storesOf(node.raft.host.group(DEFAULT_GROUP).configuration);
      const found = await readArchivedWrites(this.archive, { cluster, term, stores, group: DEFAULT_GROUP }, 30_000);
      return found !== null && 'history' in found && found.positions![0]!.index >= appliedIndex ? found : undefined;
    }, `entry ${appliedIndex} is archived`);
    return end.history;
  }

  /** Adds a row after a first backup, and returns the index of its entry. */
  async add(node: Notes, text: string): Promise<number> {
    await until(async () => (await this.backups()).length > 0, 'the first backup');
    const indexes: number[] = [];
    const stop = node.raft.events.on('writesProposed', ({ firstIndex }) => indexes.push(firstIndex));
    await node.commands.add(text);
    stop();
    return indexes.at(-1)!;
  }
}

export const problemOf = (node: Notes): string =>
  node
    .health()
    .problems.filter((text) => /^(archive|history)/.test(text))
    .join();

export const reports = (node: Notes, text: string): Promise<unknown> =>
  until(
    () => problemOf(node).includes(text),
    () => `"${text}" is in "${problemOf(node)}"`,
  );
