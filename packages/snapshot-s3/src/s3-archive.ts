import { type Archive, SnapshotExistsError } from '@lolraft/raft-core';
import { S3Bucket } from './bucket.js';
import { clientOf } from './client.js';
import { EarlyRetry } from './early-retry.js';
import { Interruptible, Interruptibles } from './interruptible.js';
import { type AbandonedUploads, abortOldUploads } from './old-uploads.js';
import { isClient, type S3SnapshotsOptions, settingsOf } from './options.js';
import { readObject } from './s3-reader.js';
import { S3Writer } from './s3-writer.js';

export interface S3ArchiveOptions extends Omit<S3SnapshotsOptions, 'client' | 'private' | 'realm' | 'copyPartBytes'> {
  /**
   * An SDK client or its configuration, as for `S3Snapshots`.
   * Default: region, endpoint and credentials come from the environment, as for AWS tools.
   */
  readonly client?: S3SnapshotsOptions['client'] | undefined;
}

/** An archive in a bucket. The constructor sends no request. */
export class S3Archive implements Archive {
  readonly location: string;
  readonly #bucket: S3Bucket;
  readonly #inFlight = new Interruptibles();
  readonly #destroyClient: () => void;

  /** @throws {InvalidArgumentError} if an option is unknown or invalid. */
  constructor(options: S3ArchiveOptions) {
    const { client = {} } = { ...options };
    const settings = settingsOf({ ...options, client }, 'S3Archive');
    const own = clientOf(client, settings);
    this.#destroyClient = () => isClient(client) || own.destroy();
    this.#bucket = new S3Bucket(own, settings, this.#inFlight, new EarlyRetry());
    this.location = `s3://${this.#bucket.location(settings.prefix)}`.slice(0, -1);
  }

  async put(
    name: string,
    bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
    signal?: AbortSignal,
  ): Promise<void> {
    const work = new Interruptible(signal, this.#inFlight);
    const deps = { bucket: this.#bucket, key: this.#key(name), tag: new Uint8Array(), signal: work.signal };
    const writer = new S3Writer({ ...deps, trustsPut: true, check: () => work.check(), ended: () => work.dispose() });
    try {
      for await (const chunk of bytes) await writer.write(chunk);
      await writer.commit();
    } catch (error) {
      // The first error says more than that of the abort.
      await Promise.allSettled([writer.abort()]);
      if (!(error instanceof SnapshotExistsError)) throw error;
    }
  }

  async *get(name: string, signal?: AbortSignal): AsyncGenerator<Uint8Array, void> {
    const work = new Interruptible(signal, this.#inFlight);
    try {
      yield* readObject(this.#bucket, this.#key(name), {}, work);
    } finally {
      work.dispose();
    }
  }

  async *list(folder: string, signal?: AbortSignal): AsyncGenerator<string, void> {
    const { length } = this.#key('');
    for await (const { key } of this.#bucket.objects(this.#key(folder), { signal })) yield key.slice(length);
  }

  delete(name: string, signal?: AbortSignal): Promise<void> {
    return this.#bucket.delete(this.#key(name), { signal });
  }

  /** @internal */
  abortUploads(abandoned: AbandonedUploads, signal?: AbortSignal): Promise<void> {
    return abortOldUploads(this.#bucket, abandoned, signal);
  }

  /** Ends all requests, and the connections of a client that the archive has created. */
  close(): void {
    this.#inFlight.close();
    this.#destroyClient();
  }

  #key(name: string): string {
    return this.#bucket.settings.prefix + name;
  }
}
