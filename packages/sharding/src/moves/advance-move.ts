import { UnavailableError } from '@lolraft/raft-core';
import { copyPiece } from '../client/copy-piece.js';
import type { GroupOrders } from '../client/group-orders.js';
import type { MapChange } from '../directory/changes.js';
import type { Move } from '../directory/shard-map.js';
import type { MoveStatus } from '../group/orders.js';
import { nextStep } from './next-step.js';

export interface MoveDeps {
  readonly orders: Pick<GroupOrders, 'give' | 'standing' | 'copy'>;
  /** Submits a change to the directory. */
  readonly change: (change: MapChange) => Promise<unknown>;
  readonly signal: AbortSignal;
}

/**
 * Advances a move to the end of its current phase. Concurrent calls are safe.
 * @param move As read from the directory. The groups are queried afterwards, so they are not behind its phase.
 * @throws {RaftError} Progress is kept, so call it again.
 */
export async function advanceMove(move: Move, { orders, change, signal }: MoveDeps): Promise<void> {
  const { id, range, source: from, target: to } = move;
  let source = await statusAfterSweep(id, from, orders, signal);
  let target = await statusAfterSweep(id, to, orders, signal);
  let previous: string | undefined;
  while (!signal.aborted) {
    const step = nextStep(move, source, target);
    // Only a sweep needs several identical orders. If any other step repeats, it had no effect.
    const current = JSON.stringify(step);
    if (current === previous && !(step.type === 'order' && step.order === 'sweep'))
      throw new UnavailableError(`move ${id} makes no progress in phase ${move.phase}`, 'not_applied');
    previous = current;
    switch (step.type) {
      case 'look':
        return;
      case 'phase':
        await change({ type: 'step', move: id, phase: step.phase });
        return;
      case 'round':
        source = await orders.give(from, { type: 'round', move: id, round: step.round, isLast: step.isLast, to });
        break;
      case 'take':
        target = await orders.give(to, { type: 'take', move: id, round: step.round });
        break;
      case 'copy': {
        const { round, from: first } = step;
        const copied = await copyPiece(orders, { source: from, target: to, move: id, round, from: first });
        // Another coordinator has advanced the move to another round.
        if (copied === undefined) return;
        target = copied;
        break;
      }
      case 'order':
        if (step.to === 'target') {
          target = await orders.give(to, { type: step.order, move: id, range });
          // A late order of a cancelled move has come first. The next attempt deletes that copy.
          if (target.last < id) throw new UnavailableError(`group ${to} does not begin move ${id} yet`, 'not_applied');
        } else {
          source = await orders.give(from, { type: step.order, move: id, range });
          if (source.last < id)
            throw new UnavailableError(
              `group ${from} does not begin move ${id}: does it have the keys?`,
              'not_applied',
            );
        }
        break;
    }
  }
}

/**
 * Ends a cancelled move by its source alone, because its target may never respond again. The target deletes its copy
 * later: see `statusAfterSweep`.
 */
export async function endCancelledMove({ id, source }: Move, { orders, change, signal }: MoveDeps): Promise<void> {
  await statusAfterSweep(id, source, orders, signal);
  if (signal.aborted) return;
  await orders.give(source, { type: 'keep', move: id });
  await change({ type: 'step', move: id, phase: 'done' });
}

/** Whether the group has an incoming or unswept copy. */
export function hasCopy({ coming, isUnswept }: MoveStatus): boolean {
  return coming !== undefined || isUnswept;
}

/**
 * Sweeps the leftovers of a cancelled move from a group, and returns its move status.
 * @param move All earlier moves of the group must have ended in the map.
 */
export async function statusAfterSweep(
  move: number,
  group: string,
  orders: MoveDeps['orders'],
  signal: AbortSignal,
): Promise<MoveStatus> {
  let status = await orders.standing(group);
  while (status.last < move && status.leaving === undefined && hasCopy(status) && !signal.aborted) {
    if (status.halted !== undefined) break;
    status = await orders.give(group, { type: 'sweep', move: status.last });
  }
  if (status.halted !== undefined)
    throw new UnavailableError(`group ${group} waits for the end of "raftctl recover": run it again`, 'not_applied');
  return status;
}
