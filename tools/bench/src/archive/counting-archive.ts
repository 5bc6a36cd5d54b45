import { type Archive, SnapshotNotFoundError } from '@lolraft/raft-core';

/** Names in one response of S3. */
const PAGE = 1_000;

export type Requests = Record<'PUT' | 'GET' | 'LIST' | 'DELETE', number>;

const none = (): Requests => ({ PUT: 0, GET: 0, LIST: 0, DELETE: 0 });

/** An archive in memory that counts the requests that a bucket would get, apart from the parts of large objects. */
export class CountingArchive implements Archive {
  readonly location = 'memory';
  readonly objects = new Map<string, Uint8Array>();
  #requests = none();

  /** The requests during `work`. */
  async count(work: () => Promise<void>): Promise<Requests> {
    this.#requests = none();
    await work();
    return { ...this.#requests };
  }

  async put(name: string, bytes: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<void> {
    this.#requests.PUT++;
    const chunks: Buffer[] = [];
    for await (const chunk of bytes) chunks.push(Buffer.from(chunk));
    this.objects.set(name, Buffer.concat(chunks));
  }

  async *get(name: string): AsyncGenerator<Uint8Array, void> {
    this.#requests.GET++;
    const bytes = this.objects.get(name);
    if (bytes === undefined) throw new SnapshotNotFoundError(`${name} does not exist`);
    yield bytes;
  }

  async *list(folder: string): AsyncGenerator<string, void> {
    const names = [...this.objects.keys()].filter((name) => name.startsWith(folder));
    this.#requests.LIST += Math.max(1, Math.ceil(names.length / PAGE));
    for (const name of names) yield name;
  }

  async delete(name: string): Promise<void> {
    this.#requests.DELETE++;
    this.objects.delete(name);
  }
}
