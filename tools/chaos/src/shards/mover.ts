import { connectionOf, EXIT, type Terminal } from '@lolraft/cli';
import { run as raftctl } from '@lolraft/raftctl';
import type { Random } from '@lolraft/tool-process-kit';
import type { ChaosCluster } from '../cluster/chaos-cluster.js';
import { locateShard } from '../cluster/shard-location.js';
import type { ShardedStore } from './sharded-store.js';

/** The timeout of each command. A move that has begun continues after it. */
const COMMAND_TIMEOUT = '60s';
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
  readonly log: (line: string) => void;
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
    const { shards: locations, ids } = this.#cluster;
    const { shards, keys } = this.#options;
    const key = random.pick(keys());
    const shard = random.below(4) < BUSY_SHARE ? locateShard(locations, key) : random.pick(locations);
    const choice = random.below(16);
    if (choice < 4) return [['move', shard.from, random.pick(locations).group]];
    if (choice < 10) {
      // Keeps the number of shards roughly constant.
      const merges = locations.length + random.between(-2, 2) >= shards;
      return [merges ? ['merge', shard.from === '' ? (locations[1]?.from ?? '') : shard.from] : ['split', key]];
    }
    if (choice < 12) return [['balance']];
    const [move] = random.shuffled(this.#store.copying);
    if (choice === 12 && move !== undefined) return [['cancel', String(move)]];
    if (choice < 14) return [['plan'], ['apply']];
    const host = random.pick(ids);
    return [['drain', host], ['apply'], ['undrain', host]];
  }

  async #call(command: readonly string[]): Promise<void> {
    const { moved, log } = this.#options;
    const [name = ''] = command;
    const messages: string[] = [];
    const args = [
      '--json',
      '--timeout',
      COMMAND_TIMEOUT,
      '--endpoints',
      this.#cluster.addresses.join(),
      'shards',
      ...command,
    ];
    const code = await raftctl(args, { terminal: collecting(messages), connect: connectionOf });
    if (code === EXIT.ok) {
      moved[name] = (moved[name] ?? 0) + 1;
      return;
    }
    const lastLine = messages.at(-1) ?? '';
    log(`raftctl shards ${command.join(' ')}: ${lastLine}`);
    // The shard may have disappeared since the map was read.
    if (!EXPECTED.has(codeOf(lastLine)) && !lastLine.includes('begins at'))
      throw new Error(`raftctl shards ${command.join(' ')} ended with ${String(code)}: ${messages.join('\n')}`);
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
function collecting(messages: string[]): Terminal {
  return {
    print: () => undefined,
    drained: () => Promise.resolve(),
    note: (line) => {
      messages.push(line);
    },
    isWatched: false,
    progress: () => undefined,
    canAsk: false,
    ask: () => Promise.reject(new Error('this terminal is not interactive')),
  };
}
