import { AppError } from '@lolraft/raft-core';
import type { PlannedChange, PlannedLeader } from '../planner/plan.js';

/** A planned change that was not made, and why. */
export interface LeftChange<T extends PlannedChange | PlannedLeader = PlannedChange | PlannedLeader> {
  readonly change: T;
  readonly error: Error;
}

/** The maximum number of reasons in the message. */
const MAX_REASONS = 5;

/** Some changes of a plan could not be made. All others are made. */
export class UnfinishedPlanError extends AppError {
  /** In the order of the plan. */
  readonly left: readonly LeftChange[];

  constructor(left: readonly LeftChange[], planned: number) {
    const reasons = [...new Set(left.map(({ error }) => error.message))];
    if (reasons.length > MAX_REASONS) reasons.splice(MAX_REASONS, Infinity, `and ${reasons.length - MAX_REASONS} more`);
    super(
      'SHARD_PLAN_UNFINISHED',
      `${left.length} of ${planned} planned changes could not be made: plan anew (${reasons.join('; ')})`,
    );
    this.name = 'UnfinishedPlanError';
    this.left = left;
  }
}
