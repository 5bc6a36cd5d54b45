import type { ClientMemory } from '@lolraft/transport-kit';
import type { Http2Session, Http2Stream } from 'node:http2';
import { type GrpcSettings, MIN_WINDOW } from '../settings.js';

/** What a paused stream can hold with the smallest window: that window, and what Node reads ahead. */
const MIN_STREAM_BYTES = 3 * MIN_WINDOW;

export interface ReceiveWindowDeps {
  readonly settings: GrpcSettings;
  readonly memory: ClientMemory | undefined;
  /** Must end the connection: its client ignores that the window has shrunk. */
  readonly onOverrun: () => void;
}

/**
 * Sets the HTTP/2 windows of an incoming connection, which the server of grpc-js leaves at 64 KiB.
 *
 * Node renews a connection's window even for paused streams, so each of them could hold a full stream window.
 * Therefore their bytes are counted. If they exceed two windows, or the budget, all streams get the smallest window.
 */
export class ReceiveWindow {
  readonly #session: Http2Session;
  readonly #deps: ReceiveWindowDeps;
  readonly #account: ReturnType<ClientMemory['openAccount']> | undefined;
  #streamWindow = MIN_WINDOW;
  #pausedBytes = 0;
  #isPeer = false;

  constructor(session: Http2Session, deps: ReceiveWindowDeps) {
    this.#session = session;
    this.#deps = deps;
    this.#account = deps.memory?.openAccount('requests');
    session.setLocalWindowSize(deps.settings.windowBytes);
    if (this.#fitsBudget()) this.#setStreamWindow(deps.settings.windowBytes);
  }

  /** Gives an admitted peer its window, which does not depend on what clients have left of the budget. */
  admitPeer(): void {
    if (this.#session.destroyed) return;
    const { peerWindowBytes } = this.#deps.settings;
    this.#isPeer = true;
    this.#session.setLocalWindowSize(peerWindowBytes);
    this.#setStreamWindow(peerWindowBytes);
  }

  /** Counts the bytes that wait in a stream, until it closes. */
  add(stream: Http2Stream): void {
    let counted = 0;
    const count = (): void => {
      const more = (stream.destroyed || this.#isPeer ? 0 : stream.readableLength) - counted;
      counted += more;
      if (more !== 0) this.#count(more);
    };
    // A paused stream emits no event for a chunk that it buffers.
    const push = stream.push.bind(stream);
    const pushAndCount = (chunk: unknown): boolean => {
      const hasCapacity = push(chunk);
      count();
      return hasCapacity;
    };
    // V8 puts a function literal that is assigned to a property in the old generation, where it keeps the call alive.
    stream.push = pushAndCount;
    stream.prependListener('data', count).on('close', count);
  }

  /** Restores a window that has shrunk, if there is memory again. */
  tick(): void {
    const { windowBytes } = this.#deps.settings;
    // Node ends a session that has many unacknowledged settings.
    if (this.#streamWindow >= windowBytes || this.#session.pendingSettingsAck) return;
    if (this.#pausedBytes <= windowBytes && this.#fitsBudget()) this.#setStreamWindow(windowBytes);
  }

  #count(more: number): void {
    this.#pausedBytes += more;
    this.#account?.add(more);
    if (more < 0) return;
    const { windowBytes, maxStreams } = this.#deps.settings;
    if (this.#pausedBytes > 2 * windowBytes || !this.#fitsBudget()) this.#setStreamWindow(MIN_WINDOW);
    // The connection's window lets a client send a third window before it learns of the change. The fourth is a margin.
    if (this.#pausedBytes > 4 * windowBytes + maxStreams * MIN_STREAM_BYTES) this.#deps.onOverrun();
  }

  #fitsBudget(): boolean {
    return this.#account?.allows(this.#deps.settings.windowBytes) ?? true;
  }

  #setStreamWindow(bytes: number): void {
    if (bytes === this.#streamWindow || this.#session.destroyed) return;
    this.#streamWindow = bytes;
    this.#session.settings({ initialWindowSize: bytes });
  }
}
