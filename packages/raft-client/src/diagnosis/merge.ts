import type { Problem } from './problem.js';

type OfNode = Pick<Problem, 'node' | 'detail'>;

const compare = (a = '', b = ''): number => a.localeCompare(b, 'en', { numeric: true });

/** Sorted by key. */
function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): [string, T[]][] {
  const groups = new Map<string, T[]>();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return [...groups].sort(([a], [b]) => compare(a, b));
}

export function nodeList(items: readonly OfNode[]): string {
  return items
    .map(({ node }) => node)
    .sort(compare)
    .join(', ');
}

/** Gives each distinct detail once, and names its nodes if the details differ. */
export function mergeDetails(items: readonly OfNode[]): string {
  const groups = groupBy(items, ({ detail = '' }) => detail);
  return groups
    .map(([detail, same]) => (groups.length === 1 ? detail : `${nodeList(same)}: ${detail}`))
    .sort(compare)
    .join('; ');
}

/** Lists each problem once. Those with a `node` come last, in an order that is the same on every node. */
export function mergeProblems(problems: readonly Problem[]): Problem[] {
  // Several groups report the same problem of a node.
  const distinct = [...new Map(problems.map((problem) => [problem.text, problem])).values()];
  const ofNodes = distinct.filter(({ node }) => node !== undefined);
  const merged = groupBy(ofNodes, ({ node = '', text }) => text.slice(node.length)).flatMap(([rest, same]) =>
    same.slice(0, 1).map(({ kind, severity, advice, command }) => {
      return { kind, severity, text: nodeList(same) + rest, detail: mergeDetails(same), advice, command };
    }),
  );
  return [...distinct.filter(({ node }) => node === undefined), ...merged];
}

/** For a command line. A check that fails on several nodes gets one line, at the end. */
export function mergeChecks(problems: readonly Problem[]): Problem[] {
  const checks = mergeProblems(problems.filter(({ kind }) => kind === 'check'));
  return [
    ...problems.filter(({ kind }) => kind !== 'check'),
    ...checks.map((each) => ({ ...each, detail: undefined })),
  ];
}
