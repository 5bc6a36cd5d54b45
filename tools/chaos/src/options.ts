import { numberIn, parseOptionsOnly, UsageError } from '@lolraft/tool-process-kit';
import type { Scheme } from './links/network.js';
import { READS, type ReadKind } from './load/caller.js';
import { DEFAULTS, type RunOptions, SHARDED_DEFAULTS } from './run.js';

export const USAGE = `npm run chaos -- [options]

Real kvs processes with a proxy on every link. Nodes are killed, paused and cut off while clients write and read; then every
response is checked: whether one order of the calls explains them, whether each write took effect once, whether local reads
saw what they had asked for, whether watches delivered every change once and in order, whether
leases kept their keys, whether the cluster serves once it is healed, and whether all nodes have the same state.
The nodes must have compared their replicas, and none may have reported a divergence.

  --seconds N        how long faults are injected (${String(DEFAULTS.seconds)})
  --seed N           decides the faults and the calls, though not their timing (drawn from the time)
  --nodes N          3 to 7 (${String(DEFAULTS.nodes)}; with shards ${String(SHARDED_DEFAULTS.nodes)})
  --shards N         number of shards; raftctl moves, splits and merges them meanwhile (none)
  --callers N        clients, one call at a time each (${String(DEFAULTS.callers)})
  --watchers N       clients that watch all keys, and as many that hold leases (${String(DEFAULTS.watchers)})
  --reads LIST       ${READS.join(', ')} (all but stale, which must fail the check; with
                     shards none are local)
  --serve "ARGS"     more arguments for kvs serve
  --node-versions LIST
                     major versions of Node.js, such as 24,26; a node takes the next one at each start
  --released COMMIT  some nodes run this released commit, and some change their build at each start
  --expensive ws|grpc
                     another load: the most expensive legal requests of each API, under a small heap; with this
                     transport for the native API. It takes --seconds, --seed, --nodes and --serve
  --lossy ws|grpc    this transport with TLS, in network namespaces whose links delay and lose packets; needs Linux,
                     root, and Debian's iproute2, nftables, vde-switch and vde-wirefilter
  --json             the result as one line of JSON
  --help

Exit code: 0 if all checks passed, 1 if one failed, 2 if the arguments were wrong or a requirement is missing.
`;

const OPTIONS = {
  seconds: { type: 'string' },
  seed: { type: 'string' },
  nodes: { type: 'string' },
  shards: { type: 'string' },
  callers: { type: 'string' },
  watchers: { type: 'string' },
  reads: { type: 'string' },
  serve: { type: 'string' },
  'node-versions': { type: 'string' },
  released: { type: 'string' },
  expensive: { type: 'string' },
  lossy: { type: 'string' },
  json: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;

export interface CliOptions extends RunOptions {
  readonly json: boolean;
  readonly expensive?: Scheme;
}

/** @throws {UsageError} */
export function parseOptions(args: readonly string[]): CliOptions | 'help' {
  const values = parseOptionsOnly(args, OPTIONS);
  if (values.help === true) return 'help';
  const integer = (
    name: 'seconds' | 'seed' | 'nodes' | 'shards' | 'callers' | 'watchers',
    fallback: number,
    min: number,
    max: number,
  ): number => {
    const text = values[name];
    return text === undefined ? fallback : numberIn(`--${name}`, text, { min, max, whole: true });
  };
  const shards = integer('shards', 0, 1, 1_000);
  const schemeOf = (name: 'expensive' | 'lossy'): Scheme | undefined => {
    const text = values[name];
    if (text === undefined) return undefined;
    if (text !== 'ws' && text !== 'grpc') throw new UsageError(`--${name} takes ws or grpc, not ${text}`);
    if (shards > 0 || (values.released ?? values['node-versions']) !== undefined)
      throw new UsageError(`--${name} does not go with --shards, --released or --node-versions`);
    return text;
  };
  const [expensive, lossy] = [schemeOf('expensive'), schemeOf('lossy')];
  if (expensive !== undefined && lossy !== undefined) throw new UsageError('--lossy does not go with --expensive');
  const defaults = shards === 0 ? DEFAULTS : SHARDED_DEFAULTS;
  const reads = values.reads === undefined ? defaults.reads : values.reads.split(',').map(readKind);
  if (shards > 0 && reads.includes('local'))
    throw new UsageError('a store with shards has no local reads that ask for an index');
  return {
    ...defaults,
    seed: integer('seed', Math.floor(Date.now() / 1_000), 0, 2 ** 31),
    seconds: integer('seconds', DEFAULTS.seconds, 1, 1_000_000),
    nodes: integer('nodes', defaults.nodes, 3, 7),
    shards,
    callers: integer('callers', DEFAULTS.callers, 1, 100),
    watchers: integer('watchers', defaults.watchers, 0, 100),
    reads,
    serve: [...DEFAULTS.serve, ...(values.serve?.split(/\s+/).filter((part) => part !== '') ?? [])],
    nodeVersions: values['node-versions']?.split(',').map(nodeVersion) ?? [],
    ...(values.released !== undefined && { released: values.released }),
    ...(expensive !== undefined && { expensive }),
    ...(lossy !== undefined && { lossy }),
    json: values.json ?? false,
  };
}

function nodeVersion(text: string): number {
  return numberIn('--node-versions', text, { min: 24, max: 99, whole: true });
}

function readKind(text: string): ReadKind {
  const found = READS.find((kind) => kind === text);
  if (found === undefined) throw new UsageError(`--reads takes ${READS.join(', ')}, not ${text}`);
  return found;
}
