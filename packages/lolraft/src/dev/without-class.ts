import { type DeclaredApp, defineApp } from '@lolraft/app';
import { versionOf } from '@lolraft/app/internal';

/**
 * The same build, for a cluster that has no data of a class app. With `classApp` among its previous versions, an empty
 * cluster would first run that class and then log calls.
 */
export function withoutClass<A extends DeclaredApp>(app: A): A {
  const { previous, lastVersion } = versionOf(app);
  let oldest: typeof previous.previous = previous;
  while (oldest !== undefined && 'app' in oldest) oldest = oldest.previous;
  if (oldest === undefined) return app;
  // A spread of an app has neither `previous` nor `migrate`. A move needs the former: see `BuildVersion.lastVersion`.
  const copy = (original: DeclaredApp, options?: object): A => defineApp({ ...original, ...options } as never) as A;
  return copy(app, lastVersion === undefined ? { replicate: 'changes', previous: copy(previous.app) } : {});
}
