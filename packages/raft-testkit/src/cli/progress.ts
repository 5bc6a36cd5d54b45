const WIDTH = 24;

/** A progress line that is redrawn in place. Prints nothing unless the stream is a terminal. */
export class Progress {
  readonly #stream: NodeJS.WriteStream;
  readonly #startedAt = performance.now();
  #drawnAt = -Infinity;
  #shown = false;

  constructor(stream: NodeJS.WriteStream) {
    this.#stream = stream;
  }

  /** @param fraction The completed part of the work, from 0 to 1, or NaN if unknown. */
  draw(fraction: number, text: () => string): void {
    const now = performance.now();
    if (!this.#stream.isTTY || now - this.#drawnAt < 100) return;
    this.#drawnAt = now;
    this.#shown = true;
    const line = Number.isNaN(fraction) ? text() : `${bar(fraction)} ${text()}${this.#timeLeft(fraction, now)}`;
    this.#stream.write(`\r\x1b[K${line.slice(0, Math.max(20, this.#stream.columns - 1))}`);
  }

  #timeLeft(fraction: number, now: number): string {
    if (fraction < 0.01 || fraction >= 1) return '';
    const seconds = Math.round((((now - this.#startedAt) / fraction) * (1 - fraction)) / 1000);
    return `  ${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')} left`;
  }

  /** Erases the line before other output. */
  clear(): void {
    if (this.#shown) this.#stream.write('\r\x1b[K');
    this.#shown = false;
    this.#drawnAt = -Infinity;
  }
}

function bar(fraction: number): string {
  const full = Math.round(Math.min(1, Math.max(0, fraction)) * WIDTH);
  return `[${'#'.repeat(full)}${'.'.repeat(WIDTH - full)}]`;
}
