// Checks the feed against the commands that the app has got, under the simulator's faults.
//
// 1. A consumer's next item is the next such command, with its refusal. So no dropped retry is an item.
// 2. That also holds after any position that it has stored, and after the position of a result of `watch`.
// 3. A client's feed fails only if every member has compacted the next command. A node's feed fails if that node has,
//    or if it cannot serve. Below cluster version 11, a snapshot has no outcomes, so a position before it may be gone.
// 4. After the faults, each consumer reaches the last command.
import assert from 'node:assert/strict';
import { AppError, type ErrorCode, type Feed, type FeedItem, type FollowOptions, RaftError } from '@lolraft/raft-core';
import { findMember } from '@lolraft/raft-core/internal';
import { type ClientWorld, runSeed, type SimCluster, type SimNode } from '@lolraft/raft-testkit';
import { RaftAppClient, RaftClient } from '../../src/index.js';
import { accountApp, type Applied, codec } from './account.js';

/** Milliseconds for which a consumer's client tries: longer than the faults last. */
const FEED_TIMEOUT = 100_000;
/** The minimum number of writes of each writer, because some runs have a leader only after the faults. */
const MIN_WRITES = 15;
/** The last cluster version whose snapshots have no outcomes. Every fifth seed stays at it. */
const WITHOUT_OUTCOMES = 10;
/** The errors of a node that has stopped. */
const NODE_ERRORS: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['REMOVED', 'STORE_REFUSED']);

/** Puts a fault into a client's feed, to test the check. */
export type Tamper = (feed: Feed<FeedItem>) => AsyncIterable<FeedItem>;

/** How often each case has occurred. */
export type Coverage = Record<'clientItems' | 'nodeItems' | 'refusals' | 'resumes' | 'gone' | 'repeatedWrites', number>;

export function noCoverage(): Coverage {
  return { clientItems: 0, nodeItems: 0, refusals: 0, resumes: 0, gone: 0, repeatedWrites: 0 };
}

/** A stored position, and the number of commands up to it. */
interface Cursor {
  readonly after: string | undefined;
  readonly count: number;
}

/** @throws {SimulationError} */
export async function simulateFeed(seed: number, coverage = noCoverage(), tamper?: Tamper): Promise<void> {
  const applied: Applied[] = [];
  let cluster: SimCluster;
  await runSeed(seed, {
    onCluster: (created) => {
      cluster = created;
      if (seed % 5 === 0) for (const node of cluster.nodes) node.build = { ...node.build, floor: WITHOUT_OUTCOMES };
    },
    app: () => accountApp(applied),
    clients: (world) => new FeedRun(cluster, world, applied, coverage, tamper).run(),
  });
}

class FeedRun {
  readonly #cluster: SimCluster;
  readonly #world: ClientWorld;
  readonly #applied: readonly Applied[];
  readonly #coverage: Coverage;
  readonly #tamper: Tamper;
  /** The highest index up to which each node has ever compacted. A restart may bring entries back. */
  readonly #compacted = new Map<SimNode, number>();
  /** Aborts when the last command has been applied. */
  readonly #written = new AbortController();
  #ids = 0;

  constructor(cluster: SimCluster, world: ClientWorld, applied: Applied[], coverage: Coverage, tamper?: Tamper) {
    this.#cluster = cluster;
    this.#world = world;
    this.#applied = applied;
    this.#coverage = coverage;
    this.#tamper = tamper ?? ((feed) => feed);
    cluster.kernel.observer = () => {
      for (const node of cluster.nodes) {
        const state = node.group(0)?.consensusState;
        const base = (this.#storesOutcomes ? state?.log.baseIndex : state?.snapshot.index) ?? 0;
        if (base > (this.#compacted.get(node) ?? 0)) this.#compacted.set(node, base);
      }
    };
  }

  get #storesOutcomes(): boolean {
    return this.#cluster.node(0).build.floor !== WITHOUT_OUTCOMES;
  }

  async run(): Promise<void> {
    const timeout = this.#cluster.consensus.electionTimeoutMin;
    await Promise.all([
      this.#writeAll(),
      this.#consume('client', 0),
      this.#consume('client', 4 * timeout),
      this.#consume('node', timeout),
    ]);
  }

  // ---- writers ----

  async #writeAll(): Promise<void> {
    await Promise.all([this.#write(false), this.#write(false), this.#write(true)]);
    const ids = new Set(this.#applied.map(({ command }) => command.id));
    assert.deepEqual([this.#applied.length, ids.size], [this.#ids, this.#ids], 'each write is applied once');
    this.#written.abort();
  }

  /** @param repeats Sends each command twice at once, because faults alone put few retries into the log. */
  async #write(repeats: boolean): Promise<void> {
    const { options, random, sleep, signal } = this.#world;
    const client = new RaftClient(options);
    const session = repeats ? (await client.operateSession('open')).session : 0;
    for (let sequence = 1; !signal.aborted || sequence <= MIN_WRITES; sequence++) {
      const payload = codec.command.encode({ id: ++this.#ids, amount: random.int(11) - 5 });
      const place = { session, sequence };
      const writes = repeats ? [place, place].map(() => client.write(payload, { place })) : [client.write(payload)];
      await Promise.all(writes.map((write) => write.catch(ignoreRefusal)));
      if (repeats) this.#coverage.repeatedWrites++;
      await sleep(random.between(0, this.#cluster.consensus.electionTimeoutMin / 5));
    }
  }

  // ---- consumers ----

  #isAtEnd({ count }: Cursor): boolean {
    return this.#written.signal.aborted && count === this.#applied.length;
  }

  /** @param maxPause The consumer's longest pause in milliseconds. Pauses let compactions overtake it. */
  async #consume(at: 'client' | 'node', maxPause: number): Promise<void> {
    const { options, random, sleep, signal } = this.#world;
    const client = new RaftClient({ ...options, timeout: FEED_TIMEOUT });
    let stored: Cursor[] = [{ after: undefined, count: 0 }];
    for (let cursor = stored[0] as Cursor; !this.#isAtEnd(cursor); cursor = stored.at(-1) as Cursor) {
      const node = at === 'node' ? random.pick(this.#cluster.nodes) : undefined;
      const holders = node === undefined ? this.#members() : [node];
      if (cursor.after !== undefined) this.#coverage.resumes++;
      try {
        await this.#follow(stored, maxPause, node, client);
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
        if (error.code === 'POSITION_GONE') {
          const members = this.#members();
          this.#checkGone(
            stored,
            node === undefined ? holders.filter((each) => members.includes(each)) : holders,
            error,
          );
          stored = [await this.#beginAgain(client)];
        } else if (node === undefined || !NODE_ERRORS.has(error.code)) throw error;
      }
      // A consumer that crashes loses its last positions.
      if (!signal.aborted && random.chance(0.2)) stored.length = 1 + random.int(stored.length);
      await sleep(random.between(1, 1 + maxPause));
    }
  }

  /** Reads one feed from the last stored position, until it leaves at random or has reached the end. */
  async #follow(stored: Cursor[], maxPause: number, node: SimNode | undefined, client: RaftClient): Promise<void> {
    const { random, sleep } = this.#world;
    const last = (): Cursor => stored.at(-1) as Cursor;
    const stop = new AbortController();
    const stopAtEnd = (): void => {
      if (this.#isAtEnd(last())) stop.abort();
    };
    this.#written.signal.addEventListener('abort', stopAtEnd, { signal: stop.signal });
    if (node !== undefined) void this.#stopOutsideGroup(node, stop);
    const options = { after: last().after, signal: stop.signal };
    try {
      const feed = node === undefined ? this.#tamper(client.follow(options)) : this.#followAt(node, options);
      for await (const { position, index, command, refusal } of feed) {
        const { count } = last();
        const item = { index, command: codec.command.decode(command), refusal };
        const expected = this.#applied[count];
        assert.deepEqual(item, expected, `the feed yields ${JSON.stringify(item)}, not ${JSON.stringify(expected)}`);
        stored.push({ after: position, count: count + 1 });
        this.#coverage[node === undefined ? 'clientItems' : 'nodeItems']++;
        if (refusal !== undefined) this.#coverage.refusals++;
        if (random.chance(0.05)) await sleep(random.between(0, maxPause));
        if (this.#isAtEnd(last()) || random.chance(0.03)) return;
      }
      assert.ok(node !== undefined, 'the feed has ended');
    } catch (error) {
      if (!(stop.signal.aborted && error instanceof RaftError && error.code === 'ABORTED')) throw error;
    } finally {
      stop.abort();
    }
  }

  /** The feed of a node that is no member waits until the node joins, which it may never do. */
  async #stopOutsideGroup(node: SimNode, stop: AbortController): Promise<void> {
    while (!stop.signal.aborted) {
      await this.#world.sleep(this.#cluster.consensus.electionTimeoutMin);
      if (!this.#members().includes(node)) stop.abort();
    }
  }

  /** The feed of a node, read inside its process. It ends when that process does. */
  async *#followAt(node: SimNode, options: FollowOptions): AsyncGenerator<FeedItem> {
    const { process, serving } = node;
    const feed = node.group(0)?.follow(options);
    if (process === undefined || serving === undefined || feed === undefined) return;
    while (process.alive) {
      const { promise, resolve, reject } = Promise.withResolvers<FeedItem | undefined>();
      const stopListening = serving.onEnd(() => resolve(undefined));
      process.input(() => void feed.next().then((next) => resolve(next.done ? undefined : next.value), reject));
      const item = await promise.finally(stopListening);
      if (item === undefined) return;
      yield item;
    }
  }

  /** The nodes in the committed configuration of the most advanced replica. */
  #members(): SimNode[] {
    const { nodes } = this.#cluster;
    const states = nodes.flatMap((node) => node.group(0)?.consensusState ?? []);
    const [newest] = states.sort((a, b) => b.commitIndex - a.commitIndex);
    const possible = newest?.configurations.possibleFrom(newest.commitIndex) ?? [];
    return nodes.filter(
      ({ id }) => possible.length > 0 && possible.every((each) => findMember(each.configuration, id)),
    );
  }

  #checkGone(stored: readonly Cursor[], holders: readonly SimNode[], error: RaftError): void {
    const { count } = stored.at(-1) as Cursor;
    const nextCommand = this.#applied[count]?.index ?? Infinity;
    const next = this.#storesOutcomes ? nextCommand : (this.#applied[count - 1]?.index ?? 0) + 1;
    const holder = holders.find((node) => (this.#compacted.get(node) ?? 0) < next);
    assert.ok(holder === undefined, `${holder?.id} has never compacted entry ${next}: ${error.message}`);
    this.#coverage.gone++;
  }

  async #beginAgain(client: RaftClient): Promise<Cursor> {
    for await (const { value, position } of new RaftAppClient(client, codec).watch(null))
      return { after: position, count: value };
    throw new Error('the watch has ended');
  }
}

function ignoreRefusal(error: unknown): void {
  if (!(error instanceof AppError)) throw error;
}
