/** V8 copies a shorter substring by itself. */
const MIN_SHARED_LENGTH = 13;

/**
 * An equal string that keeps no other one alive. A result of `slice`, `split` or a match points into its whole source,
 * which the estimates of the heap do not count. Call it for each string of the app that is stored without encoding.
 */
export function copyString(text: string): string {
  return text.length < MIN_SHARED_LENGTH ? text : (JSON.parse(JSON.stringify(text)) as string);
}
