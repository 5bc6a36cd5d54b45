import { constants, fstatSync, openSync, writeSync } from 'node:fs';
import process from 'node:process';
import type { DestinationStream } from 'pino';

/** Limit on buffered lines. Further lines are dropped. */
const MAX_WAITING_BYTES = 1024 * 1024;
const RETRY_MS = 50;
/** How long an exiting process waits for a slow reader. */
const EXIT_FLUSH_TIMEOUT_MS = 500;
const PAUSE_MS = 10;

/**
 * Writes lines synchronously, so that the last lines before an exit are not lost. If the volume or the pipe is full,
 * some lines are buffered and later ones are dropped: logging must never stop or block the process.
 */
export class LogOutput implements DestinationStream {
  readonly #fd: number;
  readonly #onLost: (lines: number) => void;
  #waiting: Buffer[] = [];
  #waitingBytes = 0;
  #lost = 0;
  #retry: NodeJS.Timeout | undefined;
  #isWatchingExit = false;

  /** @param onLost Called with the number of dropped lines once writing works again. It may write to the log. */
  constructor(fd: number, onLost: (lines: number) => void = () => undefined) {
    this.#fd = withoutBlocking(fd);
    this.#onLost = onLost;
  }

  write(line: string): void {
    const bytes = Buffer.from(line);
    if (this.#waitingBytes + bytes.length > MAX_WAITING_BYTES) this.#lost++;
    else {
      this.#waiting.push(bytes);
      this.#waitingBytes += bytes.length;
    }
    this.#flush();
  }

  #flush(): void {
    if (!this.#writeWaiting()) {
      this.#tryLater();
      return;
    }
    const lost = this.#lost;
    if (lost === 0) return;
    this.#lost = 0;
    this.#onLost(lost);
  }

  /** Returns whether all buffered lines were written. */
  #writeWaiting(): boolean {
    for (let next = this.#waiting[0]; next !== undefined; next = this.#waiting[0]) {
      let written: number;
      try {
        written = writeSync(this.#fd, next);
      } catch {
        // A failure of the log cannot be logged. The number of dropped lines is reported once writing works again.
        return false;
      }
      this.#waitingBytes -= written;
      if (written === next.length) this.#waiting.shift();
      // The rest of a line comes before any other.
      else this.#waiting[0] = next.subarray(written);
    }
    return true;
  }

  #tryLater(): void {
    this.#retry ??= setTimeout(() => {
      this.#retry = undefined;
      this.#flush();
    }, RETRY_MS).unref();
    if (this.#isWatchingExit) return;
    this.#isWatchingExit = true;
    process.once('exit', () => {
      const end = performance.now() + EXIT_FLUSH_TIMEOUT_MS;
      const pause = new Int32Array(new SharedArrayBuffer(4));
      while (!this.#writeWaiting() && performance.now() < end) Atomics.wait(pause, 0, 0, PAUSE_MS);
    });
  }
}

/**
 * A full pipe blocks its writer, and so the entire process. Reopening it as non-blocking avoids that without affecting
 * other processes that share the pipe. Works only on Linux.
 */
function withoutBlocking(fd: number): number {
  try {
    if (!fstatSync(fd).isFIFO()) return fd;
    return openSync(`/proc/self/fd/${String(fd)}`, constants.O_WRONLY | constants.O_NONBLOCK);
  } catch {
    return fd;
  }
}
