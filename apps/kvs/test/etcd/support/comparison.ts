import { ends, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { isDeepStrictEqual } from 'node:util';
import { ApiClient } from './api-client.js';
import { comparable, plain } from './comparable.js';
import { type Difference, KNOWN } from './known-differences.js';
import type { Message, Request } from './random-requests.js';
import { WatchLog } from './watch-log.js';

/** Milliseconds after which events that differ are reported. */
const EVENTS_MS = 30_000;

type Both<T> = readonly [ours: T, theirs: T];

/** Sends each request to kvs and to etcd, and fails if they differ in a way that is not known. */
export class Comparison implements Disposable {
  /** The revision of both stores at the last response. */
  revision = 1;
  /** How many requests of each method have succeeded, and how many were refused. */
  readonly counts: Record<string, [number, number]> = {};
  readonly #clients: Both<ApiClient>;
  readonly #known: readonly Difference[];
  #logs: Both<WatchLog>;
  /** The latest revision at which a watch starts. */
  #latestStart = 0;

  constructor(kvs: string, etcd: string, isNewest: boolean) {
    this.#clients = [new ApiClient(kvs), new ApiClient(etcd)];
    this.#known = KNOWN.filter((difference) => 'listed' in difference || !isNewest);
    this.#logs = this.#openWatches();
  }

  skips(request: Request): boolean {
    return this.#known.some(({ skips }) => skips?.(request));
  }

  /** @returns etcd's response, as it came. */
  async call(request: Request): Promise<Message> {
    const { method, message } = request;
    const raw = await Promise.all(
      this.#clients.map((client, i) => ends(client.call(request), `${method} at ${i === 0 ? 'kvs' : 'etcd'}`)),
    );
    const [ours = {}, theirs = {}] = raw.map((response) =>
      this.#known.reduce(
        (rest, { masks }) => masks?.(rest, request) ?? rest,
        comparable(method, message, plain(response)),
      ),
    );
    if (!isDeepStrictEqual(ours, theirs) && !this.#known.some(({ explains }) => explains?.(ours, theirs, request)))
      expect(ours, JSON.stringify(plain(request))).to.deep.equal(theirs);
    this.revision = Math.max(this.revision, theirs['header'] ?? 0);
    this.counts[method] ??= [0, 0];
    this.counts[method][theirs['error'] === undefined ? 0 : 1]++;
    return raw[1] ?? {};
  }

  asRoot(method: string, message: Message = {}): Promise<Message> {
    return this.call({ method, message, user: 'root' });
  }

  /** Waits until a key exists in both stores. */
  async untilExists(key: Buffer): Promise<void> {
    const request = { method: 'KV.Range', message: { key }, user: 'root' };
    for (const client of this.#clients)
      await until(async () => (await client.call(request))['count'] === '1', `${key.toString()} exists`);
  }

  /** Ids of the watches that were created and not cancelled. A compaction may have ended them. */
  get watchIds(): string[] {
    const isCancelled = (last: Message = {}): boolean => last['canceled'] && last['compact_revision'] === 0;
    return Object.entries(this.#logs[1].watches).flatMap(([id, log]) => (isCancelled(log.at(-1)) ? [] : [id]));
  }

  async createWatch(create_request: Message): Promise<void> {
    if (this.skips({ method: 'Watch.Watch', message: { create_request }, user: 'root' })) return;
    const { length } = this.#logs[0].created;
    this.#latestStart = Math.max(this.#latestStart, create_request['start_revision']);
    for (const log of this.#logs) log.send({ create_request });
    await until(() => this.#logs.every(({ created }) => created.length > length), 'the watch is created');
  }

  async cancelWatch(watch_id: string): Promise<void> {
    await this.compareWatches();
    const lengths = this.#logs.map(({ watches }) => watches[watch_id]?.length);
    for (const log of this.#logs) log.send({ cancel_request: { watch_id } });
    await until(() => this.#logs.every(({ watches }, i) => watches[watch_id]?.length !== lengths[i]), 'the cancel');
  }

  /** Waits until all watches have caught up, and compares their events. */
  async compareWatches(): Promise<void> {
    // Neither server responds to a progress request while a watch starts in the future.
    while (this.revision < this.#latestStart) await this.asRoot('KV.Put', { key: Buffer.from('a') });
    const [ours, theirs] = this.#logs;
    const { length } = ours.progress;
    ours.send({ progress_request: {} });
    await until(() => ours.progress.length > length, 'progress');
    expect(ours.progress.at(-1), 'progress').to.equal(this.revision);
    // The progress of etcd 3.4 may overtake its events, so it does not tell whether all have come.
    await until(() => isDeepStrictEqual(ours.watches, theirs.watches), 'the same events', EVENTS_MS).catch(
      (error: unknown) => {
        expect(ours.watches).to.deep.equal(theirs.watches);
        throw error;
      },
    );
    for (const log of [ours, theirs].flatMap(({ watches }) => Object.values(watches))) log.splice(0, log.length - 1);
  }

  /** Whether each server has sent a response in fragments. */
  get haveFragmented(): boolean[] {
    return this.#logs.map(({ hasFragments }) => hasFragments);
  }

  /** Ends the streams of watches, runs `change`, and opens new ones with root's token. */
  async withoutWatches(change: () => Promise<void>): Promise<void> {
    await this.compareWatches();
    for (const log of this.#logs) log[Symbol.dispose]();
    await change();
    this.#logs = this.#openWatches();
  }

  #openWatches(): Both<WatchLog> {
    return [new WatchLog(this.#clients[0], 'root'), new WatchLog(this.#clients[1], 'root')];
  }

  [Symbol.dispose](): void {
    for (const each of [...this.#logs, ...this.#clients]) each[Symbol.dispose]();
  }
}
