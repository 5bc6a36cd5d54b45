// Module hooks for the check of a user's module. Packages and aliased files stay outside the bundle, so only a hook
// can keep them from calling `start`.
import type { ResolveHookSync } from 'node:module';
import { guardedExports } from './start-guard.js';

export const resolve: ResolveHookSync = (specifier, context, nextResolve) => {
  const found = nextResolve(specifier, context);
  if (specifier !== 'lolraft' || context.conditions.includes('require')) return found;
  return { url: `data:text/javascript,${encodeURIComponent(guardedExports(found.url))}` };
};
