/** Gives so many bytes to write to. They need not be zero. */
export type Allocate = (size: number) => Uint8Array;

export const allocateNew: Allocate = (size) => new Uint8Array(size);
