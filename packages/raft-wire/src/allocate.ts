/** Allocates `size` writable bytes, which need not be zeroed. */
export type Allocate = (size: number) => Uint8Array;

export const allocateNew: Allocate = (size) => new Uint8Array(size);
