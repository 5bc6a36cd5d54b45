import type { KeepAliveOptions } from '@lolraft/transport-kit';
import type { Socket } from 'node:net';
import { MIN_BYTES_PER_MS, IdleDetector } from '@lolraft/transport-kit/internal';

/** About the most that the buffers of TCP hold. */
const MAX_BYTES_AHEAD = 4 * 1024 * 1024;

type Counters = Pick<Socket, 'bytesRead' | 'bytesWritten'>;

/**
 * Detects a dead HTTP/2 connection. The keep-alive of grpc-js would also end a slow download, behind which its ping
 * waits. Here any received byte counts, and a ping gets the time that the bytes before it may need.
 */
export class KeepAlive {
  readonly #socket: Counters;
  readonly #ping: (onPong: () => void) => void;
  readonly #idle = new IdleDetector();
  /** The bytes that were written before the last ping, and before the last one that got its pong. */
  #pingedBytes = 0;
  #confirmedBytes = 0;

  constructor(socket: Counters, ping: (onPong: () => void) => void) {
    this.#socket = socket;
    this.#ping = ping;
  }

  /** Checks the connection. Call it periodically. @param now The time of the `AwakeClock`, in milliseconds. */
  isDead(now: number, { interval, timeout }: KeepAliveOptions): boolean {
    const delay = Math.min(this.#pingedBytes - this.#confirmedBytes, MAX_BYTES_AHEAD) / MIN_BYTES_PER_MS;
    const liveness = this.#idle.judge(now, this.#socket.bytesRead, { interval, timeout: interval + delay + timeout });
    if (liveness === 'ping') {
      const bytes = this.#socket.bytesWritten;
      this.#pingedBytes = bytes;
      this.#ping(() => (this.#confirmedBytes = bytes));
    }
    return liveness === 'dead';
  }
}
