/**
 * Rule 31: what every node runs for an entry has no limit and is never refused, because the nodes would differ. It is
 * only named.
 */
export const KINDS = {
  query: { noun: 'the query ', limit: 'query' },
  command: { noun: 'the command ', limit: 'command' },
  schema: { noun: 'the schema of ', limit: 'command' },
  loggedCommand: { noun: 'the command ', limit: undefined },
  other: { noun: '', limit: undefined },
} as const;

/** Such as "the query report". The notice of a newer build may have a kind that this one lacks. */
export function describeCall(kind: string, name: string): string {
  return (Object.hasOwn(KINDS, kind) ? KINDS[kind as keyof typeof KINDS].noun : `the ${kind} `) + name;
}
