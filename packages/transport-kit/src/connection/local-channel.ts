import { detached } from '@lolraft/raft-core/internal';
import type { Channel, ChannelEvents } from './channel.js';

/** WebSocket's code for a connection that has ended without a closing handshake. */
const BROKEN = 1006;

function defer(callback: () => void): void {
  setImmediate(detached, callback);
}

/**
 * One end of a channel within the process. Frames arrive through `setImmediate`, so a loop of calls cannot starve
 * timers and sockets. As from a socket, they arrive without the async context of their sender.
 */
export class LocalChannel implements Channel {
  readonly remote = 'this process';
  readonly security = undefined;
  readonly ended: Promise<void>;
  readonly other: LocalChannel;
  isOpen = true;
  unsent = 0;
  received = 0;
  taken = 0;
  /** The written frames that the other end has not read yet. */
  readonly #frames: Uint8Array[] = [];
  #events: ChannelEvents | undefined;
  #markEnded: (() => void) | undefined;
  #isPaused = false;
  #isScheduled = false;

  constructor(other?: LocalChannel) {
    this.other = other ?? new LocalChannel(this);
    this.ended = new Promise((resolve) => (this.#markEnded = resolve));
  }

  attach(events: ChannelEvents): void {
    this.#events = events;
  }

  cork(): void {}
  uncork(): void {}

  write(frame: Uint8Array): void {
    if (!this.isOpen) return;
    // The receiver owns the frame from now on: without `freesFrames`, the sender does not use it again.
    this.#frames.push(frame);
    this.unsent += frame.length;
    this.#schedule();
  }

  /** Counts a ping and its response: both ends live as long as the process. */
  ping(): void {
    this.taken++;
    this.other.received++;
    this.received++;
  }

  pause(paused: boolean): void {
    this.#isPaused = paused;
    if (!paused) this.other.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    defer(() => {
      this.#isScheduled = false;
      this.#deliver();
      if (this.isOpen && this.unsent === 0) this.#events?.onDrain();
    });
  }

  #deliver(): void {
    const { other } = this;
    while (!other.#isPaused) {
      const frame = this.#frames.shift();
      if (frame === undefined) return;
      this.unsent -= frame.length;
      this.taken += frame.length;
      other.received += frame.length;
      other.#events?.onFrame(frame);
    }
  }

  /** Closes both ends. An end that is still paused loses its input, as at the timeout of a closing handshake. */
  close(code: number, reason: string): void {
    if (!this.isOpen) return;
    const ends = [this, this.other];
    for (const end of ends) end.isOpen = false;
    defer(() => {
      for (const end of ends) end.#deliver();
      this.#discard();
      for (const end of ends) {
        end.#markEnded?.();
        end.#events?.onClosed(code, reason);
      }
    });
  }

  terminate(): void {
    this.#discard();
    this.close(BROKEN, '');
  }

  #discard(): void {
    for (const end of [this, this.other]) {
      end.#frames.length = 0;
      end.unsent = 0;
    }
  }
}
