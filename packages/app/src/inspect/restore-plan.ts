import { AppError } from '@lolraft/raft-core';
import { checkFitsCalls } from '../changes/migrate.js';
import { migrationsText, planFor } from '../changes/plan.js';
import type { ReplicatedState } from '../machine/replicated-state.js';

/** See `RestorePlan` of `@lolraft/node`. */
export type RestorePlan = { readonly conflict: string } | { readonly change: string; readonly fittingCode: string };

/** What the machine's code would do with the backup that it has installed. Undefined if it uses the state as it is. */
export function restorePlan(machine: ReplicatedState): RestorePlan | undefined {
  const { latest, meta } = machine;
  if (meta.manifest === undefined) return undefined;
  const { version, replicate } = meta.manifest;
  if (latest.migrations === undefined)
    return replicate === 'changes' ? planForCalls(machine) : versionPlan(version, latest.app.version);
  if (replicate !== 'changes')
    return {
      change: 'the restored state has a log of calls, and this code moves it to a log of changes',
      fittingCode: `the code of version ${version}`,
    };
  const { pending, conflict } = planFor(latest, machine);
  if (conflict !== undefined) return { conflict };
  if (pending.length === 0) return undefined;
  return {
    change: `this code runs ${migrationsText(pending)} on the restored state`,
    fittingCode: 'a build from before that migration',
  };
}

/** For a state and code that both have a log of calls. */
export function versionPlan(state: number | undefined, code: number): RestorePlan | undefined {
  if (state === undefined || state >= code) return undefined;
  return {
    change: `the restored state has version ${state} of the app, and this code migrates it to version ${code}`,
    fittingCode: `the code of version ${state}`,
  };
}

function planForCalls(machine: ReplicatedState): RestorePlan {
  try {
    checkFitsCalls(machine);
  } catch (error) {
    if (!(error instanceof AppError)) throw error;
    return { conflict: `a return to a log of calls runs no migration, and ${error.message}` };
  }
  return {
    change: 'the restored state has a log of changes, and this code returns it to a log of calls',
    fittingCode: "code that has replicate: 'changes'",
  };
}
