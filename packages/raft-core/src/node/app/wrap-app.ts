import { warnOnce } from '../../internal/warn-once.js';
import type { RaftApp } from '../../ports/app.js';

/**
 * What a wrapper does with each member of `Outer`. A new member does not compile until every wrapper has a rule for it.
 *
 * - `forward`: the wrapper has the app's member.
 * - A function: it gets the app's member, and returns the wrapper's.
 * - `own`: the wrapper defines the member itself.
 * - `unsupported`: the member is never read, because it may have that name by chance. It causes a warning.
 */
export type WrapRules<Inner, Outer = RaftApp> = {
  readonly [K in keyof Required<Outer>]:
    | 'own'
    | 'unsupported'
    | (K extends keyof Inner ? 'forward' | ((member: NonNullable<Inner[K]>) => Outer[K] | undefined) : never);
};

/**
 * Returns the members that a wrapper takes from `app`, with methods bound to it. Those that the app lacks stay absent,
 * because the node detects features by their presence.
 * @param advice What to do about an unsupported member.
 */
export function wrapApp<Inner extends object, Outer = RaftApp>(
  wrapper: string,
  app: Inner,
  rules: NoInfer<WrapRules<Inner, Outer>>,
  advice = 'remove or rename it',
): NoInfer<Partial<Outer>> {
  const members: Record<string, unknown> = {};
  for (const [name, rule] of Object.entries(rules) as [string, string | ((member: unknown) => unknown)][]) {
    if (rule === 'unsupported' && has(app, name)) warnOnce(`${wrapper} ignores the app's ${name}`, advice);
    if (rule === 'unsupported' || rule === 'own') continue;
    const member: unknown = Reflect.get(app, name);
    if (member === undefined || member === null) continue;
    const bound: unknown = typeof member === 'function' ? member.bind(app) : member;
    members[name] = typeof rule === 'function' ? rule(bound) : bound;
  }
  return members as Partial<Outer>;
}

/** Runs no getter. */
function has(app: object, name: string): boolean {
  const own = Object.getOwnPropertyDescriptor(app, name);
  return own !== undefined && 'value' in own ? own.value !== undefined : name in app;
}
