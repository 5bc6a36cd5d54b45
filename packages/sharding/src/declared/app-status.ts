import type { AppStatus } from '@lolraft/app';

/** The status of two shards together. */
export function combineStatus(a: AppStatus, b: AppStatus): AppStatus {
  const needed = [a, b].flatMap((part) => part.oldestVersionNeeded ?? []);
  return {
    name: a.name,
    version: Math.min(a.version, b.version),
    ...(needed.length > 0 && { oldestVersionNeeded: Math.min(...needed) }),
    upgradeError: a.upgradeError ?? b.upgradeError,
    timers: a.timers + b.timers,
    effects: a.effects + b.effects,
    failures: a.failures + b.failures,
  };
}
