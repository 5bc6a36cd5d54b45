/** A composite key, compared lexicographically. All keys of one tree have the same length. */
export type CompositeKey = readonly number[];

export function compareCompositeKeys(a: CompositeKey, b: CompositeKey): number {
  for (let i = 0; i < a.length; i++) {
    const difference = (a[i] ?? 0) - (b[i] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}

/** Compares by UTF-16 code units, which gives the same order on every engine. */
export function compareStrings(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** The key of an object. It is unambiguous because a namespace contains no slash. */
export function objectKey(namespace: string, name: string): string {
  return `${namespace}/${name}`;
}

/** Greater than any log index. */
export const LAST = Number.MAX_SAFE_INTEGER;
