// Module hooks for the check of a user's module. Packages and aliased files stay outside the bundle, so only a hook
// can keep them from calling `start`.
import type { ResolveHook } from 'node:module';
import { guardedExports } from './start-guard.js';

export const resolve: ResolveHook = async (specifier, context, nextResolve) => {
  const found = await nextResolve(specifier, context);
  if (specifier !== 'lolraft') return found;
  return { url: `data:text/javascript,${encodeURIComponent(guardedExports(found.url))}` };
};
