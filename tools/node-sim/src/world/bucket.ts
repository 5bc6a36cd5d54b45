import { crc32 } from 'node:zlib';
import { AbortedError, type Archive, SnapshotNotFoundError, SnapshotStoreError } from '@lolraft/raft-core';
import { onAbort } from '@lolraft/raft-core/internal';
import type { SimRandom } from '@lolraft/raft-testkit';
import type { Process } from '../runtime/process.js';

export const ARCHIVE_URL = 's3://backups/sim';
export const BUCKET_FAULTS = ['outage', 'lost responses', 'refused reads', 'refused deletes'] as const;

type Request = 'put' | 'get' | 'list' | 'delete';

interface StoredObject {
  readonly bytes: Buffer;
  /** The cluster that has stored the object. */
  readonly owner: string;
}

/** The objects of the archive that all clusters of a seed share. */
export class Bucket {
  /** The stored objects, in the order of their creation. */
  readonly objects = new Map<string, StoredObject>();
  fault: (typeof BUCKET_FAULTS)[number] | undefined;
  /** Whether a fault has failed a request, or a cluster was lost before it could record its history. */
  mayLackRecords = false;
  /** A cluster and its clone both count as the owner of this history. */
  clonedHistory: string | undefined;
  /** The names of the objects that a cluster and its clone have in common. */
  beforeClone: ReadonlySet<string> = new Set();
  deletes = 0;
  backups = 0;
  readonly random: SimRandom;
  readonly log: (line: string) => void;
  readonly isOrdered: boolean;
  readonly pageSize: number;
  /** The most milliseconds of one direction of a request. */
  readonly latency: number;

  constructor(random: SimRandom, isOrdered: boolean, log: (line: string) => void) {
    this.log = log;
    this.random = random;
    this.isOrdered = isOrdered;
    this.pageSize = random.pick([8, 1_000]);
    this.latency = random.pick([2, 30]);
  }

  names(folder: string): string[] {
    return [...this.objects.keys()].filter((name) => name.startsWith(folder));
  }

  moveAway(history: string): void {
    this.log(`backups/${history} is moved away`);
    for (const name of this.names(`backups/${history}/`)) this.objects.delete(name);
  }

  mayDelete(cluster: string, name: string): boolean {
    const [owner, [folder, history]] = [this.objects.get(name)?.owner ?? cluster, name.split('/')];
    if (owner === cluster) return true;
    if (history !== this.clonedHistory) return false;
    return folder !== 'backups' || this.beforeClone.has(name) || this.historyOf(owner) !== history;
  }

  /** The history to which a cluster has last added a backup. */
  historyOf(owner: string): string | undefined {
    return this.names('backups/')
      .findLast((name) => this.objects.get(name)?.owner === owner)
      ?.split('/')[1];
  }
}

/** The bucket as one process reaches it. A request takes effect even if its process dies, or stops waiting. */
export class BucketArchive implements Archive {
  readonly location = ARCHIVE_URL;
  readonly #bucket: Bucket;
  readonly #process: Process;
  readonly #owner: string;

  constructor(bucket: Bucket, process: Process, owner: string) {
    this.#bucket = bucket;
    this.#process = process;
    this.#owner = owner;
  }

  async put(
    name: string,
    source: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
    signal?: AbortSignal,
  ): Promise<void> {
    const chunks: Buffer[] = [];
    for await (const chunk of source) chunks.push(Buffer.from(chunk));
    await this.#request('put', name, signal, () => {
      this.#bucket.objects.set(name, { bytes: Buffer.concat(chunks), owner: this.#owner });
      if (name.startsWith('backups/')) this.#bucket.backups++;
    });
  }

  async *get(name: string, signal?: AbortSignal): AsyncGenerator<Uint8Array> {
    const object = await this.#request('get', name, signal, () => this.#bucket.objects.get(name));
    if (object === undefined) throw new SnapshotNotFoundError(name);
    yield Buffer.from(object.bytes);
  }

  /** Each page sees the objects of its own moment, so a listing may miss both an object and its replacement. */
  async *list(folder: string, signal?: AbortSignal): AsyncGenerator<string> {
    const bucket = this.#bucket;
    const keyOf = (name: string): string => (bucket.isOrdered ? name : `${crc32(name)} ${name}`);
    for (let after = ''; ; ) {
      const page = await this.#request('list', folder, signal, () =>
        bucket
          .names(folder)
          .map(keyOf)
          .filter((key) => key > after)
          .sort()
          .slice(0, bucket.pageSize),
      );
      for (after of page) yield after.slice(after.indexOf(' ') + 1);
      if (page.length < bucket.pageSize) return;
    }
  }

  delete(name: string, signal?: AbortSignal): Promise<void> {
    const { objects } = this.#bucket;
    return this.#request('delete', name, signal, () => {
      if (!this.#bucket.mayDelete(this.#owner, name))
        this.#process.kernel.violate('foreign delete', `${this.#owner} deletes ${name} of another cluster`);
      if (objects.delete(name)) this.#bucket.deletes++;
    });
  }

  #request<T>(request: Request, name: string, signal: AbortSignal | undefined, apply: () => T): Promise<T> {
    const { fault, random, latency } = this.#bucket;
    const { kernel } = this.#process;
    const isRefused =
      (fault === 'refused reads' && request === 'get') || (fault === 'refused deletes' && request === 'delete');
    const isLost = fault === 'lost responses' && random.chance(0.3);
    this.#bucket.mayLackRecords ||= isRefused || isLost || fault === 'outage';
    return new Promise((resolve, reject) => {
      const stopListening = onAbort(signal, () => reject(new AbortedError('unknown', signal?.reason)));
      if (signal?.aborted === true) return;
      kernel.quietly(random.between(0, latency), () => {
        const result = isRefused || fault === 'outage' ? undefined : { value: apply() };
        if (result !== undefined && (request === 'put' || request === 'delete'))
          this.#bucket.log(`${this.#owner}: ${request} ${name}`);
        const respond = (): void => {
          stopListening();
          if (result !== undefined && !isLost) resolve(result.value);
          else reject(new SnapshotStoreError(`cannot ${request} ${name}: ${String(fault)}`, { retryable: !isRefused }));
        };
        kernel.quietly(random.between(0, latency), () => this.#process.input(respond));
      });
    });
  }
}
