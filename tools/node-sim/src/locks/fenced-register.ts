import type { Kernel } from '@lolraft/raft-testkit';

/**
 * The resource that a lock protects: a counter that rejects tokens older than the newest it has seen. Each holder
 * reads and increments it, so two concurrent holders would lose an increment.
 */
export class FencedRegister {
  readonly #name: string;
  readonly #kernel: Kernel;
  #newest = 0;
  #value = 0;
  #additions = 0;
  refused = 0;
  readonly #isFenced: boolean;

  /** If `isFenced` is false, any token is accepted, as by a store without fencing. */
  constructor(name: string, kernel: Kernel, isFenced: boolean) {
    this.#name = name;
    this.#kernel = kernel;
    this.#isFenced = isFenced;
  }

  /** Returns undefined if the token is rejected. */
  read(token: number): number | undefined {
    return this.#admits(token) ? this.#value : undefined;
  }

  write(token: number, value: number): boolean {
    if (!this.#admits(token)) return false;
    this.#additions++;
    this.#value = value;
    if (value !== this.#additions)
      this.#kernel.violate('fencing', `${this.#name} is ${value} after ${this.#additions} additions: one was lost`);
    return true;
  }

  #admits(token: number): boolean {
    if (token < this.#newest && this.#isFenced) {
      this.refused++;
      return false;
    }
    this.#newest = Math.max(this.#newest, token);
    return true;
  }
}
