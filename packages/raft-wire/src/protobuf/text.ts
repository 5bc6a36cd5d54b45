const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** Truncates `text` to `maxBytes` of UTF-8 at a character boundary, and replaces lone surrogates. */
export function cutText(text: string, maxBytes: number): string {
  // Each code unit takes at least one byte, so later ones need not be encoded.
  const bytes = encoder.encode(text.slice(0, maxBytes));
  if (bytes.length <= maxBytes) return decoder.decode(bytes);
  let end = maxBytes;
  while (end > 0 && ((bytes[end] as number) & 0xc0) === 0x80) end--;
  return decoder.decode(bytes.subarray(0, end));
}
