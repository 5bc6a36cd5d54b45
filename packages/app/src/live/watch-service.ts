import { AppError, InvalidArgumentError, type MountedService, OverloadedError } from '@lolraft/raft-core';
import { onAbort, encodeError } from '@lolraft/raft-core/internal';
import { textOf } from '../machine/messages.js';
import {
  decodeFrame,
  encodeFrame,
  MAX_WATCHES_PER_STREAM,
  WATCH_MANY_METHOD,
  WATCH_METHOD,
  WATCH_SERVICE,
} from '../watch-protocol.js';
import type { LiveQueries } from './live-queries.js';

/**
 * The service behind `watch`.
 * @param split divides a request of `WATCH_METHOD` into the name of its group and its query.
 */
export function watchService(
  queriesOf: (group: string) => LiveQueries,
  split = (request: Uint8Array): readonly [string, Uint8Array] => ['', request],
): MountedService {
  return {
    name: WATCH_SERVICE,
    methods: {
      [WATCH_METHOD]: {
        kind: 'stream',
        role: 'read',
        async *handle(request, { signal }) {
          const [group, query] = split(request);
          const stream = new WatchStream();
          stream.serveOne(queriesOf(group), query);
          yield* stream.items(signal);
        },
      },
    },
    duplex: {
      [WATCH_MANY_METHOD]: {
        role: 'read',
        async *handle(messages, { signal }) {
          const stream = new WatchStream();
          void stream.serveMany(queriesOf, messages);
          yield* stream.items(signal);
        },
      },
    },
  };
}

/** The watches of one stream. A slow client skips results: only the latest of each watch waits for it. */
class WatchStream {
  /** By id: the function that releases the watch. A failed watch stays until the client ends it. */
  readonly #watches = new Map<number, (() => void) | undefined>();
  /** By id: the latest unsent item. It is encoded on demand, so that waiting results stay shared. */
  readonly #unsent = new Map<number, () => Uint8Array>();
  #hasEnded = false;
  #failure: { readonly error: unknown } | undefined;
  #wake: (() => void) | undefined;

  serveOne(queries: LiveQueries, request: Uint8Array): void {
    const release = queries.watch(request, {
      result: (value) => this.#send(0, () => new Uint8Array(value)),
      failed: (error) => this.#end({ error }),
    });
    this.#watches.set(0, release);
  }

  async serveMany(queriesOf: (group: string) => LiveQueries, messages: AsyncIterable<Uint8Array>): Promise<void> {
    let queries: LiveQueries | undefined;
    try {
      for await (const message of messages) {
        if (this.#hasEnded) return;
        if (queries === undefined) queries = queriesOf(textOf(message));
        else this.#receive(queries, message);
      }
      this.#end();
    } catch (error) {
      this.#end({ error });
    }
  }

  async *items(signal: AbortSignal): AsyncGenerator<Uint8Array, void, undefined> {
    const stopListening = onAbort(signal, () => this.#end());
    try {
      for (;;) {
        for (const [id, encode] of this.#unsent) {
          this.#unsent.delete(id);
          yield encode();
        }
        if (this.#failure !== undefined) throw this.#failure.error;
        if (this.#hasEnded) return;
        await new Promise<void>((resolve) => (this.#wake = resolve));
      }
    } finally {
      stopListening();
      this.#end();
    }
  }

  #receive(queries: LiveQueries, message: Uint8Array): void {
    const { id, body } = decodeFrame(message);
    this.#release(id);
    if (body.length === 0) return;
    if (this.#watches.size >= MAX_WATCHES_PER_STREAM)
      throw new InvalidArgumentError(`a stream may have ${MAX_WATCHES_PER_STREAM} watches`);
    const result = (value: Uint8Array, index: number): void => this.#send(id, () => encodeFrame(id, value, index));
    // After an end without an error, the client reads the query, and gets any lasting error from that. Only
    // this way carries the data of an error.
    const failed = (error: unknown, isNodeError: boolean): void => {
      const isPlain = error instanceof AppError && error.data === undefined;
      if (isNodeError) this.#end({ error });
      else this.#send(id, () => encodeFrame(id, isPlain ? encodeError(error) : undefined));
    };
    try {
      this.#watches.set(id, queries.watch(body, { result, failed }));
    } catch (error) {
      this.#watches.set(id, undefined);
      failed(error, !(error instanceof OverloadedError));
    }
  }

  #send(id: number, encode: () => Uint8Array): void {
    this.#unsent.set(id, encode);
    this.#wake?.();
  }

  #release(id: number): void {
    this.#watches.get(id)?.();
    this.#watches.delete(id);
    this.#unsent.delete(id);
  }

  #end(failure?: { readonly error: unknown }): void {
    this.#hasEnded = true;
    this.#failure ??= failure;
    for (const id of this.#watches.keys()) this.#release(id);
    this.#wake?.();
  }
}
