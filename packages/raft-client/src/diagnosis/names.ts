const NAMED_GROUPS = 3;
const NUMERIC = new Intl.Collator('en', { numeric: true });

/** Sorts `t2` before `t10`. */
export function compareNames(a = '', b = ''): number {
  return NUMERIC.compare(a, b);
}

/** Such as `group a`, or `100 groups (a, b, c and 97 more)`. */
export function groupsText(groups: readonly string[]): string {
  const names = groups.slice(0, NAMED_GROUPS).join(', ');
  if (groups.length === 1) return `group ${names}`;
  const more = groups.length - NAMED_GROUPS;
  return `${groups.length} groups (${names}${more > 0 ? ` and ${more} more` : ''})`;
}
