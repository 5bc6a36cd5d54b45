import type { RaftClient } from '@lolraft/raft-client';
import {
  AppError,
  MethodNotFoundError,
  RaftError,
  systemClock,
  unwrapResponse,
  AsyncQueue,
  onAbort,
} from '@lolraft/raft-core/client/internal';
import {
  decodeFrame,
  encodeFrame,
  type Frame,
  MAX_WATCHES_PER_STREAM,
  WATCH_MANY_METHOD,
  WATCH_SERVICE,
} from '../watch-protocol.js';
import type { Positioned } from './own-writes.js';

/** Milliseconds for which a stream without watches stays open. */
const LINGER = 1_000;
const clock = systemClock();

/** A client that serves watches without the service of the nodes, as that of a test cluster does. */
export interface ServesWatches {
  watchResults(query: Uint8Array, signal: AbortSignal): AsyncIterable<Positioned>;
}

/** The streams behind the watches of one typed client: one for each group, to any of its nodes. */
export class WatchStreams {
  readonly #shared = new WeakMap<RaftClient, SharedStream>();

  /**
   * The results of one watch. Yields nothing if a limit is reached or the transport has no duplex calls. The watch
   * then polls.
   * @param group is empty without shards.
   */
  async *results(
    client: RaftClient,
    group: string,
    query: Uint8Array,
    signal: AbortSignal,
  ): AsyncGenerator<Positioned, void, undefined> {
    // The chosen node may be down or cut off. The Raft client knows how to find the leader.
    for (let node = chooseNode(client); ; node = undefined) {
      let stream = this.#shared.get(client);
      if (stream?.isOpen !== true) stream = new SharedStream(client, group, node);
      this.#shared.set(client, stream);
      try {
        yield* stream.results(query, signal);
        return;
      } catch (error) {
        if (!(error instanceof RaftError) || error instanceof AppError || stream.hasResponded) throw error;
        if (stream.node !== undefined) continue;
        if (error instanceof MethodNotFoundError) return;
        throw error;
      }
    }
  }
}

function chooseNode({ homeAddress, addresses }: RaftClient): string | undefined {
  return homeAddress ?? addresses[Math.floor(clock.random() * addresses.length)];
}

/** One call of `WATCH_MANY_METHOD`. */
class SharedStream {
  /** The node that serves this stream, or undefined for the leader. */
  readonly node: string | undefined;
  hasResponded = false;
  readonly #outgoing = new AsyncQueue<Uint8Array>();
  readonly #watches = new Map<number, AsyncQueue<Frame>>();
  readonly #closed = new AbortController();
  #lastId = 0;
  #linger: { cancel(): void } | undefined;

  constructor(client: RaftClient, group: string, node: string | undefined) {
    this.node = node;
    this.#outgoing.push(Buffer.from(group));
    this.#receive(client).then(
      () => this.#close(),
      (error: unknown) => {
        for (const frames of this.#watches.values()) frames.fail(error);
        this.#close();
      },
    );
  }

  get isOpen(): boolean {
    return !this.#closed.signal.aborted;
  }

  async *results(query: Uint8Array, signal: AbortSignal): AsyncGenerator<Positioned, void, undefined> {
    if (this.#watches.size >= MAX_WATCHES_PER_STREAM) return;
    const id = ++this.#lastId;
    const frames = new AsyncQueue<Frame>();
    const stopListening = onAbort(signal, () => frames.end());
    this.#linger?.cancel();
    this.#watches.set(id, frames);
    this.#outgoing.push(encodeFrame(id, query));
    try {
      for await (const { body, index } of { [Symbol.asyncIterator]: () => frames }) {
        const value = unwrapResponse(body);
        if (index === 0) return;
        yield { value, index };
      }
    } finally {
      stopListening();
      this.#watches.delete(id);
      this.#outgoing.push(encodeFrame(id));
      if (this.#watches.size === 0 && this.isOpen) this.#linger = clock.setTimer(LINGER, () => this.#close());
    }
  }

  async #receive(client: RaftClient): Promise<void> {
    const { node } = this;
    const options = { signal: this.#closed.signal, idempotent: true, ...(node !== undefined && { node }) };
    const messages = { [Symbol.asyncIterator]: () => this.#outgoing };
    for await (const message of client.duplex(WATCH_SERVICE, WATCH_MANY_METHOD, messages, options)) {
      const frame = decodeFrame(message);
      const frames = this.#watches.get(frame.id);
      this.hasResponded = true;
      frames?.clear();
      frames?.push(frame);
    }
  }

  #close(): void {
    this.#linger?.cancel();
    this.#closed.abort();
    this.#outgoing.end();
    for (const frames of this.#watches.values()) frames.end();
  }
}
