import type { Problem } from './problem.js';
import { divergenceProblem } from './local-problems.js';
import { compareNames } from './names.js';

type OfNode = Pick<Problem, 'subject' | 'detail'>;

/** Groups the items by key, and sorts the groups by key. */
function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): [string, T[]][] {
  return [...Map.groupBy(items, keyOf)].sort(([a], [b]) => compareNames(a, b));
}

function nodeList(items: readonly OfNode[]): string {
  return items
    .map(({ subject }) => subject)
    .sort(compareNames)
    .join(', ');
}

/** Gives each distinct detail once, and names its nodes if the details differ. */
function mergeDetails(items: readonly OfNode[]): string {
  const groups = groupBy(items, ({ detail = '' }) => detail);
  return groups
    .map(([detail, same]) => (groups.length === 1 ? detail : `${nodeList(same)}: ${detail}`))
    .sort(compareNames)
    .join('; ');
}

/** Drops duplicates, because several groups report the same problem of a node. */
export function distinctProblems(problems: readonly Problem[]): Problem[] {
  const distinct = new Map<string, Problem>();
  for (const problem of problems) {
    const key = JSON.stringify([problem.kind, problem.subject, problem.severity, problem.text]);
    if (!distinct.has(key)) distinct.set(key, problem);
  }
  return [...distinct.values()];
}

/** Lists a check that fails alike on several nodes once, for people: at the end, in the same order everywhere. */
export function mergeChecks(problems: readonly Problem[]): Problem[] {
  const checks = problems.filter(({ check }) => check !== undefined);
  const restOf = ({ subject = '', text }: Problem): string => text.slice(subject.length);
  const merged = groupBy(checks, (each) => each.severity + restOf(each)).flatMap(([, same]) =>
    same.slice(0, 1).map((first) => {
      const { kind, severity, advice, command } = first;
      const detail = mergeDetails(same) || undefined;
      return { kind, severity, text: nodeList(same) + restOf(first), detail, advice, command };
    }),
  );
  return [...problems.filter(({ check }) => check === undefined), ...merged];
}

/** As `mergeChecks`, for the status page. It also makes one problem of all replicas of a group that differ. */
export function mergeProblems(problems: readonly Problem[]): Problem[] {
  const diverged = problems.filter(({ kind }) => kind === 'diverged');
  const groupOf = ({ subject = '', text }: Problem): string => text.slice(divergenceProblem(subject, '').text.length);
  return mergeChecks([
    ...problems.filter(({ kind }) => kind !== 'diverged'),
    ...groupBy(diverged, groupOf).map(([group, same]) => divergenceProblem(nodeList(same) + group, mergeDetails(same))),
  ]);
}
