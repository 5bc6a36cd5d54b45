/**
 * The digest of a state is a sum of one hash for each of its parts, so a change costs only the parts that it changes.
 * It finds accidents, not attacks. Its values are in responses: see `COMPARISON_FORMAT`.
 */

/** Adds a text to a hash of 32 bits. */
export function hashText(text: string, seed = 0): number {
  let hash = seed ^ text.length;
  let at = 1;
  for (; at < text.length; at += 2) hash = mix(hash, text.charCodeAt(at - 1) | (text.charCodeAt(at) << 16));
  return mix(mix(hash, at === text.length ? text.charCodeAt(at - 1) : 0), 0);
}

function mix(hash: number, word: number): number {
  const product = Math.imul(hash ^ word, 0x9e3779b1);
  return product ^ (product >>> 15);
}
