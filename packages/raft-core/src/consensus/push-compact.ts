/**
 * Appends an item and returns the list to use. Avoids `push` on an empty array, which allocates 17 slots: most
 * per-group lists hold at most one item, and there may be thousands of groups.
 */
export function pushCompact<T>(list: T[], item: T): T[] {
  if (list.length === 0) return [item];
  list.push(item);
  return list;
}
