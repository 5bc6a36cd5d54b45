import { type Cluster, MEMBER_LIST, type Program } from './cluster.js';

/** A service whose data directories are kept as fixtures. */
export interface Service {
  readonly name: string;
  readonly isSharded: boolean;
  /** Without `storage`, each node detects the storage of its directory. */
  start(cluster: Cluster, storage?: string): Promise<void>;
  /** Writes what the snapshots will hold. */
  fill(cluster: Cluster): Promise<void>;
  /** Writes a little more. Each call changes what `contents` returns. */
  write(cluster: Cluster): Promise<void>;
  /** All that clients can read, as text. */
  contents(cluster: Cluster): Promise<string>;
}

function serve(program: Program, ...flags: readonly string[]): Service['start'] {
  return (cluster, storage) =>
    cluster.start(program, (id, dataDir) => [
      ...['serve', '--id', id, '--members', MEMBER_LIST, '--data-dir', dataDir, ...flags],
      ...(storage === undefined ? [] : ['--storage', storage]),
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
    async contents(cluster) {
      const keys = await cluster.run('kvs', ['range', '--json']);
      // Without shards, reading an old revision shows that the history was preserved too.
      return isSharded ? keys : keys + (await cluster.run('kvs', ['get', 'first', '--revision', '2']));
    },
  };
}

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

function app(name: string, program: Program, isSharded: boolean): Service {
  return {
    name,
    isSharded,
    start: (cluster, storage) =>
      cluster.start(program, (id, dataDir) => ['serve', id, dataDir, ...(storage === undefined ? [] : [storage])]),
    async fill(cluster) {
      await cluster.run(program, ['write', '40']);
    },
    async write(cluster) {
      await cluster.run(program, ['write', '10']);
    },
    contents: (cluster) => cluster.run(program, ['read']),
  };
}

export const SERVICES: readonly Service[] = [
  kvs('kvs', false),
  kvs('kvs-shards', true),
  lock,
  app('class-app', 'bank.mjs', false),
  app('keyed-app', 'stock.mjs', true),
];
