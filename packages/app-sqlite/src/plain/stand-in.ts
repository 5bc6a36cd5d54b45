import { type DeclaredApp, defineApp, hostApp, type HostedApp } from '@lolraft/app';
import type { StoredApp } from '@lolraft/app/internal';
import { sqlite } from '../declare.js';

/** An app that can only apply a log of changes. Its own state and command are never used. */
export function hostStandIn(
  { name, storage }: StoredApp,
  options: Parameters<typeof hostApp>[1],
): HostedApp<DeclaredApp> {
  const state: () => object = storage === 'sqlite' ? sqlite('CREATE TABLE unused (id)') : () => ({});
  const app: DeclaredApp = defineApp({ name, state, commands: { unused: () => undefined } });
  return hostApp(app, options);
}
