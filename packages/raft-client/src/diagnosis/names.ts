const NAMED_GROUPS = 3;
/** Made on first use, because it loads locale data, which would slow each start. */
let collator: Intl.Collator | undefined;

/** Sorts `t2` before `t10`. */
export function compareNames(a = '', b = ''): number {
  collator ??= new Intl.Collator('en', { numeric: true });
  return collator.compare(a, b);
}

/** Such as `group a`, or `100 groups (a, b, c and 97 more)`. */
export function groupsText(groups: readonly string[]): string {
  const names = groups.slice(0, NAMED_GROUPS).join(', ');
  if (groups.length === 1) return `group ${names}`;
  const more = groups.length - NAMED_GROUPS;
  return `${groups.length} groups (${names}${more > 0 ? ` and ${more} more` : ''})`;
}
