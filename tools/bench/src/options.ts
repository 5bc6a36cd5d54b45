import { numberIn, parseOptionsOnly, type Range, UsageError } from '@lolraft/tool-process-kit';

export type StorageName = 'rocksdb' | 'wal' | 'memory';

/**
 * `kvs-api` is kvs through etcd's API, with the same client as etcd. `app` is a declared app under `start`, and
 * `sqlite` is that app with its state in SQLite. `baseline` only appends its commands to a file. `lock` is the lock
 * service.
 */
export type TargetName = 'kvs' | 'kvs-api' | 'app' | 'sqlite' | 'baseline' | 'lock' | 'etcd';
export type ReadLevel = 'linearizable' | 'local';

const WRITES_PARTS = ['footprint', 'rates', 'sqlite-rate', 'sqlite-size', 'sqlite-restore', 'baselines'] as const;
export type WritesPart = (typeof WRITES_PARTS)[number];

const GOALS_PARTS = [
  'realistic',
  'older',
  'scan',
  'strings',
  'sqlite',
  'kvs',
  'api',
  'large',
  'reads',
  'restarts',
  'storage',
  'latency',
  'archive',
  'postgres',
  'unused',
  'watches',
  'sqlite-watches',
  'floor',
  'limits',
] as const;
export type GoalsPart = (typeof GOALS_PARTS)[number];
const DEFAULT_AGAINST = '5959b355';

const LINKS_PARTS = ['log', 'snapshot', 'large-write', 'slow-call', 'first-write', 'failover'] as const;
export type LinksPart = (typeof LINKS_PARTS)[number];
const LINK_SIDES = ['ws', 'grpc', 'etcd'] as const;
export type LinkSide = (typeof LINK_SIDES)[number];

const LIBRARY_SIDES = ['bare', 'start', 'client', 'grpc', 'rocksdb', 'older', 'hashicorp', 'dragonboat'] as const;
export type LibrarySide = (typeof LIBRARY_SIDES)[number];

const LOCK_PARTS = ['free', 'waiters', 'sessions'] as const;
export type LockPart = (typeof LOCK_PARTS)[number];

/** A load of locks instead of puts and gets. */
export interface LockLoad {
  readonly part: LockPart;
  /** The compiled client of etcd, if etcd is measured. */
  readonly etcdProgram: string | undefined;
}

export const DEFAULT_PROFILE_FOLDER = 'bench-profile';
const MIGRATION_ROWS = 200_000;
const MAX_FLAME_FILES = 32;

export interface BenchOptions {
  /** The systems to measure, one after another. */
  readonly targets: readonly TargetName[];
  /** Calls outstanding, one measurement for each. */
  readonly concurrency: readonly number[];
  readonly valueBytes: number;
  /** Share of reads, 0 to 1. */
  readonly reads: number;
  readonly readLevel: ReadLevel;
  /** Seconds to measure. */
  readonly duration: number;
  /** Seconds of load before measuring. */
  readonly warmup: number;
  /** Client connections. Undefined means the target's default. */
  readonly clients: number | undefined;
  /** How often each measurement is repeated; targets alternate within each round. */
  readonly rounds: number;
  /** A comparison of concurrent writes adds rounds until lol's leader has taken this many snapshots. */
  readonly snapshots: number;
  /** The number of distinct keys. */
  readonly keys: number;
  /** Where the servers keep their data; undefined: a folder for temporary files. */
  readonly data: string | undefined;
  readonly json: boolean;
  /** Where CPU profiles of the servers go; undefined: none are taken. */
  readonly profile: string | undefined;
  /** If set, measures the app and the requests that this file exports. */
  readonly module: string | undefined;
  /** If set, only draws these .cpuprofile files. */
  readonly flame: readonly string[] | undefined;
  /** Bench raft-core alone, within this process. */
  readonly core: boolean;
  /** If set, runs full load for this many minutes, and fails on any election. */
  readonly idleElections: number | undefined;
  /** If set, measures this many leadership transfers per method. */
  readonly handover: number | undefined;
  /** If set, measures this many leader failures of each kind, under load. */
  readonly failover: number | undefined;
  /** If set, the kvs nodes block their event loops for up to this many milliseconds. */
  readonly longTurns: number | undefined;
  /** Whether the cluster has continuous backup, to a folder. */
  readonly archive?: boolean;
  /** More options of `start`, for an app. */
  readonly startOptions?: object;
  /** The path of another build's command `kvs`. No flag sets it. */
  readonly kvs?: string;
  /** If set, measures an archive after this many days of steady writes. */
  readonly archiveDays: number | undefined;
  /** If set, measures this many runs of each short command. */
  readonly start: number | undefined;
  /** If set, measures the kvs state machine alone, in this process, with this many keys. */
  readonly state: number | undefined;
  /** If set, measures a declared app in this process, with this many rows. */
  readonly appRows: number | undefined;
  /** If set, measures the pauses of migrations, with this many rows in SQLite. */
  readonly migrations: number | undefined;
  /** If set, measures the cost of this many kvs watchers. */
  readonly watchers: number | undefined;
  /** If set, compares a cluster of this many groups with one of a single group. */
  readonly groups: number | undefined;
  /** If set, measures the repair of this many shards after one of five nodes dies. */
  readonly repair: number | undefined;
  /** If set, measures the split of a shard of this many megabytes, under writes. */
  readonly split: number | undefined;
  /** Measure kvs and etcd with etcd's own client for Go. */
  readonly goClient: boolean;
  /** If set, compares these ways to call lol, and these other Raft libraries. */
  readonly libraries: readonly LibrarySide[] | undefined;
  /** If set, measures these uses of the lock service, beside etcd's mutex. */
  readonly lock: readonly LockPart[] | undefined;
  /** The part of `lock` that runs now. No flag sets it. */
  readonly lockLoad?: LockLoad;
  /** Measure everything once, loads, outages, memory and commands, and show one table. */
  readonly overview: boolean;
  /** If set, measures these costs of writes, as ratios to etcd. */
  readonly writes: readonly WritesPart[] | undefined;
  /** If set, makes these comparisons in alternating rounds. */
  readonly goals: readonly GoalsPart[] | undefined;
  /** The older build for the comparisons of `goals`: a commit, or the folder of a built checkout. */
  readonly against: string;
  /** If set, makes these measurements over links with a delay and a rate. */
  readonly links: readonly LinksPart[] | undefined;
  /** What runs behind the links of `links`: kvs over a transport, or etcd. */
  readonly sides: readonly LinkSide[];
  /** Megabytes of values in the parts `sqlite-size` and `sqlite-restore`. */
  readonly sqliteMb: number;
  /** Whether the app in SQLite runs from a bundle. */
  readonly sqliteBundle: boolean;
  /**
   * The log storage of kvs. `memory` only shows the cost of the disk, and is no fair comparison with other systems.
   */
  readonly storage: StorageName;
}

export const USAGE = `npm run bench -- [options]

  --target kvs|etcd|both     what to measure (both); api: both over etcd's API, with the same client
  --app                      a declared app under start() instead of kvs, with 64 and 256 calls outstanding
  --app-rows ROWS            a declared app in this process: a command and a snapshot, with 1,000 rows and with ROWS
  --concurrency LIST         calls outstanding, one measurement each (1,16,64,256)
  --value-size BYTES         size of a value (256)
  --reads SHARE              share of reads, 0 to 1 (0)
  --read-level LEVEL         linearizable or local (linearizable); local reads of etcd are its "serializable" ones
  --duration SECONDS         length of the measurement (10); with --writes 3
  --warmup SECONDS           load before it (2; with --app, --module, --lock or --writes 15, with --goals 25)
  --clients N                connections of the client (kvs 1, etcd 8)
  --rounds N                 rounds, in which targets alternate (2); with --goals, --links or --lock 3, --archive-days 9
  --snapshots N              with --goals, --writes or --archive-days: adds rounds until lol has taken N snapshots (1)
  --keys N                   different keys (10000)
  --data DIR                 where the servers keep their data (a folder for temporary files)
  --json                     results as one JSON document
  --profile [DIR]            a flame graph and CPU profiles of kvs, --app, --module, --lock or --core (bench-profile)
  --module FILE              your own app: FILE exports app and request (docs/profiling.md); 64 calls outstanding
  --flame FILE...            measures nothing: draws these .cpuprofile files as a flame graph
  --core                     raft-core alone: three nodes in this process, over memory
  --storage wal|rocksdb      the log storage of kvs (wal)
  --memory                   kvs with its log in memory: what the disk costs
  --idle-elections MINUTES   full load for MINUTES; fails if an election happens
  --handover TIMES           time without writes when kvs transfers leadership, and when its leader gets SIGTERM
  --failover TIMES           split votes and time without writes when the leader of kvs is killed or stopped under load
  --long-turns MS            with --failover: nodes block their event loops half of the time, up to MS at a time
  --start TIMES              run time of short kvs commands, compared with an empty Node process
  --state KEYS               the state of kvs alone, in this process: memory and CPU time for KEYS keys
  --watchers N               N watchers of kvs, compared with none: CPU time and event latency
  --groups N                 raft-core with N groups on three nodes: start, memory, idle load, writes, a killed node
  --repair SHARDS            five nodes of kvs with SHARDS shards: time from a node's death to full replication
  --split MB                 five nodes of kvs with 64 shards: the longest pause of a write while a shard of MB splits
  --migrations [ROWS]        how long migrations pause commands and queries, with ROWS in SQLite (${MIGRATION_ROWS})
  --archive-days DAYS        continuous backup after DAYS of steady writes: objects, requests, blocks, write rate
  --go-client                kvs and etcd by etcd's own client for Go, which is compiled first
  --lock [PARTS]             the lock service and etcd's mutex: all, or a list of ${LOCK_PARTS.join(', ')}
  --libraries [SIDES]        lol as a library, beside others, in 5 rounds of 3 s, after 5 s: all, or a list of
    ${LIBRARY_SIDES.join(', ')}
  --overview                 all of it in one table: loads, restarts, memory, commands; takes some ten minutes
  --goals PARTS              ratios: all, or a list of these:
    ${GOALS_PARTS.slice(0, 9).join(', ')},
    ${GOALS_PARTS.slice(9).join(', ')}
  --against COMMIT|DIR       with --goals or --libraries: the older build, a commit or a built checkout (${DEFAULT_AGAINST})
  --links [PARTS]            long and slow links: all, or a list of ${LINKS_PARTS.join(', ')}
  --sides LIST               with --links: all, or a list of ${LINK_SIDES.join(', ')}
  --writes PARTS             costs of writes: all, or a list of ${WRITES_PARTS.join(', ')}
  --sqlite-mb MB             with --writes: the size of the values in sqlite-size and sqlite-restore (2000)
  --sqlite-bundle            with --writes: run the app in SQLite from a bundle
  --help
`;

const OPTIONS = {
  target: { type: 'string' },
  app: { type: 'boolean' },
  'app-rows': { type: 'string' },
  concurrency: { type: 'string' },
  'value-size': { type: 'string' },
  reads: { type: 'string' },
  'read-level': { type: 'string' },
  duration: { type: 'string' },
  warmup: { type: 'string' },
  clients: { type: 'string' },
  rounds: { type: 'string' },
  snapshots: { type: 'string' },
  keys: { type: 'string' },
  data: { type: 'string' },
  json: { type: 'boolean' },
  profile: { type: 'string' },
  module: { type: 'string' },
  flame: { type: 'string', multiple: true },
  core: { type: 'boolean' },
  storage: { type: 'string' },
  memory: { type: 'boolean' },
  'idle-elections': { type: 'string' },
  handover: { type: 'string' },
  failover: { type: 'string' },
  'long-turns': { type: 'string' },
  start: { type: 'string' },
  state: { type: 'string' },
  watchers: { type: 'string' },
  groups: { type: 'string' },
  repair: { type: 'string' },
  split: { type: 'string' },
  'archive-days': { type: 'string' },
  migrations: { type: 'string' },
  'go-client': { type: 'boolean' },
  lock: { type: 'string' },
  libraries: { type: 'string' },
  overview: { type: 'boolean' },
  goals: { type: 'string' },
  against: { type: 'string' },
  links: { type: 'string' },
  sides: { type: 'string' },
  writes: { type: 'string' },
  'sqlite-bundle': { type: 'boolean' },
  'sqlite-mb': { type: 'string' },
  help: { type: 'boolean' },
} as const;

function storageOf(name: string): StorageName {
  if (name === 'rocksdb' || name === 'wal') return name;
  throw new UsageError(`--storage must be rocksdb or wal, not ${name}`);
}

function partsOf<T extends string>(option: string, text: string, parts: readonly T[]): readonly T[] {
  if (text === 'all') return parts;
  return text.split(',').map((name) => {
    const part = parts.find((known) => known === name);
    if (part !== undefined) return part;
    throw new UsageError(`${option} must be all, or a list of ${parts.join(', ')}, not ${text}`);
  });
}

/** The only options that have an effect together with these modes. */
const COMPATIBLE: Readonly<Record<string, readonly string[]>> = {
  module: ['profile', 'app', 'concurrency', 'duration', 'warmup', 'rounds', 'data', 'json'],
  flame: ['profile'],
  'archive-days': ['snapshots', 'concurrency', 'duration', 'warmup', 'rounds', 'data', 'json'],
  goals: ['snapshots', 'against', 'duration', 'warmup', 'rounds', 'data', 'json'],
  migrations: ['rounds', 'data', 'json'],
  lock: ['target', 'profile', 'concurrency', 'duration', 'warmup', 'rounds', 'data', 'json'],
  libraries: ['against', 'duration', 'warmup', 'rounds', 'data', 'json'],
  links: ['sides', 'rounds', 'data', 'json'],
  writes: ['snapshots', 'sqlite-mb', 'sqlite-bundle', 'duration', 'warmup', 'rounds', 'data', 'json'],
};

function checkCombination(names: readonly string[]): void {
  for (const [mode, allowed] of Object.entries(COMPATIBLE)) {
    const other = names.find((name) => name !== mode && !allowed.includes(name));
    if (names.includes(mode) && other !== undefined) throw new UsageError(`--${other} does not work with --${mode}`);
  }
}

/** The values of options that may be given without one. */
const IMPLIED: Readonly<Record<string, string>> = {
  '--profile': '',
  '--links': 'all',
  '--lock': 'all',
  '--libraries': 'all',
  '--migrations': String(MIGRATION_ROWS),
};

/** Rewrites what `parseArgs` cannot express: optional values, and the list after `--flame`. */
function normalize(args: readonly string[]): string[] {
  let option = '';
  return args.map((arg, i) => {
    if (!arg.startsWith('-')) return option === '--flame' && args[i - 1] !== option ? `--flame=${arg}` : arg;
    option = arg;
    return arg in IMPLIED && (args[i + 1] ?? '-').startsWith('-') ? `${arg}=${IMPLIED[arg]}` : arg;
  });
}

/** @throws {UsageError} that says which option is wrong. */
export function parseOptions(args: readonly string[]): BenchOptions | 'help' {
  const values = parseOptionsOnly(normalize(args), OPTIONS);
  if (values.help === true) return 'help';
  checkCombination(Object.keys(values));
  if ((values.flame?.length ?? 0) > MAX_FLAME_FILES)
    throw new UsageError(`--flame takes at most ${MAX_FLAME_FILES} files`);
  const hasModule = values.module !== undefined;
  const days = values['archive-days'];
  const isApp = values.app === true || hasModule || days !== undefined;
  const writes = values.writes === undefined ? undefined : partsOf('--writes', values.writes, WRITES_PARTS);
  const goals = values.goals === undefined ? undefined : partsOf('--goals', values.goals, GOALS_PARTS);
  const libraries =
    values.libraries === undefined ? undefined : partsOf('--libraries', values.libraries, LIBRARY_SIDES);
  if (values.against !== undefined && (goals ?? libraries) === undefined)
    throw new UsageError('--against needs --goals or --libraries');
  const links = values.links === undefined ? undefined : partsOf('--links', values.links, LINKS_PARTS);
  if (values.sides !== undefined && links === undefined) throw new UsageError('--sides needs --links');
  if (values.snapshots !== undefined && (goals ?? writes ?? days) === undefined)
    throw new UsageError('--snapshots needs --goals, --writes or --archive-days');
  const lock = values.lock === undefined ? undefined : partsOf('--lock', values.lock, LOCK_PARTS);
  if (lock !== undefined && values.target === 'api') throw new UsageError('--target api does not work with --lock');
  const lol = lock !== undefined ? 'lock' : isApp ? 'app' : 'kvs';
  const concurrency =
    lock !== undefined ? '1,256' : hasModule || days !== undefined ? '64' : isApp ? '64,256' : '1,16,64,256';
  const duration = (writes ?? libraries) === undefined ? 10 : 3;
  const rounds = libraries !== undefined ? 5 : (goals ?? links ?? lock) !== undefined ? 3 : days === undefined ? 2 : 9;
  // `start` sets no flags of V8, unlike kvs, so V8 takes longer to optimize its code.
  const warmup =
    libraries !== undefined ? 5 : goals !== undefined ? 25 : isApp || (writes ?? lock) !== undefined ? 15 : 2;
  if (values['sqlite-mb'] !== undefined && writes?.some((part) => /^sqlite-(size|restore)$/.test(part)) !== true)
    throw new UsageError('--sqlite-mb needs --writes sqlite-size or sqlite-restore');
  if (values['sqlite-bundle'] === true && writes === undefined) throw new UsageError('--sqlite-bundle needs --writes');
  const level = values['read-level'] ?? 'linearizable';
  if (level !== 'linearizable' && level !== 'local') {
    throw new UsageError(`--read-level must be linearizable or local, not ${level}`);
  }
  const number = (name: string, text: string | undefined, fallback: number, range: Range): number =>
    text === undefined ? fallback : numberIn(`--${name}`, text, range);
  return {
    targets: targetsOf(values.target ?? (hasModule ? 'kvs' : 'both')).map((name) => (name === 'kvs' ? lol : name)),
    concurrency: (values.concurrency ?? concurrency)
      .split(',')
      .map((text) => numberIn('--concurrency', text, { min: 1, max: 100_000, whole: true })),
    valueBytes: number('value-size', values['value-size'], 256, { min: 0, max: 1024 * 1024, whole: true }),
    reads: number('reads', values.reads, 0, { min: 0, max: 1 }),
    readLevel: level,
    duration: number('duration', values.duration, duration, { min: 0.1, max: 86_400 }),
    warmup: number('warmup', values.warmup, warmup, { min: 0, max: 3_600 }),
    clients:
      values.clients === undefined
        ? undefined
        : numberIn('--clients', values.clients, { min: 1, max: 1_000, whole: true }),
    rounds: number('rounds', values.rounds, rounds, { min: 1, max: 1_000, whole: true }),
    snapshots: number('snapshots', values.snapshots, 1, { min: 0, max: 1_000, whole: true }),
    keys: number('keys', values.keys, 10_000, { min: 1, max: 10_000_000, whole: true }),
    data: values.data,
    json: values.json === true,
    profile: values.profile === '' ? DEFAULT_PROFILE_FOLDER : values.profile,
    module: values.module,
    flame: values.flame,
    core: values.core === true,
    idleElections:
      values['idle-elections'] === undefined
        ? undefined
        : numberIn('--idle-elections', values['idle-elections'], { min: 0.01, max: 10_000 }),
    handover:
      values.handover === undefined
        ? undefined
        : numberIn('--handover', values.handover, { min: 1, max: 10_000, whole: true }),
    failover:
      values.failover === undefined
        ? undefined
        : numberIn('--failover', values.failover, { min: 1, max: 10_000, whole: true }),
    longTurns:
      values['long-turns'] === undefined
        ? undefined
        : numberIn('--long-turns', values['long-turns'], { min: 1, max: 10_000 }),
    start:
      values.start === undefined ? undefined : numberIn('--start', values.start, { min: 1, max: 10_000, whole: true }),
    state:
      values.state === undefined
        ? undefined
        : numberIn('--state', values.state, { min: 100, max: 100_000_000, whole: true }),
    appRows:
      values['app-rows'] === undefined
        ? undefined
        : numberIn('--app-rows', values['app-rows'], { min: 1_000, max: 100_000_000, whole: true }),
    migrations:
      values.migrations === undefined
        ? undefined
        : numberIn('--migrations', values.migrations, { min: 1_000, max: 100_000_000, whole: true }),
    watchers:
      values.watchers === undefined
        ? undefined
        : numberIn('--watchers', values.watchers, { min: 1, max: 100_000, whole: true }),
    groups:
      values.groups === undefined
        ? undefined
        : numberIn('--groups', values.groups, { min: 2, max: 1_000_000, whole: true }),
    repair:
      values.repair === undefined
        ? undefined
        : numberIn('--repair', values.repair, { min: 2, max: 1_000, whole: true }),
    split:
      values.split === undefined ? undefined : numberIn('--split', values.split, { min: 1, max: 1_000, whole: true }),
    archiveDays: days === undefined ? undefined : numberIn('--archive-days', days, { min: 1, max: 365, whole: true }),
    goClient: values['go-client'] === true,
    lock,
    libraries,
    overview: values.overview === true,
    writes,
    goals,
    links,
    sides: partsOf('--sides', values.sides ?? 'all', LINK_SIDES),
    against: values.against ?? DEFAULT_AGAINST,
    sqliteBundle: values['sqlite-bundle'] === true,
    sqliteMb: number('sqlite-mb', values['sqlite-mb'], 2_000, { min: 1, max: 1_000_000, whole: true }),
    storage: values.memory === true ? 'memory' : storageOf(values.storage ?? 'wal'),
  };
}

function targetsOf(text: string): readonly TargetName[] {
  if (text === 'both') return ['kvs', 'etcd'];
  if (text === 'api') return ['kvs-api', 'etcd'];
  if (text === 'kvs' || text === 'etcd') return [text];
  throw new UsageError(`--target must be kvs, etcd, both or api, not ${text}`);
}
