import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { type PlannedChange, type ShardAdmin, UnfinishedPlanError } from '@lolraft/sharding';
import type { OnlineCall } from '../../command.js';
import type { ShardFlags } from './shard-actions.js';

/** An obstacle may be just an election, so it is rechecked. The pause is in milliseconds. */
const RECHECK = { times: 6, pause: 500 };

export function changeLine({ group, from, to, reason }: PlannedChange): string {
  const what =
    from === undefined ? `comes to ${to ?? ''}` : to === undefined ? `leaves ${from}` : `goes from ${from} to ${to}`;
  return `a replica of ${group} ${what} (${reason})`;
}

/** Shows what will happen, and prompts for confirmation on an interactive terminal. */
export async function confirmPlan(call: OnlineCall<ShardFlags>, lines: readonly string[]): Promise<boolean> {
  const { terminal, json, options } = call;
  if (!json) for (const line of lines) terminal.note(line);
  if (json || options.yes === true || !terminal.canAsk || terminal.isAttended !== true) return true;
  if (await call.confirm('go on? [y/N] ', '--yes')) return true;
  terminal.note('raftctl: nothing was changed');
  return false;
}

export function timeoutOf({ namedTimeout }: OnlineCall): { readonly timeout?: number } {
  return namedTimeout === undefined ? {} : { timeout: namedTimeout };
}

interface Goal {
  /** Which planned changes to make. Default: all. */
  readonly isWanted?: (change: PlannedChange) => boolean;
  /** Called before each plan is carried out. If it resolves with false, nothing more is done. */
  readonly mayApply?: (changes: readonly PlannedChange[]) => Promise<boolean>;
  /** Whether the obstacles that are left do not matter. */
  readonly isDone?: () => Promise<boolean>;
}

/** Plans and applies until the plan is empty. @returns descriptions of the remaining obstacles. */
export async function applyPlans(admin: ShardAdmin, call: OnlineCall, goal: Goal): Promise<string[]> {
  const { isWanted = () => true, mayApply, isDone } = goal;
  let failed: { readonly changes: readonly PlannedChange[]; readonly error: Error } | undefined;
  for (let rechecks = 0; ; ) {
    await admin.placed(timeoutOf(call));
    const { changes: planned, obstacles, isPlacing } = await admin.review();
    const changes = planned.filter(isWanted);
    if (changes.length === 0) {
      if ((await isDone?.()) === true) return [];
      // The plan counts a placement that the service has begun meanwhile as done.
      if (isPlacing) continue;
      if ((obstacles.length === 0 && isDone === undefined) || ++rechecks === RECHECK.times) return obstacles;
      await sleep(RECHECK.pause);
      continue;
    }
    // A concurrent change can make a plan fail. If the new plan is identical, that was not the cause.
    if (failed !== undefined && isDeepStrictEqual(changes, failed.changes)) throw failed.error;
    if (failed !== undefined && !call.json)
      call.terminal.note('raftctl: others have changed the service: planned anew');
    if ((await mayApply?.(changes)) === false) return [];
    try {
      await admin.apply(changes, timeoutOf(call));
      failed = undefined;
    } catch (error) {
      if (!(error instanceof UnfinishedPlanError)) throw error;
      failed = { changes, error };
    }
  }
}
