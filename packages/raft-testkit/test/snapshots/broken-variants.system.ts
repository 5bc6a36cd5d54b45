import type {
  ListedSnapshot,
  OpenOptions,
  SavedSnapshot,
  SnapshotName,
  SnapshotOwner,
  SnapshotStore,
  SnapshotTag,
  SnapshotWriter,
} from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { MemorySnapshotBucket, MemorySnapshots, snapshotConformance, type SnapshotHook } from '../../src/index.js';

/** A correct store, as the base for stores with one bug each. */
class Wrapped implements SnapshotStore {
  readonly inner: MemorySnapshots;
  readonly bucket: MemorySnapshotBucket;
  constructor(bucket: MemorySnapshotBucket, before: SnapshotHook = () => undefined) {
    this.bucket = bucket;
    this.inner = new MemorySnapshots({ place: bucket, realm: 'shared', before });
  }
  get realm(): string | undefined {
    return this.inner.realm;
  }
  create(owner: SnapshotOwner, name: SnapshotName, signal?: AbortSignal): Promise<SnapshotWriter> {
    return this.inner.create(owner, name, signal);
  }
  open(tag: SnapshotTag, options?: OpenOptions): AsyncIterable<Uint8Array> {
    return this.inner.open(tag, options);
  }
  adopt(owner: SnapshotOwner, name: SnapshotName, source: SnapshotTag, signal?: AbortSignal): Promise<SnapshotTag> {
    return this.inner.adopt(owner, name, source, signal);
  }
  delete(owner: SnapshotOwner, tag: SnapshotTag): Promise<void> {
    return this.inner.delete(owner, tag);
  }
  list(owner: SnapshotOwner): AsyncIterable<ListedSnapshot> {
    return this.inner.list(owner);
  }
  close(): Promise<void> {
    return this.inner.close();
  }
  crash(): void {
    this.inner.crash((_path, written) => written);
  }
}

type Fault = (bucket: MemorySnapshotBucket) => Wrapped;

const text = (tag: Uint8Array): string => Buffer.from(tag).toString('latin1');
const bytes = (path: string): Uint8Array => Buffer.from(path, 'latin1');

/** Changes what its writers do. */
function writing(change: (inner: SnapshotWriter, bucket: MemorySnapshotBucket, path: string) => object): Fault {
  return (bucket) =>
    new (class extends Wrapped {
      override async create(owner: SnapshotOwner, name: SnapshotName, signal?: AbortSignal): Promise<SnapshotWriter> {
        const before = new Set(bucket.paths);
        const inner = await super.create(owner, name, signal);
        const path = bucket.paths.find((each) => !before.has(each)) ?? '';
        return {
          offset: inner.offset,
          write: (chunk) => inner.write(chunk),
          commit: () => inner.commit(),
          suspend: () => inner.suspend(),
          abort: () => inner.abort(),
          ...change(inner, bucket, path),
        };
      }
    })(bucket);
}

/** Changes what its readers get. */
function reading(
  change: (chunks: AsyncIterable<Uint8Array>, options: OpenOptions) => AsyncIterable<Uint8Array>,
): Fault {
  return (bucket) =>
    new (class extends Wrapped {
      override open(tag: SnapshotTag, options: OpenOptions = {}): AsyncIterable<Uint8Array> {
        return change(super.open(tag, options), options);
      }
    })(bucket);
}

function committing(change: (saved: SavedSnapshot) => object): Fault {
  return writing((inner) => ({
    commit: async () => {
      const saved = await inner.commit();
      return { ...saved, ...change(saved) };
    },
  }));
}

/** Changes what is listed. */
function listing(
  change: (listed: ListedSnapshot, owner: SnapshotOwner, bucket: MemorySnapshotBucket) => readonly ListedSnapshot[],
): Fault {
  return (bucket) =>
    new (class extends Wrapped {
      override async *list(owner: SnapshotOwner): AsyncGenerator<ListedSnapshot> {
        for await (const each of super.list(owner)) yield* change(each, owner, bucket);
      }
    })(bucket);
}

/** Lists and deletes snapshots of other owners. */
function owning(isOwn: (path: string, owner: SnapshotOwner) => boolean): Fault {
  return (bucket) =>
    new (class extends Wrapped {
      override async *list(owner: SnapshotOwner): AsyncGenerator<ListedSnapshot> {
        yield* super.list(owner);
        const own = new Set<string>();
        for await (const { tag } of super.list(owner)) own.add(text(tag));
        for (const [path, { length }] of bucket.whole)
          if (!own.has(path) && isOwn(path, owner)) yield { tag: bytes(path), size: length, partial: false };
      }
    })(bucket);
}

const FAULTS: Readonly<Record<string, Fault>> = {
  'loses the last byte': writing((inner, bucket) => ({
    commit: async () => {
      const saved = await inner.commit();
      const path = text(saved.tag);
      bucket.whole.set(path, (bucket.whole.get(path) ?? new Uint8Array(0)).slice(0, -1));
      return saved;
    },
  })),
  'reports a wrong checksum': committing(({ checksum }) => ({ checksum: checksum ^ 1 })),
  'reports a wrong size': committing(({ size }) => ({ size: size + 1 })),
  'reports the checksum of the last chunk': writing((inner) => {
    let last = new Uint8Array(0);
    return {
      write: (chunk: Uint8Array) => {
        last = chunk.slice();
        return inner.write(chunk);
      },
      commit: async () => ({ ...(await inner.commit()), checksum: last.reduce((sum, byte) => sum + byte, 0) }),
    };
  }),
  'keeps the caller’s buffers': writing((inner) => {
    const kept: Uint8Array[] = [];
    return {
      write: async (chunk: Uint8Array) => void kept.push(chunk),
      commit: async () => {
        for (const chunk of kept) await inner.write(chunk);
        return inner.commit();
      },
    };
  }),
  'writes the entire buffer of a subarray': writing((inner) => ({
    write: (chunk: Uint8Array) => inner.write(new Uint8Array(chunk.buffer)),
  })),
  'drops chunks of one byte': writing((inner) => ({
    write: async (chunk: Uint8Array) => {
      if (chunk.length !== 1) await inner.write(chunk);
    },
  })),
  'exposes its internal buffers': (bucket) =>
    new (class extends Wrapped {
      override async *open(tag: SnapshotTag, options: OpenOptions = {}): AsyncGenerator<Uint8Array> {
        for await (const _ of super.open(tag, options)) break;
        const stored = bucket.whole.get(text(tag)) ?? new Uint8Array(0);
        const from = options.from ?? 0;
        const end = Math.min(stored.length, from + (options.length ?? stored.length));
        for (let at = from; at < end; at += 65_536) yield stored.subarray(at, Math.min(end, at + 65_536));
      }
    })(bucket),
  'reads into one buffer over and over': reading(async function* (chunks) {
    const buffer = new Uint8Array(65_536);
    for await (const chunk of chunks) {
      buffer.set(chunk);
      yield buffer.subarray(0, chunk.length);
    }
  }),
  'gives chunks that are too large': reading(async function* (chunks) {
    const all: Uint8Array[] = [];
    for await (const chunk of chunks) all.push(chunk);
    if (all.length > 0) yield Buffer.concat(all);
  }),
  'ends a stream early without an error': reading(async function* (chunks, { length }) {
    let read = 0;
    for await (const chunk of chunks) {
      if (length === undefined && (read += chunk.length) > 2_000_000) return;
      yield chunk;
    }
  }),
  'swaps two chunks': reading(async function* (chunks) {
    let held: Uint8Array | undefined;
    for await (const chunk of chunks) {
      if (held === undefined) held = chunk;
      else {
        yield chunk;
        yield held;
        held = undefined;
      }
    }
    if (held !== undefined) yield held;
  }),
  'reads one byte beyond a range': (bucket) =>
    new (class extends Wrapped {
      override open(tag: SnapshotTag, { length, ...options }: OpenOptions = {}): AsyncIterable<Uint8Array> {
        return super.open(tag, { ...options, ...(length === undefined ? {} : { length: length + 1 }) });
      }
    })(bucket),
  'ignores where a range begins': (bucket) =>
    new (class extends Wrapped {
      override open(tag: SnapshotTag, { from: _, ...options }: OpenOptions = {}): AsyncIterable<Uint8Array> {
        return super.open(tag, options);
      }
    })(bucket),
  'treats a range beyond the end as empty': (bucket) =>
    new (class extends Wrapped {
      override async *open(tag: SnapshotTag, options: OpenOptions = {}): AsyncGenerator<Uint8Array> {
        const size = bucket.whole.get(text(tag))?.length ?? 0;
        if ((options.from ?? 0) <= size) yield* this.inner.open(tag, options);
      }
    })(bucket),
  'reads an empty resource where there is none': (bucket) =>
    new (class extends Wrapped {
      override async *open(tag: SnapshotTag, options: OpenOptions = {}): AsyncGenerator<Uint8Array> {
        if (bucket.whole.has(text(tag))) yield* this.inner.open(tag, options);
      }
    })(bucket),
  'reads what is not committed': (bucket) =>
    new (class extends Wrapped {
      override async *open(tag: SnapshotTag, options: OpenOptions = {}): AsyncGenerator<Uint8Array> {
        const partial = bucket.partial.get(text(tag));
        if (partial === undefined) yield* this.inner.open(tag, options);
        else yield partial;
      }
    })(bucket),
  'lists uncommitted snapshots as complete': listing((each) => [{ ...each, partial: false }]),
  'commits on suspend': writing((inner) => ({
    suspend: async () => {
      await inner.commit().catch(() => undefined);
    },
  })),
  'leaves what is aborted': writing((inner) => ({ abort: () => inner.suspend() })),
  'deletes what is committed, on abort': writing((inner, bucket) => {
    let tag: Uint8Array | undefined;
    return {
      commit: async () => {
        const saved = await inner.commit();
        tag = saved.tag;
        return saved;
      },
      abort: async () => {
        if (tag !== undefined) bucket.lose(tag);
        await inner.abort();
      },
    };
  }),
  'takes writes after abort': writing((inner) => {
    let ended = false;
    return {
      write: async (chunk: Uint8Array) => {
        if (!ended) await inner.write(chunk);
      },
      abort: async () => {
        ended = true;
        await inner.abort();
      },
    };
  }),
  'reports a wrong offset on resume': writing((inner) => ({ offset: Math.max(0, inner.offset - 1) })),
  'resumes an aborted write': writing((inner, bucket, path) => ({
    abort: async () => {
      await inner.abort();
      bucket.partial.set(path, new Uint8Array(5));
    },
  })),
  'writes over a committed resource': (bucket) =>
    new (class extends Wrapped {
      override async create(owner: SnapshotOwner, name: SnapshotName, signal?: AbortSignal): Promise<SnapshotWriter> {
        const path = `${owner.cluster}/${owner.group}/${owner.node}/${owner.store}/${name.index}-${name.term}-${name.nonce}`;
        bucket.whole.delete(path);
        return super.create(owner, name, signal);
      }
    })(bucket),
  'lets two writers make one name': (bucket) =>
    new (class extends Wrapped {
      override async create(owner: SnapshotOwner, name: SnapshotName, signal?: AbortSignal): Promise<SnapshotWriter> {
        return super
          .create(owner, name, signal)
          .catch((error: unknown) =>
            bucket.whole.size > 0
              ? Promise.reject(error as Error)
              : new MemorySnapshots({ place: bucket }).create(owner, name),
          );
      }
    })(bucket),
  'deletes what is being written': (bucket) =>
    new (class extends Wrapped {
      override async delete(owner: SnapshotOwner, tag: SnapshotTag): Promise<void> {
        await super.delete(owner, tag).catch((error: unknown) => {
          if (!bucket.partial.has(text(tag))) throw error;
        });
      }
    })(bucket),
  'ignores the signal of create': (bucket) =>
    new (class extends Wrapped {
      override create(owner: SnapshotOwner, name: SnapshotName): Promise<SnapshotWriter> {
        return super.create(owner, name);
      }
    })(bucket),
  'ignores the signal of open': (bucket) =>
    new (class extends Wrapped {
      override open(tag: SnapshotTag, { signal: _, ...options }: OpenOptions = {}): AsyncIterable<Uint8Array> {
        return super.open(tag, options);
      }
    })(bucket),
  'ignores the signal of adopt': (bucket) =>
    new (class extends Wrapped {
      override adopt(owner: SnapshotOwner, name: SnapshotName, source: SnapshotTag): Promise<SnapshotTag> {
        return super.adopt(owner, name, source);
      }
    })(bucket),
  'forgets to list one': listing((each) => (text(each.tag).includes('/0-') ? [] : [each])),
  'lists one twice': listing((each) => [each, each]),
  'lists a wrong size': listing((each) => [{ ...each, size: (each.size ?? 0) + 1 }]),
  'does not list what is partial, and keeps it': (bucket) =>
    new (class extends Wrapped {
      override async *list(owner: SnapshotOwner): AsyncGenerator<ListedSnapshot> {
        for await (const each of super.list(owner)) if (!each.partial) yield each;
      }
    })(bucket),
  'lists at most 10': (bucket) =>
    new (class extends Wrapped {
      override async *list(owner: SnapshotOwner): AsyncGenerator<ListedSnapshot> {
        let count = 0;
        for await (const each of super.list(owner)) if (count++ < 10) yield each;
      }
    })(bucket),
  'lists nodes whose names begin as the owner’s': owning((path, { cluster, group, node }) =>
    path.startsWith(`${cluster}/${group}/${node}`),
  ),
  'lists groups whose names begin as the owner’s': owning((path, { cluster, group }) =>
    path.startsWith(`${cluster}/${group}`),
  ),
  'ignores the case of names': owning((path, { cluster, group, node, store }) =>
    path.toLowerCase().startsWith(`${cluster}/${group}/${node}/${store}/`.toLowerCase()),
  ),
  'lists the other stores of a node': owning((path, { cluster, group, node }) =>
    path.startsWith(`${cluster}/${group}/${node}/`),
  ),
  'lists other clusters': owning((path, { group, node, store }) => path.includes(`/${group}/${node}/${store}/`)),
  'deletes another owner’s snapshot': (bucket) =>
    new (class extends Wrapped {
      override async delete(owner: SnapshotOwner, tag: SnapshotTag): Promise<void> {
        await super.delete(owner, tag).catch(() => {
          bucket.whole.delete(text(tag));
        });
      }
    })(bucket),
  'never refuses a delete': (bucket) =>
    new (class extends Wrapped {
      override async delete(owner: SnapshotOwner, tag: SnapshotTag): Promise<void> {
        await super.delete(owner, tag).catch((error: unknown) => {
          if (bucket.whole.has(text(tag))) throw error;
        });
      }
    })(bucket),
  'deletes only once': (bucket) =>
    new (class extends Wrapped {
      readonly #gone = new Set<string>();
      override async delete(owner: SnapshotOwner, tag: SnapshotTag): Promise<void> {
        if (this.#gone.has(text(tag))) throw new Error('it has been deleted already');
        await super.delete(owner, tag);
        this.#gone.add(text(tag));
      }
    })(bucket),
  'deletes nothing': (bucket) =>
    new (class extends Wrapped {
      override async delete(): Promise<void> {
        // Nothing.
      }
    })(bucket),
  'does not delete what is partial': (bucket) =>
    new (class extends Wrapped {
      override async delete(owner: SnapshotOwner, tag: SnapshotTag): Promise<void> {
        if (!bucket.partial.has(text(tag))) await super.delete(owner, tag);
      }
    })(bucket),
  'adopts by reference': (bucket) =>
    new (class extends Wrapped {
      override async adopt(...args: Parameters<SnapshotStore['adopt']>): Promise<SnapshotTag> {
        await super.adopt(...args);
        return args[2];
      }
    })(bucket),
  'adopts a link that dies with its source': (bucket) =>
    new (class extends Wrapped {
      readonly #links = new Map<string, string>();
      override async adopt(...args: Parameters<SnapshotStore['adopt']>): Promise<SnapshotTag> {
        const tag = await super.adopt(...args);
        this.#links.set(text(args[2]), text(tag));
        return tag;
      }
      override async delete(owner: SnapshotOwner, tag: SnapshotTag): Promise<void> {
        await super.delete(owner, tag);
        bucket.whole.delete(this.#links.get(text(tag)) ?? '');
      }
    })(bucket),
  'moves instead of copying': (bucket) =>
    new (class extends Wrapped {
      override async adopt(...args: Parameters<SnapshotStore['adopt']>): Promise<SnapshotTag> {
        const tag = await super.adopt(...args);
        bucket.lose(args[2]);
        return tag;
      }
    })(bucket),
  'adopts what is partial': (bucket) =>
    new (class extends Wrapped {
      override async adopt(...args: Parameters<SnapshotStore['adopt']>): Promise<SnapshotTag> {
        if (bucket.partial.has(text(args[2]))) return args[2];
        return super.adopt(...args);
      }
    })(bucket),
  'overwrites a snapshot on adopt': (bucket) =>
    new (class extends Wrapped {
      override async adopt(...args: Parameters<SnapshotStore['adopt']>): Promise<SnapshotTag> {
        const [{ cluster, group, node, store }, { index, term, nonce }] = args;
        bucket.whole.delete(`${cluster}/${group}/${node}/${store}/${index}-${term}-${nonce}`);
        return super.adopt(...args);
      }
    })(bucket),
  'has a different realm each time': (bucket) =>
    new (class extends Wrapped {
      readonly #realm = String(++realms);
      override get realm(): string {
        return this.#realm;
      }
    })(bucket),
  'keeps working after close': (bucket) =>
    new (class extends Wrapped {
      override async close(): Promise<void> {
        // Stays open.
      }
    })(bucket),
  'commits open writers on close': (bucket) =>
    new (class extends Wrapped {
      readonly #writers: SnapshotWriter[] = [];
      override async create(owner: SnapshotOwner, name: SnapshotName, signal?: AbortSignal): Promise<SnapshotWriter> {
        const writer = await super.create(owner, name, signal);
        this.#writers.push(writer);
        return writer;
      }
      override async close(): Promise<void> {
        for (const writer of this.#writers) await writer.commit().catch(() => undefined);
        await super.close();
      }
    })(bucket),
  'lets a reader continue after close': (bucket) =>
    new (class extends Wrapped {
      override async *open(tag: SnapshotTag, options: OpenOptions = {}): AsyncGenerator<Uint8Array> {
        const all: Uint8Array[] = [];
        for await (const chunk of super.open(tag, options)) all.push(chunk);
        yield* all;
      }
    })(bucket),
  'forgets everything when it closes': (bucket) =>
    new (class extends Wrapped {
      override async close(): Promise<void> {
        await super.close();
        bucket.whole.clear();
      }
    })(bucket),
  'loses what was committed last, in a crash': (bucket) =>
    new (class extends Wrapped {
      override crash(): void {
        super.crash();
        bucket.whole.delete([...bucket.whole.keys()].at(-1) ?? '');
      }
    })(bucket),
  'commits open writers in a crash': (bucket) =>
    new (class extends Wrapped {
      override crash(): void {
        super.crash();
        for (const [path, partial] of bucket.partial) bucket.whole.set(path, partial);
      }
    })(bucket),
  'resumes with bytes that a crash has torn': (bucket) =>
    new (class extends Wrapped {
      override crash(): void {
        super.crash();
        for (const [path, partial] of bucket.partial)
          if (partial.length > 0) partial.fill(0, -1000) && bucket.partial.set(path, partial);
      }
    })(bucket),
};

let realms = 0;

const suite = (open: Fault) =>
  snapshotConformance({
    create: async () => {
      const bucket = new MemorySnapshotBucket();
      return {
        open: async () => open(bucket),
        crash: async (store) => {
          if (store instanceof Wrapped) store.crash();
        },
        destroy: async () => undefined,
      };
    },
  }).flatMap(({ cases }) => cases);

describe('the snapshot conformance suite', () => {
  /** Bytes that each case writes and reads. */
  const weights: number[] = [];

  it('passes a correct store', async () => {
    let moved = 0;
    const weighed: Fault = (bucket) =>
      new Wrapped(bucket, ({ bytes }) => {
        moved += bytes;
      });
    for (const { run } of suite(weighed)) {
      moved = 0;
      await run();
      weights.push(moved);
    }
  }).timeout(300_000);

  for (const [fault, open] of Object.entries(FAULTS)) {
    it(`finds a store that ${fault}`, async () => {
      // Any case may be the one that fails: those that move many MiB come last.
      const cases = suite(open)
        .map((each, i) => ({ ...each, weight: weights[i] ?? 0 }))
        .sort((a, b) => a.weight - b.weight);
      let found: string | undefined;
      for (const { title, run } of cases) {
        await run().catch(() => {
          found ??= title;
        });
        if (found !== undefined) break;
      }
      expect(found, 'the first case that fails').to.be.a('string');
    }).timeout(300_000);
  }
});
