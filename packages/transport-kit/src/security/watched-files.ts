import { type BigIntStats, statSync } from 'node:fs';
import { stat } from 'node:fs/promises';

const POLL_MS = 5000;

/**
 * Calls back when one of the files changes. Polling works on every file system, for replaced files, and for swapped
 * symbolic links (as in Kubernetes). If a reload fails, for example because a certificate's key has not been written
 * yet, it is retried at the next change.
 */
export class WatchedFiles {
  readonly #files: readonly string[];
  readonly #reload: () => Promise<void>;
  readonly #onError: (error: unknown) => void;
  readonly #timer: NodeJS.Timeout;
  #seen: string;
  #running: Promise<void> | undefined;
  /** The number of forced reloads that were requested, and that have been handled. */
  #wanted = 0;
  #done = 0;
  #closed = false;

  /**
   * @param reload Reads the files again. A rejection goes to `onError`, and the previous contents stay in use.
   * @param interval Milliseconds.
   */
  constructor(
    files: readonly string[],
    reload: () => Promise<void>,
    onError: (error: unknown) => void,
    interval = POLL_MS,
  ) {
    this.#files = files;
    this.#reload = reload;
    this.#onError = onError;
    this.#timer = setInterval(() => void this.#poll(false), interval);
    this.#timer.unref();
    this.#seen = signatureSync(files);
  }

  /** Reloads now, even if nothing has changed. Resolves when done. */
  reload(): Promise<void> {
    return this.#poll(true);
  }

  #poll(force: boolean): Promise<void> {
    // A reload in progress may predate the change that prompted this request.
    if (force) this.#wanted++;
    this.#running ??= this.#work().finally(() => (this.#running = undefined));
    return this.#running;
  }

  async #work(): Promise<void> {
    let done: number;
    do {
      done = this.#wanted;
      // Take the signature before reading, so that the next poll sees any later change.
      const signature = await signatureOf(this.#files);
      if (this.#isClosed()) return;
      const changed = signature !== this.#seen;
      const isForced = this.#done !== done;
      this.#seen = signature;
      this.#done = done;
      try {
        if (changed || isForced) await this.#reload();
      } catch (error) {
        this.#onError(error);
      }
    } while (this.#wanted !== done && !this.#isClosed());
  }

  #isClosed(): boolean {
    return this.#closed;
  }

  async close(): Promise<void> {
    this.#closed = true;
    clearInterval(this.#timer);
    await this.#running;
  }
}

/** A text that changes whenever one of the files does. */
async function signatureOf(files: readonly string[]): Promise<string> {
  return (await Promise.all(files.map((file) => stat(file, { bigint: true }).then(ofStats, ofError)))).join('|');
}

/** Like `signatureOf`, for a caller that reads the files in the same turn of the event loop. */
export function signatureSync(files: readonly string[]): string {
  const ofFile = (file: string): string => {
    try {
      return ofStats(statSync(file, { bigint: true }));
    } catch (error) {
      return ofError(error);
    }
  };
  return files.map(ofFile).join('|');
}

/** `ctime` covers permission changes, which can make a file readable. */
const ofStats = ({ ino, size, mtimeNs, ctimeNs }: BigIntStats): string => [ino, size, mtimeNs, ctimeNs].join(':');

/** A file may be missing briefly while it is replaced. */
const ofError = (error: unknown): string => (error instanceof Error && 'code' in error ? String(error.code) : 'away');
