import { numberIn, parseOptionsOnly, type Range, UsageError } from '@lolraft/tool-process-kit';

export type StorageName = 'rocksdb' | 'wal' | 'memory';

/** `kvs-api` is kvs, asked by the same client as etcd: over etcd's API. `app` is a declared app under `start`. */
export type TargetName = 'kvs' | 'kvs-api' | 'app' | 'etcd';
export type ReadLevel = 'linearizable' | 'local';

export interface BenchOptions {
  /** What is measured, in turn. */
  readonly targets: readonly TargetName[];
  /** Calls outstanding, one measurement for each. */
  readonly concurrency: readonly number[];
  readonly valueBytes: number;
  /** Share of reads, 0 to 1. */
  readonly reads: number;
  readonly readLevel: ReadLevel;
  /** Seconds that count. */
  readonly duration: number;
  /** Seconds of load before them. */
  readonly warmup: number;
  /** Connections of the client; undefined: what suits the target. */
  readonly clients: number | undefined;
  /** How often each measurement is repeated; targets alternate within each round. */
  readonly rounds: number;
  /** Different keys. */
  readonly keys: number;
  /** Where the servers keep their data; undefined: a folder for temporary files. */
  readonly data: string | undefined;
  readonly json: boolean;
  /** Where CPU profiles of the servers go; undefined: none are taken. */
  readonly profile: string | undefined;
  /** Bench raft-core alone, within this process. */
  readonly core: boolean;
  /** Minutes of full load in which no election may happen; undefined: a benchmark instead. */
  readonly idleElections: number | undefined;
  /** How often leadership is handed over in each way; undefined: a benchmark instead. */
  readonly handover: number | undefined;
  /** How often the leader of a busy cluster fails in each way; undefined: a benchmark instead. */
  readonly failover: number | undefined;
  /** Milliseconds for which the nodes of kvs block their event loops at most; undefined: they do not. */
  readonly longTurns: number | undefined;
  /** How often each short command is started; undefined: a benchmark instead. */
  readonly start: number | undefined;
  /** Keys of the state of kvs that is measured alone, within this process; undefined: a benchmark instead. */
  readonly state: number | undefined;
  /** Rows of a declared app that is measured within this process; undefined: a benchmark instead. */
  readonly appRows: number | undefined;
  /** Watchers of kvs whose cost is measured; undefined: a benchmark instead. */
  readonly watchers: number | undefined;
  /** Groups of a cluster that is measured beside one with a single group; undefined: a benchmark instead. */
  readonly groups: number | undefined;
  /** Shards of five nodes, of which one dies; undefined: a benchmark instead. */
  readonly repair: number | undefined;
  /** Megabytes of a shard that is split under writes; undefined: a benchmark instead. */
  readonly split: number | undefined;
  /** Measure kvs and etcd with etcd's own client for Go. */
  readonly goClient: boolean;
  /** Measure everything once, loads, outages, memory and commands, and show one table. */
  readonly overview: boolean;
  /** What keeps the log of kvs. In memory it is not comparable with anything, and shows what the disk costs. */
  readonly storage: StorageName;
}

export const USAGE = `npm run bench -- [options]

  --target kvs|etcd|both     what to measure (both); api: both over etcd's API, with the same client
  --app                      a declared app under start() instead of kvs, with 64 and 256 calls outstanding
  --app-rows ROWS            a declared app in this process: a command and a snapshot, with 1,000 rows and with so many
  --concurrency LIST         calls outstanding, one measurement each (1,16,64,256)
  --value-size BYTES         size of a value (256)
  --reads SHARE              share of reads, 0 to 1 (0)
  --read-level LEVEL         linearizable or local (linearizable); local reads of etcd are its "serializable" ones
  --duration SECONDS         what counts (10)
  --warmup SECONDS           load before it, with at least 64 outstanding (2; with --app 15)
  --clients N                connections of the client (kvs 1, etcd 8)
  --rounds N                 repetitions; targets alternate within each (2)
  --keys N                   different keys (10000)
  --data DIR                 where the servers keep their data (a folder for temporary files)
  --json                     results as one JSON document
  --profile[=DIR]            kvs, or --app, with --cpu-prof: writes the profiles to DIR and sums up the leader's
  --core                     raft-core alone: three nodes in this process, over memory
  --storage wal|rocksdb      what keeps the log of kvs (wal)
  --memory                   kvs with its log in memory: what the disk costs
  --idle-elections MINUTES   full load for so long; fails if an election happens
  --handover TIMES           how long no write is taken when kvs hands leadership over, and when its leader gets SIGTERM
  --failover TIMES           split votes and time without writes when the leader of kvs is killed or stopped under load
  --long-turns MS            with --failover: nodes block their event loops half of the time, up to so long at once
  --start TIMES              what short commands of kvs take from start to end, beside a Node that does nothing
  --state KEYS               the state of kvs alone, in this process: memory and processor time of so many keys
  --watchers N               what so many watchers of kvs cost, beside none: processor time, and how soon they are told
  --groups N                 raft-core with N groups on three nodes: start, memory, idle load, writes, a killed node
  --repair SHARDS            five nodes of kvs with so many shards: time from a node's death to full replication
  --split MB                 five nodes of kvs with 64 shards: the longest pause of a write while so much is split
  --go-client                kvs and etcd by etcd's own client for Go, which is compiled first
  --overview                 all of it in one table: loads, restarts, memory, commands; takes some ten minutes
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
  keys: { type: 'string' },
  data: { type: 'string' },
  json: { type: 'boolean' },
  profile: { type: 'string' },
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
  'go-client': { type: 'boolean' },
  overview: { type: 'boolean' },
  help: { type: 'boolean' },
} as const;

function storageOf(name: string): StorageName {
  if (name === 'rocksdb' || name === 'wal') return name;
  throw new UsageError(`--storage must be rocksdb or wal, not ${name}`);
}

/** @throws {UsageError} that says which option is wrong. */
export function parseOptions(args: readonly string[]): BenchOptions | 'help' {
  const values = parseOptionsOnly(
    args.map((arg) => (arg === '--profile' ? '--profile=' : arg)),
    OPTIONS,
  );
  if (values.help === true) return 'help';
  const level = values['read-level'] ?? 'linearizable';
  if (level !== 'linearizable' && level !== 'local') {
    throw new UsageError(`--read-level must be linearizable or local, not ${level}`);
  }
  const number = (name: string, text: string | undefined, fallback: number, range: Range): number =>
    text === undefined ? fallback : numberIn(`--${name}`, text, range);
  return {
    targets: targetsOf(values.target ?? 'both').map((name) => (values.app === true && name === 'kvs' ? 'app' : name)),
    concurrency: (values.concurrency ?? (values.app === true ? '64,256' : '1,16,64,256'))
      .split(',')
      .map((text) => numberIn('--concurrency', text, { min: 1, max: 100_000, whole: true })),
    valueBytes: number('value-size', values['value-size'], 256, { min: 0, max: 1024 * 1024, whole: true }),
    reads: number('reads', values.reads, 0, { min: 0, max: 1 }),
    readLevel: level,
    duration: number('duration', values.duration, 10, { min: 0.1, max: 86_400 }),
    // `start` sets no flags of V8, unlike kvs, so Node 20 takes longer to optimize its code.
    warmup: number('warmup', values.warmup, values.app === true ? 15 : 2, { min: 0, max: 3_600 }),
    clients:
      values.clients === undefined
        ? undefined
        : numberIn('--clients', values.clients, { min: 1, max: 1_000, whole: true }),
    rounds: number('rounds', values.rounds, 2, { min: 1, max: 1_000, whole: true }),
    keys: number('keys', values.keys, 10_000, { min: 1, max: 10_000_000, whole: true }),
    data: values.data,
    json: values.json === true,
    profile: values.profile === undefined ? undefined : values.profile === '' ? 'bench-profile' : values.profile,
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
    goClient: values['go-client'] === true,
    overview: values.overview === true,
    storage: values.memory === true ? 'memory' : storageOf(values.storage ?? 'wal'),
  };
}

function targetsOf(text: string): readonly TargetName[] {
  if (text === 'both') return ['kvs', 'etcd'];
  if (text === 'api') return ['kvs-api', 'etcd'];
  if (text === 'kvs' || text === 'etcd') return [text];
  throw new UsageError(`--target must be kvs, etcd, both or api, not ${text}`);
}
