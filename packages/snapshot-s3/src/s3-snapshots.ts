import type { S3Client } from '@aws-sdk/client-s3';
import {
  AbortedError,
  ClosedError,
  InvalidArgumentError,
  parseSnapshotTag,
  sameSnapshotOwner,
  SnapshotExistsError,
  SnapshotNotFoundError,
  SnapshotStoreError,
  snapshotOwnerPath,
  snapshotTag,
  type ListedSnapshot,
  type OpenOptions,
  type SnapshotName,
  type SnapshotOwner,
  type SnapshotStore,
  type SnapshotTag,
  type SnapshotWriter,
} from '@lolraft/raft-core';
import { S3Bucket } from './bucket.js';
import { clientOf } from './client.js';
import { Interruptible, Interruptibles } from './interruptible.js';
import { isClient, realmOf, settingsOf, type S3SnapshotsOptions } from './options.js';
import { copyObject } from './s3-copy.js';
import { readObject } from './s3-reader.js';
import { S3Writer } from './s3-writer.js';

/** How long a new snapshot waits for the abort of an earlier upload with its key. */
const CLEANUP_TIMEOUT_MS = 2_000;

/**
 * Stores snapshots as objects in a bucket, under `prefix/cluster/group/node/store/index-term-nonce`. The tag is that
 * key without the prefix. The constructor sends no request, so an unreachable bucket shows at the first call.
 */
export class S3Snapshots implements SnapshotStore {
  readonly realm: string | undefined;
  readonly #bucket: S3Bucket;
  readonly #client: S3Client;
  readonly #ownsClient: boolean;
  readonly #inFlight = new Interruptibles();
  /** Keys that this store is writing or copying to. */
  readonly #creating = new Set<string>();
  readonly #writers = new Set<S3Writer>();
  readonly #running = new Set<Promise<void>>();
  #closing: Promise<void> | undefined;

  /** @throws {InvalidArgumentError} if an option is unknown or invalid. */
  constructor(options: S3SnapshotsOptions) {
    const settings = settingsOf(options);
    this.realm = realmOf(options, settings);
    const { client } = options;
    this.#ownsClient = !isClient(client);
    this.#client = clientOf(client, settings);
    this.#bucket = new S3Bucket(this.#client, settings, this.#inFlight);
  }

  create(owner: SnapshotOwner, name: SnapshotName, signal?: AbortSignal): Promise<SnapshotWriter> {
    return this.#run(signal, async () => {
      const tag = snapshotTag(owner, name);
      const key = this.#key(tag);
      await this.#claimKey(key, signal);
      const writer: S3Writer = new S3Writer({
        bucket: this.#bucket,
        key,
        tag,
        signal,
        check: () => this.#check(signal),
        ended: () => {
          this.#creating.delete(key);
          this.#writers.delete(writer);
        },
      });
      this.#writers.add(writer);
      return writer;
    });
  }

  async *open(tag: SnapshotTag, options: OpenOptions = {}): AsyncGenerator<Uint8Array> {
    this.#check(options.signal);
    if (parseSnapshotTag(tag) === undefined) throw new SnapshotNotFoundError('no snapshot has such a tag');
    const work = new Interruptible(options.signal, this.#inFlight);
    try {
      yield* readObject(this.#bucket, this.#key(tag), options, work);
    } finally {
      work.dispose();
    }
  }

  adopt(owner: SnapshotOwner, name: SnapshotName, source: SnapshotTag, signal?: AbortSignal): Promise<SnapshotTag> {
    return this.#run(signal, async () => {
      const tag = snapshotTag(owner, name);
      const [from, to] = [this.#key(source), this.#key(tag)];
      const isValidTag = parseSnapshotTag(source) !== undefined;
      const found = isValidTag ? await this.#bucket.head(from, { signal }) : undefined;
      if (found === undefined)
        throw new SnapshotNotFoundError(`there is no snapshot to copy to ${this.#bucket.location(to)}`);
      await this.#claimKey(to, signal);
      try {
        await copyObject(this.#bucket, from, found, to, signal);
        const copy = await this.#bucket.head(to, { signal });
        if (copy?.size !== found.size) {
          const message =
            `${this.#bucket.location(to)} was copied with ${found.size} bytes, ` + `and has ${copy?.size ?? 'none'}`;
          throw new SnapshotStoreError(message, { retryable: true });
        }
      } finally {
        this.#creating.delete(to);
      }
      return tag;
    });
  }

  delete(owner: SnapshotOwner, tag: SnapshotTag): Promise<void> {
    return this.#run(undefined, async () => {
      const parsed = parseSnapshotTag(tag);
      if (parsed === undefined || !sameSnapshotOwner(parsed.owner, owner)) {
        throw new InvalidArgumentError(`the snapshot to delete does not belong to ${snapshotOwnerPath(owner)}`);
      }
      const key = this.#key(tag);
      if (this.#creating.has(key)) throw new InvalidArgumentError(`${this.#bucket.location(key)} is being written`);
      await this.#bucket.delete(key);
      await this.#abortUploads(key);
    });
  }

  async *list(owner: SnapshotOwner): AsyncGenerator<ListedSnapshot> {
    const prefix = `${this.#bucket.settings.prefix}${snapshotOwnerPath(owner)}/`;
    const seen = new Set<string>();
    const toListed = (key: string, size: number | undefined, partial: boolean): ListedSnapshot | undefined => {
      const tag = Buffer.from(key.slice(this.#bucket.settings.prefix.length), 'utf8');
      if (seen.has(key) || parseSnapshotTag(tag) === undefined) return undefined;
      seen.add(key);
      return { tag: new Uint8Array(tag), size, partial };
    };
    this.#check();
    for await (const { key, size } of this.#bucket.objects(prefix)) {
      const listed = toListed(key, size, false);
      if (listed !== undefined) yield listed;
      this.#check();
    }
    for await (const { key } of this.#bucket.uploads(prefix)) {
      const listed = toListed(key, undefined, true);
      if (listed !== undefined) yield listed;
      this.#check();
    }
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#inFlight.close();
    await Promise.all(this.#running);
    // An upload that cannot be aborted now is listed as partial when the store is next used.
    await Promise.allSettled([...this.#writers].map((writer) => writer.suspend()));
    if (this.#ownsClient) this.#client.destroy();
  }

  /** The key of a tag. Only for tags that have been parsed, or made here. */
  #key(tag: SnapshotTag): string {
    return `${this.#bucket.settings.prefix}${Buffer.from(tag).toString('latin1')}`;
  }

  /**
   * Claims an unused key by adding it to `#creating`, and aborts any upload that an earlier writer left for it.
   * @throws {SnapshotExistsError}
   */
  async #claimKey(key: string, signal: AbortSignal | undefined): Promise<void> {
    if (this.#creating.has(key))
      throw new SnapshotExistsError(`snapshot ${this.#bucket.location(key)} is being written`);
    this.#creating.add(key);
    try {
      if ((await this.#bucket.head(key, { signal })) !== undefined) {
        throw new SnapshotExistsError(`snapshot ${this.#bucket.location(key)} already exists`);
      }
      // A leftover only costs space, and `delete` of this key aborts it too, and reports a failure.
      await Promise.allSettled([this.#abortUploads(key, AbortSignal.timeout(CLEANUP_TIMEOUT_MS))]);
      this.#check(signal);
    } catch (error) {
      this.#creating.delete(key);
      throw error;
    }
  }

  async #abortUploads(key: string, signal?: AbortSignal): Promise<void> {
    for await (const upload of this.#bucket.uploads(key, { signal }))
      if (upload.key === key) await this.#bucket.abortUpload(upload, { signal });
  }

  #check(signal?: AbortSignal): void {
    if (this.#closing !== undefined) throw new ClosedError('the snapshot store');
    if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
  }

  /** Runs an operation and tracks it, so that `close` waits for it. */
  #run<T>(signal: AbortSignal | undefined, body: () => Promise<T>): Promise<T> {
    const run = async (): Promise<T> => {
      this.#check(signal);
      return body();
    };
    const running = run();
    const done = (): void => void this.#running.delete(tracked);
    const tracked: Promise<void> = running.then(done, done);
    this.#running.add(tracked);
    return running;
  }
}
