// Estimates of what the state takes on V8's heap. A leader of a log of changes has the nodes of each tree twice, and
// the constants include that.

/** The object of a row, the headers of its two strings, and its share of the tree. */
const ROW_BYTES = 190;

/** V8 need not scan a string of one-byte characters for this. */
const TWO_BYTE = /[\u0100-\uffff]/;

export function heapBytesOfText(text: string): number {
  return TWO_BYTE.test(text) ? 2 * text.length : text.length;
}

export function heapBytesOfRow(key: string, row: { readonly text: string } | undefined): number {
  return row === undefined ? 0 : ROW_BYTES + heapBytesOfText(key) + heapBytesOfText(row.text);
}
