import type { Allocate } from '@lolraft/raft-wire';

/** Holds a busy turn's output on one connection twice: as messages, and as frames. */
const BLOCK_BYTES = 256 * 1024;

/** The process's free block, unless it is borrowed. */
let spare: ArrayBuffer | undefined;

/**
 * The send buffer of a connection. The kernel usually accepts a frame synchronously, so all connections can use the
 * same block in turn. That saves an `ArrayBuffer` for each frame: `costs.system.ts` counts those.
 */
export class SendMemory {
  #block: ArrayBuffer | undefined;
  #used = 0;

  /** Allocates from the block if it is borrowed and has space, and otherwise from the heap. */
  readonly allocate: Allocate = (size) => {
    if (this.#block === undefined || this.#used + size > BLOCK_BYTES) return new Uint8Array(size);
    this.#used += size;
    return new Uint8Array(this.#block, this.#used - size, size);
  };

  /** @returns false if this instance has already borrowed a block. */
  borrow(): boolean {
    if (this.#block !== undefined) return false;
    this.#block = spare ?? new ArrayBuffer(BLOCK_BYTES);
    this.#used = 0;
    spare = undefined;
    return true;
  }

  /** @param isFree Whether the block's bytes are no longer needed. If false, the block is never reused. */
  release(isFree: boolean): void {
    if (isFree) spare = this.#block;
    this.#block = undefined;
  }
}
