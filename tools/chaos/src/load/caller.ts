import { type Expectation, type KeyValue, KvsClient, putKey } from '@lolraft/kvs-client';
import { decodeResponse, encodeCommand } from '@lolraft/kvs-client/internal';
import { RaftError, type ReadLevel } from '@lolraft/raft-core';
import type { MapInput, MapOutput } from '@lolraft/raft-testkit';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ChaosCluster } from '../cluster/chaos-cluster.js';
import type { Random } from '@lolraft/tool-process-kit';
import { epochKeys, spread } from './epoch-keys.js';
import type { Epochs } from './epochs.js';
import type { ObservedChanges } from './observed-changes.js';
import { checkLocalRead, type OwnWrites } from './local-reads.js';
import { NodeReader } from '../cluster/node-reader.js';
import { locateShard } from '../cluster/shard-location.js';
import { checkWriteCount } from './write-count.js';

/**
 * The kinds of reads:
 * - `leader`, `member`: linearizable, at the leader or at any member.
 * - `range`: linearizable, of a key range.
 * - `lease`: at any member, based on the leader lease.
 * - `local`: with the index of the caller's last write as `minIndex`. Not available with shards.
 * - `stale`: local reads that are checked as if they were linearizable, to show that violations are found.
 */
export const READS = ['leader', 'member', 'range', 'lease', 'local', 'stale'] as const;
export type ReadKind = (typeof READS)[number];

export interface CallerOptions {
  readonly reads: readonly ReadKind[];
  /** The timeout of a read, in milliseconds. */
  readonly readTimeout: number;
  /** The timeout of a write including all retries, in milliseconds. */
  readonly writeTimeout: number;
}

/** Milliseconds between a failure and the next call. */
const PAUSE = 20;
const decoder = new TextDecoder();
const LINEARIZABLE: ReadLevel = { type: 'linearizable' };
const LEASE: ReadLevel = { type: 'lease' };
const STALE: ReadLevel = { type: 'local', minIndex: 0 };

function levelOf(kind: ReadKind): ReadLevel {
  if (kind === 'lease') return LEASE;
  return kind === 'stale' ? STALE : LINEARIZABLE;
}

/** Counts of call outcomes, over all callers. */
export interface Tally {
  writes: number;
  reads: number;
  ranges: number;
  localReads: number;
  refused: number;
  unknown: number;
}

/** A client that makes one call at a time, and records each call's times and outcome. */
export class Caller implements AsyncDisposable {
  readonly name: string;
  readonly #client: KvsClient;
  readonly #cluster: ChaosCluster;
  readonly #readers: ReadonlyMap<string, NodeReader>;
  readonly #random: Random;
  readonly #epochs: Epochs;
  readonly #observed: ObservedChanges;
  readonly #options: CallerOptions;
  readonly #tally: Tally;
  /** The last seen value of each key, so that some compare-and-sets succeed. */
  readonly #lastKnown = new Map<string, string | null>();
  /** A key that only this caller writes. */
  readonly #counter: string;
  #count = 0;
  #counterUnknown = 0;
  #own: OwnWrites | undefined;
  #values = 0;

  constructor(
    name: string,
    position: number,
    cluster: ChaosCluster,
    random: Random,
    epochs: Epochs,
    observed: ObservedChanges,
    tally: Tally,
    options: CallerOptions,
  ) {
    const { transport } = cluster;
    this.name = name;
    this.#counter = `${spread(position)}/count-${name}`;
    this.#client = new KvsClient({ transport, endpoints: random.shuffled(cluster.addresses) });
    this.#cluster = cluster;
    this.#readers = new Map(cluster.ids.map((id) => [id, new NodeReader(transport, cluster.addressOf(id))]));
    this.#random = random;
    this.#epochs = epochs;
    this.#observed = observed;
    this.#tally = tally;
    this.#options = options;
  }

  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const kind = this.#random.below(8);
      const done = kind === 0 ? await this.#addOne() : kind < 4 ? await this.#write() : await this.#read();
      if (!done) await sleep(PAUSE);
    }
  }

  /** Makes a call and records it in the history. Returns whether it succeeded. */
  async #recorded(input: MapInput, call: () => Promise<MapOutput>): Promise<boolean> {
    const epoch = this.#epochs.current;
    this.#epochs.begin(epoch);
    const called = performance.now();
    try {
      const output = await call();
      this.#epochs.end(epoch, { input, output, called, returned: performance.now(), process: this.name });
      return true;
    } catch (error) {
      const unknown = this.#isUnknown(error) && input.type !== 'get';
      this.#epochs.end(
        epoch,
        unknown ? { input, output: undefined, called, returned: Infinity, process: this.name } : undefined,
      );
      return false;
    }
  }

  #isUnknown(error: unknown): boolean {
    if (!(error instanceof RaftError)) throw error;
    if (error.outcome === 'unknown') this.#tally.unknown++;
    else this.#tally.refused++;
    return error.outcome === 'unknown';
  }

  #key(): string {
    return this.#random.pick(epochKeys(this.#epochs.current));
  }

  /** Reads from a random replica of the key's shard, by the last known layout. */
  #readNode(key: string, level: ReadLevel): Promise<{ readonly index: number; readonly found: KeyValue | undefined }> {
    const { group, nodes } = locateShard(this.#cluster.shards, key);
    const reader = this.#readers.get(this.#random.pick(nodes));
    if (reader === undefined) throw new Error(`${group} is on a node that does not exist`);
    return reader.get(group, key, level, this.#options.readTimeout);
  }

  async #write(): Promise<boolean> {
    const key = this.#key();
    const value = `${this.name}.${String(++this.#values)}`;
    const options = { timeout: this.#options.writeTimeout };
    const known = this.#lastKnown.get(key);
    const swaps = known !== undefined && this.#random.below(2) === 0;
    const input: MapInput = swaps ? { type: 'cas', key, expected: known, value } : { type: 'put', key, value };
    const done = await this.#recorded(input, async () => {
      if (input.type === 'cas') {
        const expected: Expectation = input.expected === null ? 'absent' : { value: input.expected };
        const { swapped, revision } = await this.#client.cas(key, expected, value, options);
        if (swapped) this.#written(revision, key, value);
        return { done: swapped };
      }
      const { revision } = await this.#client.put(key, value, options);
      this.#written(revision, key, value);
      return {};
    });
    if (done) this.#tally.writes++;
    return done;
  }

  #written(revision: number, key: string, value: string): void {
    this.#lastKnown.set(key, value);
    this.#observed.put(revision, key, value);
  }

  async #read(): Promise<boolean> {
    const kind = this.#random.pick(this.#options.reads);
    if (kind === 'local') return this.#readLocally();
    if (kind === 'range') return this.#readRange();
    const key = this.#key();
    const timeout = this.#options.readTimeout;
    const done = await this.#recorded({ type: 'get', key }, async () => {
      const found =
        kind === 'leader' ? await this.#client.get(key, { timeout }) : (await this.#readNode(key, levelOf(kind))).found;
      const value = found === undefined ? null : decoder.decode(found.value);
      this.#lastKnown.set(key, value);
      return { value };
    });
    if (done) this.#tally.reads++;
    return done;
  }

  /** Reads a range of adjacent keys, and records it as one read of each key. */
  async #readRange(): Promise<boolean> {
    const keys = epochKeys(this.#epochs.current);
    const first = this.#random.below(keys.length);
    const read = keys.slice(first, first + this.#random.between(1, 2));
    const values = new Map<string, string>();
    const [from = '', to = from] = [read[0], read.at(-1)];
    const listed = (async () => {
      const options = { timeout: this.#options.readTimeout };
      for await (const { key, value } of this.#client.range({ from, to: `${to}\0` }, options))
        values.set(decoder.decode(key), decoder.decode(value));
    })();
    const done = await Promise.all(
      read.map((key) =>
        this.#recorded({ type: 'get', key }, async () => {
          await listed;
          return { value: values.get(key) ?? null };
        }),
      ),
    );
    if (!done.every(Boolean)) return false;
    this.#tally.ranges++;
    return true;
  }

  /** Writes the caller's own key, and counts the writes. */
  async #addOne(): Promise<boolean> {
    const value = String(this.#count);
    try {
      const index = this.#options.reads.includes('local') ? await this.#putAt(value) : undefined;
      if (index === undefined) await this.#client.put(this.#counter, value, { timeout: this.#options.writeTimeout });
      this.#count++;
      this.#tally.writes++;
      if (index !== undefined) this.#own = { count: this.#count, index };
      return true;
    } catch (error) {
      if (this.#isUnknown(error)) this.#counterUnknown++;
      return false;
    }
  }

  /** Resolves with the log index of the write, which local reads pass as `minIndex`. */
  async #putAt(text: string): Promise<number> {
    const command = encodeCommand(putKey(this.#counter, text));
    const { index, value } = await this.#client.raft.write(command, { timeout: this.#options.writeTimeout });
    const { result } = decodeResponse(value);
    if (result.type !== 'put') throw new Error(`a put got a response of type ${result.type}`);
    return index;
  }

  /** Checks that a local read at any node sees this client's acknowledged writes. */
  async #readLocally(): Promise<boolean> {
    const own = this.#own;
    if (own === undefined) return false;
    const level = { type: 'local', minIndex: own.index } as const;
    try {
      const { index, found } = await this.#readNode(this.#counter, level);
      checkLocalRead(this.name, own, index, found);
      this.#tally.localReads++;
      return true;
    } catch (error) {
      this.#isUnknown(error);
      return false;
    }
  }

  /** @throws if one of this caller's counter writes was lost or applied twice. */
  async checkCount(): Promise<void> {
    const found = await this.#client.get(this.#counter, { timeout: 30_000 });
    const count = { key: this.#counter, acknowledged: this.#count, unknown: this.#counterUnknown };
    checkWriteCount(count, found?.version ?? 0);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#readers.values()].map((reader) => reader.close()));
    await this.#client.close();
  }
}
