import type { TransportHandlers } from '@lolraft/raft-core';
import type { Channel, ChannelEvents } from '../../src/connection/channel.js';
import type { ClientMemory } from '../../src/server/client-memory.js';
import { ClientScheduler } from '../../src/server/client-scheduler.js';
import { Connection, NO_OWNER } from '../../src/connection/connection.js';
import { unfragmentedFraming } from '../../src/connection/framing.js';
import { resolveLimits, resolveTimings, type TransportLimits } from '../../src/limits.js';
import { PipelinedClient, type NodeFeatures } from '../../src/client/pipelined-client.js';
import { ServedClient } from '../../src/server/served-client.js';
import { FlushScheduler } from '../../src/connection/flush-scheduler.js';

/** One end of an in-process channel. Writes reach the other end in the next event loop turn. */
class LinkedChannel implements Channel {
  readonly remote = 'the other end';
  readonly security = undefined;
  /** Simulated unsent bytes. */
  unsent = 0;
  readonly taken = 0;
  readonly ended: Promise<void>;
  received = 0;
  /** Frames that were written. */
  frames = 0;
  isOpen = true;
  other: LinkedChannel | undefined;
  #events: ChannelEvents | undefined;
  #markEnded: () => void = () => undefined;

  constructor() {
    this.ended = new Promise((resolve) => (this.#markEnded = resolve));
  }

  attach(events: ChannelEvents): void {
    this.#events = events;
  }
  cork(): void {}
  uncork(): void {}
  ping(): void {}
  pause(): void {}
  write(frame: Uint8Array): void {
    this.frames++;
    setImmediate(() => this.other?.arrive(frame));
  }
  arrive(frame: Uint8Array): void {
    this.received += frame.length;
    if (this.isOpen) this.#events?.onFrame(frame);
  }
  close(code: number, reason: string): void {
    setImmediate(() => {
      this.end(code, reason);
      this.other?.end(code, reason);
    });
  }
  end(code: number, reason: string): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    this.#events?.onClosed(code, reason);
    this.#markEnded();
  }
  terminate(): void {
    this.close(1006, 'cut off');
  }
}

/** A client of a node, without a network. `frames` and `answers` count what either side has written. */
export function linked(
  handlers: Pick<TransportHandlers, 'onDuplex'> & Partial<Pick<TransportHandlers, 'onCall'>>,
  limits: Partial<TransportLimits> = {},
  features: NodeFeatures = { duplex: true },
  memory?: ClientMemory,
): {
  readonly served: ServedClient;
  readonly client: PipelinedClient;
  readonly frames: () => number;
  readonly answers: () => number;
  /** Sets the unsent bytes on the client's side. */
  readonly crowd: (bytes: number) => void;
} {
  const [near, far] = [new LinkedChannel(), new LinkedChannel()];
  near.other = far;
  far.other = near;
  const turn = new FlushScheduler();
  const connect = (channel: Channel, received: 'client' | 'server'): Connection =>
    new Connection(channel, NO_OWNER, turn, { framing: () => unfragmentedFraming(received), closeTimeout: 100 });
  const others = {
    onCall: () => Promise.reject(new Error('no calls here')),
    onStream: () => {
      throw new Error('no streams here');
    },
    onRefused: () => undefined,
  };
  const served = new ServedClient(
    connect(far, 'client'),
    resolveLimits(limits),
    { ...others, ...handlers },
    // A frozen clock, so that the time slice never ends on a slow machine.
    new ClientScheduler(() => 0),
    () => undefined,
    memory,
  );
  const client = new PipelinedClient(connect(near, 'server'), resolveLimits(), resolveTimings(), features);
  return {
    served,
    client,
    frames: () => near.frames,
    answers: () => far.frames,
    crowd: (bytes) => (near.unsent = bytes),
  };
}
