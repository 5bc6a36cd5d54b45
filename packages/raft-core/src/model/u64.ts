/** Unsigned 64-bit integers as checked safe `number`s: terms, indexes and times never reach 2^53. */
const TWO_32 = 0x1_0000_0000;
const MAX_HIGH = 0x1f_ffff;

export function writeU64(view: DataView, offset: number, value: number): void {
  view.setUint32(offset, value >>> 0, true);
  view.setUint32(offset + 4, Math.floor(value / TWO_32), true);
}

/** Returns -1 if the value is not a safe integer. Callers turn that into their own typed error. */
export function readU64(view: DataView, offset: number): number {
  const high = view.getUint32(offset + 4, true);
  const low = view.getUint32(offset, true);
  // Avoid floating point if possible, because engines box such results.
  if (high === 0) return low;
  return high > MAX_HIGH ? -1 : high * TWO_32 + low;
}
