import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import type { Cluster, Program } from './cluster.js';
import { ROOT } from './fixtures.js';

type BackupFlag = `backup-${'to' | 'every' | 'keep' | 'log-interval'}`;
/** Flags of `serve`, without their dashes. */
export type Flags = Readonly<Partial<Record<'storage' | 'bootstrap' | 'restore' | 'restore-at' | BackupFlag, string>>>;

/** A service whose data directories are kept as fixtures. */
export interface Service {
  readonly name: string;
  readonly isSharded: boolean;
  /** Whether today's program is a declared app. If its data has a log of calls, that must end by itself. */
  readonly isDeclared?: boolean;
  /** The storages that are recorded. The default is `wal` alone, because a storage does not know its app. */
  readonly storages?: readonly string[];
  /** Takes only checkpoints of kvs. A node that cannot read one then has no snapshot to fall back on. */
  readonly hasOnlyCheckpoints?: boolean;
  /** The command that saves its backup, if one is recorded. */
  readonly backupTool?: Program;
  /** `storage` creates a new cluster, and `restore` does so from a backup. Otherwise each node opens its directory. */
  start(cluster: Cluster, options?: Flags): Promise<void>;
  /** Writes what the snapshots will hold. */
  fill(cluster: Cluster): Promise<void>;
  /** Writes a little more. Each call changes what `contents` returns. */
  write(cluster: Cluster): Promise<void>;
  /** All that clients can read, as text. */
  contents(cluster: Cluster): Promise<string>;
  /** Reads an old revision, which a backup lacks. */
  history?(cluster: Cluster): Promise<string>;
  /** Restarts a new cluster with the second version of its app. */
  upgrade?(cluster: Cluster): Promise<void>;
  /** Lets all waiting timers, effects and cron jobs run. @throws unless each has done its work. */
  finish?(cluster: Cluster): Promise<void>;
}

function serve(program: Program, ...flags: readonly string[]): Service['start'] {
  return (cluster, options = {}) =>
    cluster.start(program, (id, dataDir) => [
      ...['serve', '--id', id, '--members', cluster.memberList, '--data-dir', dataDir, ...flags],
      ...Object.entries(options).flatMap(([name, value]) => [`--${name}`, value]),
    ]);
}

/** The input of `kvs load`: keys from all over the key space. */
function keyValues(count: number, value: string): string {
  const line = (i: number): string =>
    JSON.stringify({ key: `${'3aemqy'.charAt(i % 6)}/${i}`, value: `${value} ${i}${' ü'.repeat(i % 4)}` });
  return Array.from({ length: count }, (_, i) => `${line(i)}\n`).join('');
}

function kvs(name: string, isSharded: boolean): Service {
  return {
    name,
    isSharded,
    start: isSharded ? serve('kvs', '--shards', '2') : serve('kvs'),
    async fill(cluster) {
      await cluster.run('kvs', ['put', 'first', 'one']);
      await cluster.run('kvs', ['load'], keyValues(60, 'old'));
      await cluster.run('kvs', ['put', 'first', 'two']);
      await cluster.run('kvs', ['del', '--prefix', 'e/1']);
      const lease = await cluster.run('kvs', ['lease', 'grant', '24h']);
      await cluster.run('kvs', ['put', 'leased', 'yes', '--lease', lease.trim()]);
    },
    async write(cluster) {
      await cluster.run('kvs', ['load'], keyValues(12, 'new'));
    },
    contents: (cluster) => cluster.run('kvs', ['range', '--json']),
  };
}

const firstValue = (cluster: Cluster): Promise<string> => cluster.run('kvs', ['get', 'first', '--revision', '2']);

/** Values of over 1 KiB are kept in files. */
const large = (word: string): string => word.repeat(400);
const hashLarge = (text: string): string =>
  text.replaceAll(/\w{1024,}/g, (value) => createHash('sha256').update(value).digest('base64'));

const kvsValues: Service = {
  name: 'kvs-values',
  isSharded: false,
  storages: ['wal', 'rocksdb'],
  hasOnlyCheckpoints: true,
  backupTool: 'kvs',
  start: serve('kvs'),
  async fill(cluster) {
    await cluster.run('kvs', ['put', 'first', large('one')]);
    await cluster.run('kvs', ['load'], keyValues(12, large('old')));
    await cluster.run('kvs', ['put', 'first', 'two']);
    await cluster.run('kvs', ['del', 'e/8']);
    const lease = await cluster.run('kvs', ['lease', 'grant', '24h']);
    await cluster.run('kvs', ['put', 'leased', large('yes'), '--lease', lease.trim()]);
  },
  async write(cluster) {
    await cluster.run('kvs', ['load'], keyValues(4, large('new')));
  },
  contents: async (cluster) => hashLarge(await cluster.run('kvs', ['range', '--json'])),
  history: async (cluster) => hashLarge(await firstValue(cluster)),
};

/** Takes a lock and dies with it, so that the lock stays held. Its name is the number of the locks before it. */
async function holdLock(cluster: Cluster, ...flags: readonly string[]): Promise<void> {
  const name = `lock-${(await cluster.run('lock', ['ls', '--json'])).split('\n').length - 1}`;
  try {
    await cluster.run('lock', ['run', name, '--ttl', '1h', ...flags, '--', 'sh', '-c', 'kill -KILL $PPID']);
  } catch (error) {
    if (!(error instanceof Error && 'signal' in error && error.signal === 'SIGKILL')) throw error;
  }
}

const lock: Service = {
  name: 'lock',
  isSharded: false,
  start: serve('lock'),
  async fill(cluster) {
    await cluster.run('lock', ['run', 'released', '--', 'true']);
    await holdLock(cluster);
    await holdLock(cluster, '--shared');
    await holdLock(cluster, '--permits', '5', '--weight', '2');
  },
  write: (cluster) => holdLock(cluster),
  async contents(cluster) {
    // Holders and fencing tokens: of a lock in the snapshot, and of one in the log after it.
    const commands = [['ls'], ['info', 'lock-2'], ['info', 'lock-3']];
    return (await Promise.all(commands.map((args) => cluster.run('lock', [...args, '--json'])))).join('');
  },
};

const tokenFile = (cluster: Cluster): string => path.join(cluster.folder, 'last-token');

/** Takes a lock, and changes a quota. @throws unless its fencing token is above all earlier ones. */
async function takeToken(cluster: Cluster): Promise<void> {
  const last = Number(readFileSync(tokenFile(cluster), 'utf8'));
  const token = Number(await cluster.run('lock', ['run', 'job', '--', 'printenv', 'LOL_LOCK_TOKEN']));
  assert(token > last, `the token ${token} is not above ${last}`);
  writeFileSync(tokenFile(cluster), String(token));
  await cluster.run('lock', ['quota', `waiters=${1 + (token % 9_999_991)}`]);
}

/** The lock service's quotas and token order, which outlive a restore or a recovery. Both end all sessions. */
const lockTokens: Service = {
  name: 'lock-tokens',
  isSharded: false,
  storages: [],
  start: serve('lock'),
  async fill(cluster) {
    writeFileSync(tokenFile(cluster), '0');
    await cluster.run('lock', ['quota', 'sessions=77']);
  },
  write: takeToken,
  // Cluster version 11, which a restore reaches, must raise the default of `sessionRequests`, and no lower one may.
  // The recordings have the former default.
  async contents(cluster) {
    const quotas = (): Promise<string> => cluster.run('lock', ['quota', '--json']);
    if ((await cluster.statuses()).every(({ clusterVersion }) => clusterVersion < 11)) return await quotas();
    const raised = '"sessionRequests":65536';
    await until(async () => (await quotas()).includes(raised), 'the default of sessionRequests has risen');
    return (await quotas()).replace(raised, '"sessionRequests":1024');
  },
};

function app(name: string, program: Program, isSharded: boolean, ...variant: readonly string[]): Service {
  return {
    name,
    isSharded,
    start: serve(program, ...variant),
    async fill(cluster) {
      await cluster.run(program, ['write', '40', ...variant]);
    },
    async write(cluster) {
      await cluster.run(program, ['write', '10', ...variant]);
    },
    contents: (cluster) => cluster.run(program, ['read', ...variant]),
  };
}

/** A keyed app. Like a user's program, it has a copy of the example that replaces `keyedApp`. */
const keyedApp: Service = {
  ...app('keyed-app', 'stock.mjs', true),
  async start(cluster, options) {
    cpSync(path.join(ROOT, 'examples/dist/keyed'), cluster.file('keyed'), { recursive: true });
    writeFileSync(cluster.file('keyed/package.json'), '{ "type": "module" }\n');
    await serve('stock.mjs')(cluster, options);
  },
};

/** While this file exists, servers and clients run the first version. */
export const marker = (cluster: Cluster): string => cluster.file('first-version');

/** See `fixtures/programs/declared.mjs`. */
function declaredApp(name: string, program: Program, isSharded: boolean): Service {
  return {
    ...app(name, program, isSharded),
    isDeclared: true,
    backupTool: 'raftctl',
    async start(cluster, options) {
      if (options?.storage !== undefined) writeFileSync(marker(cluster), '');
      await serve(program)(cluster, options);
    },
    async fill(cluster) {
      await cluster.run(program, ['write', '6']);
    },
    async upgrade(cluster) {
      await cluster.stop();
      rmSync(marker(cluster));
      await serve(program)(cluster);
      await cluster.run(program, ['upgraded']);
    },
    async finish(cluster) {
      await cluster.run(program, ['finish']);
    },
  };
}

/** See `fixtures/programs/ledger.mjs`. */
export function ledger(...variant: readonly ('sqlite' | 'shards' | 'dev' | 'changes' | 'keyless')[]): Service {
  const call = (cluster: Cluster, ...args: string[]): Promise<string> =>
    cluster.run('ledger.mjs', [...args, ...variant]);
  const write = async (cluster: Cluster): Promise<void> => {
    await call(cluster, 'write', '2');
  };
  return {
    name: ['ledger', ...variant].join('-'),
    isSharded: variant.includes('shards'),
    isDeclared: true,
    async start(cluster, options) {
      await serve('ledger.mjs', ...variant)(cluster, options);
    },
    fill: write,
    write,
    contents: (cluster) => call(cluster, 'read'),
    async finish(cluster) {
      await call(cluster, 'finish');
    },
  };
}

/** A ledger that has logged changes from its start. Its second build has a migration. */
function changesLedger(...variant: readonly ('keyless' | 'sqlite')[]): Service {
  const service = ledger('changes', ...variant);
  return {
    ...service,
    backupTool: 'raftctl',
    async start(cluster, options) {
      if (options?.storage !== undefined) writeFileSync(marker(cluster), '');
      await service.start(cluster, options);
    },
    async upgrade(cluster) {
      await cluster.stop();
      rmSync(marker(cluster));
      await service.start(cluster);
    },
  };
}

export type TallyVariant = readonly ('sqlite' | 'shards' | 'versions' | 'random')[];

/** See `fixtures/programs/tally.mjs`. */
export function tally(...variant: TallyVariant): Service {
  const service = app(['tally', ...variant].join('-'), 'tally.mjs', variant.includes('shards'), ...variant);
  return {
    ...service,
    isDeclared: true,
    async start(cluster, options) {
      await service.start(cluster, options);
    },
    fill: (cluster) => service.write(cluster),
    async finish(cluster) {
      await cluster.run('tally.mjs', ['finish', ...variant]);
    },
  };
}

/** See `fixtures/programs/journals.mjs`. */
export const groups = app('groups', 'journals.mjs', false, 'groups');

/** See `fixtures/programs/alarm.mjs`. Its contents are the keys of its effects. Only a backup is recorded. */
export const overdueTimer: Service = { ...app('overdue-timer', 'alarm.mjs', false), isDeclared: true, storages: [] };

/** The starter as a service. Call `installStarter` before it starts. */
export const starter: Service = { ...app('starter', 'starter.mjs', false), isDeclared: true };

export const SERVICES: readonly Service[] = [
  { ...kvs('kvs', false), history: firstValue },
  { ...kvs('kvs-shards', true), backupTool: 'kvs' },
  kvsValues,
  lock,
  lockTokens,
  { ...app('class-app', 'bank.mjs', false), isDeclared: true },
  keyedApp,
  { ...app('composed-app', 'composed.mjs', false), storages: ['rocksdb'] },
  { ...app('raft-app', 'journals.mjs', false), backupTool: 'raftctl' },
  declaredApp('declared-app', 'shop.mjs', false),
  { ...declaredApp('declared-shards', 'shop-shards.mjs', true), storages: ['wal', 'rocksdb'] },
  declaredApp('sqlite-app', 'shop-sqlite.mjs', false),
  ledger(),
  ledger('sqlite'),
  ledger('shards'),
  changesLedger(),
  changesLedger('sqlite'),
  changesLedger('keyless'),
  changesLedger('keyless', 'sqlite'),
  overdueTimer,
];

export function serviceNamed(name: string): Service {
  const service = SERVICES.find((each) => each.name === name);
  if (service === undefined) throw new Error(`there is no service ${name}`);
  return service;
}
