/** Buffers the warnings of a starting node until its logger is available. */
export class EarlyWarnings {
  readonly #waiting: string[] = [];
  #log: ((text: string) => void) | undefined;

  readonly warn = (text: string): void => {
    if (this.#log === undefined) this.#waiting.push(text);
    else this.#log(text);
  };

  logTo(log: (text: string) => void): void {
    this.#log = log;
    for (const text of this.#waiting.splice(0)) log(text);
  }
}
