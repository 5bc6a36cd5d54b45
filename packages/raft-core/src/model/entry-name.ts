/** Names an entry in a log line, with all that an operator needs to skip it: "index 57 (checksum 9f3a61c2)". */
export function entryName(index: number, checksum: number | undefined): string {
  return `index ${index}${checksum === undefined ? '' : ` (checksum ${checksum.toString(16).padStart(8, '0')})`}`;
}
