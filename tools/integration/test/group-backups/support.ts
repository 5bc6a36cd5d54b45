import { mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { connectionOf } from '@lolraft/cli';
import { type RaftApp } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { run } from '@lolraft/raftctl';
import { freePorts, LocalCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type RaftAppNode, type RaftAppStartOptions, start } from 'lolraft';
import { afterEach, beforeEach } from 'mocha';

export const IDS = ['n1', 'n2', 'n3'];
/** The groups whose app fails to take a snapshot, and those whose serving instance cannot be made. */
export const [unsavable, unopenable] = [new Set<string>(), new Set<string>()];

/** An app whose state is the last command. */
export function register({ group, folder }: { readonly group: string; readonly folder: string }): RaftApp {
  if (unopenable.has(group) && path.basename(folder).startsWith('group-')) throw new Error('not now');
  let state = '';
  return {
    apply: (commands) => commands.map(({ payload }) => Buffer.from((state = Buffer.from(payload).toString()))),
    query: () => Buffer.from(state),
    async install(snapshot) {
      state = snapshot === undefined ? '' : await text(snapshot.read());
      if (state === 'refused') throw new Error('not this state');
    },
    snapshot() {
      const bytes = Buffer.from(state);
      return {
        async *read() {
          if (unsavable.has(group)) throw new Error('secret');
          yield bytes;
        },
      };
    },
  };
}

/** The cluster of the running test. */
export let cluster: LocalCluster<RaftAppNode>;
type Options = Partial<RaftAppStartOptions>;
export const node = (id = 'n1'): RaftAppNode => cluster.nodes.get(id) ?? expect.fail(`${id} does not run`);
export const write = (group: string, value: string) => node().group(group).write(Buffer.from(value));
export const read = async (group: string, id = 'n1'): Promise<string> =>
  Buffer.from(await node(id).group(group).read(new Uint8Array())).toString();
export const backup = (more: object = {}): Options => ({
  backup: { to: cluster.path('archive'), logInterval: 200, ...more },
});
export const archived = (pattern: RegExp): string[] =>
  readdirSync(cluster.path('archive'), { recursive: true, encoding: 'utf8' }).filter((name) => pattern.test(name));
export const backupsOf = (group: string): string[] =>
  archived(new RegExp(`^groups.*[/\\\\]${group}[/\\\\]\\d+-\\d+-\\w+-\\d+$`));
/** Resolves once the archive has the present state of a group. The next backup may have been read already. */
export async function isSavedAgain(group: string): Promise<void> {
  const since = Date.now();
  const isNew = (name: string): boolean => Number.parseInt(path.basename(name), 10) > since;
  await until(() => backupsOf(group).filter(isNew).length >= 2, `a new backup of ${group}`);
}

const lists = (): string[] => archived(/^all-groups.*-\w{8}-\d+$/);
export const isListed = (group: string, state: string): Promise<void> =>
  until(() => {
    const texts = lists().map((name) => gunzipSync(readFileSync(path.join(cluster.path('archive'), name))));
    return texts.some((each) => each.includes(`["${group}",{"state":"${state}"`));
  }, `${group} is listed as ${state}`);

export const mainIsArchived = (): Promise<void> =>
  until(() => archived(/^verified/).some((name) => name.split(path.sep).length === 3), 'main is archived');

export async function votersOf(group: string): Promise<string[]> {
  const { members } = (await node().client.group(group).status()).membership;
  return members.flatMap(({ id, role }) => (role === 'voter' ? hostOfReplica(id) : [])).sort();
}

export async function raftctl(...args: string[]): Promise<{ code: number; said: string }> {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  const terminal = {
    isWatched: false,
    canAsk: false,
    drained: () => Promise.resolve(),
    print,
    note: print,
    progress: () => undefined,
    ask: () => Promise.resolve(''),
  };
  const endpoints = args[0] === 'archive' ? [] : ['--endpoints', cluster.members['n1'] ?? ''];
  const code = await run([...args, ...endpoints], { terminal, connect: connectionOf });
  return { code, said: lines.join('\n') };
}

export async function succeeds(...args: string[]): Promise<string> {
  const { code, said } = await raftctl(...args);
  expect(code, said).to.equal(0);
  return said;
}

export async function startAll(options: Options = {}): Promise<void> {
  const base = { cluster: 'tenants', app: register, groups: [], consensus: { rest: true }, timeout: 60_000 };
  const startOne = async (id: string) => cluster.adopt(await start({ ...cluster.options(id), ...base, ...options }));
  await Promise.all(Object.keys(cluster.members).map(startOne));
}

export async function setMembers(ids: readonly string[]): Promise<void> {
  const ports = await freePorts(ids.length);
  cluster.members = Object.fromEntries(ids.map((id, i) => [id, `ws://127.0.0.1:${ports[i]}`]));
}

export async function loseAllDisks(): Promise<void> {
  const ids = Object.keys(cluster.members);
  await Promise.all(ids.map((id) => cluster.stop(id)));
  for (const id of ids) rmSync(cluster.path(id), { recursive: true });
}

/** Restores the cluster with `raftctl init`, and returns the output of that command. */
export async function restore(from: readonly string[], options: Options = {}): Promise<string> {
  const [said] = await Promise.all([
    succeeds('init', '--from', ...from),
    startAll({ bootstrap: 'manual', ...options }),
  ]);
  return said;
}

/** Both `archive verify` and `init --from` fail, and no group begins empty. The restored cluster then runs. */
export async function expectIncomplete(from: string, cause: RegExp): Promise<void> {
  const verified = await raftctl('archive', 'verify', from);
  const [restored] = await Promise.all([raftctl('init', '--from', from), startAll({ bootstrap: 'manual' })]);
  for (const { code, said } of [verified, restored, await raftctl('status')]) {
    expect(code, said).not.to.equal(0);
    expect(said).to.match(cause);
  }
  const [refused] = await Promise.allSettled([node().createGroup('empty', { timeout: 300 })]);
  expect(refused).to.nested.include({ 'reason.code': 'UNAVAILABLE' });
}

export async function createWithData(...groups: string[]): Promise<void> {
  await Promise.all(
    groups.map((group) =>
      node()
        .createGroup(group)
        .then(() => write(group, `of ${group}`)),
    ),
  );
}

export async function save(): Promise<string> {
  const file = cluster.path('all.backup');
  await succeeds('snapshot', 'save', file, '--force');
  return file;
}

/** Gives each test of a suite a cluster of one member, which is not started. */
export function useCluster(): void {
  beforeEach(async () => {
    cluster = new LocalCluster<RaftAppNode>();
    for (const set of [unsavable, unopenable]) set.clear();
    mkdirSync(cluster.path('archive'));
    await setMembers(['n1']);
  });
  afterEach(() => cluster[Symbol.asyncDispose]());
}
