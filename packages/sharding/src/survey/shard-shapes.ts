import type { ServiceView } from './service-view.js';

/** Why no keys can move between two groups of a declared app, as far as their leaders have reported. */
export function differenceOf(view: ServiceView, first: string, second: string): string | undefined {
  const [a, b] = [view.leader(first)?.log, view.leader(second)?.log];
  // Between two logs of calls, the import migrates the keys.
  if (a === undefined || b === undefined || a.shape === b.shape || (a.hasCalls && b.hasCalls)) return undefined;
  return `group ${first} has ${a.shape}, and group ${second} has ${b.shape}`;
}
