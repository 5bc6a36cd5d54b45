import { connectionOf, EXIT, type Terminal } from '@lolraft/cli-kit';
import { run as raftctl } from '@lolraft/raftctl';
import type { Random } from '@lolraft/tool-process-kit';
import type { ChaosCluster } from '../cluster/chaos-cluster.js';
import { placeOf } from '../cluster/place.js';
import type { ShardedStore } from './sharded-store.js';

/** The timeout of each command. A move that has begun continues after it. */
const PATIENCE = '60s';
/** How many of four shard commands target a shard with keys in use. */
const BUSY_SHARE = 3;

/** Errors that are expected under faults: the store was busy or unreachable, or a concurrent command won. */
const EXPECTED = new Set([
  ...['APP_ERROR', 'DEADLINE_EXCEEDED', 'UNAVAILABLE', 'NOT_LEADER', 'LEADERSHIP_LOST', 'OVERLOADED'],
  ...['GROUP_NOT_FOUND', 'GROUP_REMOVED', 'REMOVED', 'CHANGE_IN_PROGRESS', 'CONFIGURATION_CHANGED'],
  ...['TRANSFER_FAILED', 'SESSION_EXPIRED', 'CLOSED'],
]);

/** The number of successes of each `raftctl shards` command. */
export type Moved = Record<string, number>;

export interface MoverOptions {
  /** The approximate number of shards to maintain. */
  readonly shards: number;
  /** Keys that clients use now. */
  readonly keys: () => readonly string[];
  readonly moved: Moved;
  readonly tell: (line: string) => void;
}

/** An operator that runs random `raftctl shards` commands, one after another. */
export class Mover {
  readonly #cluster: ChaosCluster;
  readonly #store: ShardedStore;
  readonly #random: Random;
  readonly #options: MoverOptions;

  constructor(cluster: ChaosCluster, store: ShardedStore, random: Random, options: MoverOptions) {
    this.#cluster = cluster;
    this.#store = store;
    this.#random = random;
    this.#options = options;
  }

  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) for (const command of this.#next()) await this.#call(command);
  }

  /** Draws the next sequence of commands. */
  #next(): readonly (readonly string[])[] {
    const random = this.#random;
    const { places, ids } = this.#cluster;
    const { shards, keys } = this.#options;
    const key = random.pick(keys());
    const place = random.below(4) < BUSY_SHARE ? placeOf(places, key) : random.pick(places);
    const wish = random.below(16);
    if (wish < 4) return [['move', place.from, random.pick(places).group]];
    if (wish < 10) {
      // Keeps the number of shards roughly constant.
      const merges = places.length + random.between(-2, 2) >= shards;
      return [merges ? ['merge', place.from === '' ? (places[1]?.from ?? '') : place.from] : ['split', key]];
    }
    if (wish < 12) return [['balance']];
    const [move] = random.shuffled(this.#store.copying);
    if (wish === 12 && move !== undefined) return [['cancel', String(move)]];
    if (wish < 14) return [['plan'], ['apply']];
    const host = random.pick(ids);
    return [['drain', host], ['apply'], ['undrain', host]];
  }

  async #call(command: readonly string[]): Promise<void> {
    const { moved, tell } = this.#options;
    const [name = ''] = command;
    const notes: string[] = [];
    const args = ['--json', '--timeout', PATIENCE, '--endpoints', this.#cluster.addresses.join(), 'shards', ...command];
    const code = await raftctl(args, { terminal: collecting(notes), connect: connectionOf });
    if (code === EXIT.ok) {
      moved[name] = (moved[name] ?? 0) + 1;
      return;
    }
    const said = notes.at(-1) ?? '';
    tell(`raftctl shards ${command.join(' ')}: ${said}`);
    // The shard may have disappeared since the map was read.
    if (!EXPECTED.has(codeOf(said)) && !said.includes('begins at'))
      throw new Error(`raftctl shards ${command.join(' ')} ended with ${String(code)}: ${notes.join('\n')}`);
  }
}

function codeOf(line: string): string {
  try {
    return (JSON.parse(line) as { readonly error?: { readonly code?: string } }).error?.code ?? '';
  } catch {
    return '';
  }
}

/** A terminal that collects diagnostics and discards results. */
function collecting(notes: string[]): Terminal {
  return {
    print: () => undefined,
    drained: () => Promise.resolve(),
    note: (line) => {
      notes.push(line);
    },
    isWatched: false,
    progress: () => undefined,
    canAsk: false,
    ask: () => Promise.reject(new Error('this terminal is not interactive')),
  };
}
