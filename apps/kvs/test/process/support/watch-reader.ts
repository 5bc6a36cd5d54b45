import type { Change, KeyValue, KvsClient, Watch, WatchedKeys } from '@lolraft/kvs-client';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';

const text = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? []).toString();

/** Reads a watch of the keys of `Counters`, and detects missing, duplicated and reordered changes. */
export class WatchReader {
  /** The newest value of each key. */
  readonly counts = new Map<string, number>();
  readonly #newest = new Map<string, number>();
  readonly #watch;
  readonly ended: Promise<void>;

  /** @param listed The keys as they were before the watch. */
  private constructor(watch: Watch, listed: readonly KeyValue[] = []) {
    this.#watch = watch;
    for (const { key, value, modRevision } of listed) {
      this.counts.set(text(key), Number(text(value)));
      this.#newest.set(text(key), modRevision);
    }
    this.ended = this.#read();
    this.ended.catch(() => undefined);
  }

  static async begin(client: KvsClient, keys: WatchedKeys): Promise<WatchReader> {
    const watch = client.watch(keys, { prevKv: true });
    await watch.started();
    return new WatchReader(watch);
  }

  /** As `begin`, for keys that are written already. */
  static async list(client: KvsClient): Promise<WatchReader> {
    const { kvs, changes } = await client.listAndWatch('all', { prevKv: true });
    const listed: KeyValue[] = [];
    for await (const kv of kvs) listed.push(kv);
    return new WatchReader(changes, listed);
  }

  async #read(): Promise<void> {
    for await (const change of this.#watch) this.#checkChange(change);
  }

  #checkChange(change: Change): void {
    const key = text(change.key);
    const before = this.counts.get(key) ?? 0;
    if (change.type !== 'put') throw new Error(`${key} was deleted unexpectedly`);
    const seen = { value: text(change.value), version: change.version, previous: text(change.prevKv?.value) };
    expect(seen, key).to.deep.equal({
      ...{ value: String(before + 1), version: before + 1, previous: before === 0 ? '' : String(before) },
    });
    expect(change.revision, key).to.be.above(this.#newest.get(key) ?? 0);
    this.#newest.set(key, change.revision);
    this.counts.set(key, before + 1);
  }

  /** Waits until the watch has caught up with the writers. */
  async reaches(counts: ReadonlyMap<string, number>, keys: readonly string[]): Promise<void> {
    const isReached = (): boolean => keys.every((key) => this.counts.get(key) === counts.get(key));
    const state = (): string => `${JSON.stringify([...counts])}, but: ${JSON.stringify([...this.counts])}`;
    await Promise.race([until(isReached, state), this.ended]);
    expect([...this.counts.keys()].sort()).to.deep.equal([...keys].sort());
  }

  async end(): Promise<void> {
    await this.#watch.return();
    await this.ended;
  }
}
