import { AppError, InvalidArgumentError, type MaybePromise } from '@lolraft/raft-core';
import { BUSY, REFUSED } from '../directory/change-map.js';
import type { MapChange, MapChanged } from '../directory/changes.js';
import { sameIds } from '../directory/group-records.js';
import { groupOf, groupOfEpoch, type Move, type ShardMap, shardsOf } from '../directory/shard-map.js';
import { SHARDS_DIFFER } from '../group/not-here.js';
import { describeRange, type Key, type KeyRange, sameRange } from '../keys/key-range.js';
import { conditionsOf } from '../planner/conditions.js';
import { placeNewWith } from '../planner/plan.js';
import { ServiceView } from '../survey/service-view.js';
import { differenceOf } from '../survey/shard-shapes.js';
import type { AdminCallOptions, AdminClient } from './admin-client.js';

/** A range and its destination. */
type MoveRequest = Pick<Extract<MapChange, { readonly type: 'move' }>, 'range' | 'to'>;

/** Splits, merges and moves ranges of keys. `ShardAdmin` describes the calls. */
export class RangeMoves {
  readonly #client: AdminClient;

  constructor(client: AdminClient) {
    this.#client = client;
  }

  async split(
    at: Key,
    { hosts, ...options }: AdminCallOptions & { readonly hosts?: readonly string[] } = {},
  ): Promise<ShardMap> {
    checkKey(at);
    if ((await this.#client.bootstrapped(options)).automaticSplits?.includes(at) === true)
      await this.#client.directory.change({ type: 'keepSplit', at });
    return this.#moveBy(options, async (map) => {
      if (map.shards.some(({ from }) => from === at)) {
        // A merge may be about to remove the boundary.
        const move = map.moves.find(({ range, phase }) => range.from === at && phase === 'copy');
        if (move !== undefined) throw busyWith(move);
        return undefined;
      }
      const to = map.shards.find(({ from }) => from > at)?.from;
      return { range: { from: at, to }, to: hosts ?? (await this.#hostsForSplit(map, at)) };
    });
  }

  async #hostsForSplit(map: ShardMap, at: Key): Promise<string[]> {
    const view = new ServiceView(map, (await this.#client.currentView()).reports);
    const bytes = Math.ceil(view.bytes(shardsOf(map, { from: at })[0]?.group ?? '') / 2);
    const hosts = placeNewWith(map, conditionsOf(view), bytes);
    if (hosts.length > 0) return hosts;
    throw new AppError(REFUSED, `too few hosts are up and have enough free quota for a copy of about ${bytes} bytes`);
  }

  async merge(at: Key, options: AdminCallOptions = {}): Promise<ShardMap> {
    return this.#moveBy(options, ({ shards }) => {
      const index = shards.findIndex(({ from }) => from === at);
      const before = shards[index - 1];
      if (before === undefined)
        throw new InvalidArgumentError(`no shard but the first begins at ${JSON.stringify(at)}`);
      return { range: { from: at, to: shards[index + 1]?.from }, to: before.group };
    });
  }

  async move(range: KeyRange, to: string | readonly string[], options: AdminCallOptions = {}): Promise<ShardMap> {
    return this.#moveBy(options, () => ({ range, to }));
  }

  /**
   * Makes the move that `requestOf` returns, if any. Calls it again whenever the map has changed concurrently.
   */
  async #moveBy(
    options: AdminCallOptions,
    requestOf: (map: ShardMap) => MaybePromise<MoveRequest | undefined>,
  ): Promise<ShardMap> {
    await this.#client.bootstrapped(options);
    let request: MoveRequest | undefined;
    const changed = await this.#client.change(options, async () => {
      const map = await this.#client.map();
      request = await requestOf(map);
      if (request === undefined) return undefined;
      checkSameGoal(map, request);
      await this.#checkShapes(map, request);
      return { type: 'move', ...request, expected: map.epoch };
    });
    return request === undefined ? this.#client.map() : this.#waitForMove(request, changed, options);
  }

  /**
   * Refuses a move between groups of different shapes. Otherwise the target would refuse the first piece, which
   * cancels the move without a reason for its caller.
   * @throws {AppError} `SHARDS_DIFFER`
   */
  async #checkShapes(map: ShardMap, { range, to }: MoveRequest): Promise<void> {
    const from = shardsOf(map, range)[0]?.group;
    if (typeof to !== 'string' || from === undefined) return;
    const difference = differenceOf(new ServiceView(map, (await this.#client.currentView()).reports), from, to);
    if (difference !== undefined) throw new AppError(SHARDS_DIFFER, `${difference}: finish the deploy`);
  }

  /** Waits for the end of a move. */
  async #waitForMove(
    { range, to }: MoveRequest,
    changed: MapChanged | undefined,
    options: AdminCallOptions,
  ): Promise<ShardMap> {
    const move = changed?.move;
    const target = typeof to === 'string' ? to : groupOfEpoch(move ?? 0);
    /** The move as it was seen last. */
    let last: Move | undefined;
    return this.#client.until(`the keys from ${describeRange(range)} have moved`, options, (map) => {
      const now = map.moves.find(({ id }) => id === move);
      last = now ?? last;
      const owners = shardsOf(map, range).map(({ group }) => group);
      // The keys may have moved on since. But a recovery can give them back to the source after the switch.
      const hasLeftSource = last?.phase === 'clean' || (last?.phase === 'switch' && !owners.includes(last.source));
      const hasMoved = move === undefined || hasLeftSource || owners.includes(target);
      if (now?.phase === 'cancel' || (now === undefined && !hasMoved))
        throw new AppError('SHARD_MOVE_CANCELLED', `move ${move ?? 0} was cancelled`);
      return now === undefined;
    });
  }

  async cancel(move: number, options: AdminCallOptions = {}): Promise<ShardMap> {
    await this.#client.directory.change({ type: 'step', move, phase: 'cancel' });
    const { phase = 'cancel' } = (await this.#client.map()).moves.find(({ id }) => id === move) ?? {};
    if (phase !== 'cancel') throw new AppError(REFUSED, `move ${move} has switched to its target already, and goes on`);
    return this.#client.until(`move ${move} is over`, options, ({ moves }) => moves.every(({ id }) => id !== move));
  }
}

/**
 * Checks that a running move of the range has the requested target. The directory responds with any move of the same
 * range, whatever its target. It must keep doing so, because released builds apply the same log.
 * @throws {AppError} with `appCode` `BUSY` if the range is moving with another goal.
 */
function checkSameGoal(map: ShardMap, { range, to }: MoveRequest): void {
  const move = map.moves.find((each) => sameRange(each.range, range));
  if (move === undefined) return;
  const { hosts = [], wanted = hosts } = groupOf(map, move.target) ?? {};
  const isSame =
    typeof to === 'string' ? move.target === to : move.target === groupOfEpoch(move.id) && sameIds(wanted, to);
  if (!isSame || move.phase === 'cancel') throw busyWith(move);
}

function busyWith({ id, range, target }: Move): AppError {
  const message = `move ${id} takes the keys from ${describeRange(range)} to ${target}: wait for its end`;
  return new AppError(BUSY, message, { retryable: true });
}

function checkKey(key: unknown): void {
  if (typeof key !== 'string') throw new InvalidArgumentError(`a shard begins at a string, not at ${String(key)}`);
}
