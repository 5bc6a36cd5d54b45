import { type Clock, waitFor } from '@lolraft/raft-core';
import type { DirectoryClient } from '../client/directory-client.js';
import type { GroupClients } from '../client/group-clients.js';
import { GroupOrders } from '../client/group-orders.js';
import { type ShardMap, shardsOf } from '../directory/shard-map.js';
import { placeNew } from '../planner/plan.js';
import type { KeyRange } from '../keys/key-range.js';
import { advanceMove } from './advance-move.js';
import { checkMembersHaveShards } from './check-members.js';
import { nextCut } from './next-cut.js';
import { placeGroup } from './place-group.js';
import { spreadLeaders } from './spread-leaders.js';

/** Milliseconds. */
export interface ConductorTimes {
  /** Between two looks at the map, if nothing is under way: 500. */
  readonly interval: number;
  /**
   * How long a group stays after its last key has gone: 60,000. Until then it can tell clients whether it has applied what they sent to it
   * before; later they learn that nobody knows.
   */
  readonly removeAfter: number;
  /** Between two looks at how many groups each host leads: 10,000. `Infinity`: nobody looks. */
  readonly spreadLeaders: number;
}

export const CONDUCTOR_TIMES: ConductorTimes = { interval: 500, removeAfter: 60_000, spreadLeaders: 10_000 };

/** Milliseconds between two looks at the map, whatever happens. */
const LEAST_PAUSE = 5;

export interface ConductorOptions {
  readonly directory: DirectoryClient;
  readonly groups: GroupClients;
  readonly clock: Clock;
  readonly times?: Partial<ConductorTimes>;
  /** Whether this one is to work now. Two that do so at a time do no harm, only work for nothing. */
  readonly isActive: () => boolean;
  /** Told why something does not go on. It is tried again. */
  readonly onTrouble?: (what: string, error: unknown) => void;
}

/**
 * Carries out what the map has decided: moves of ranges, and groups on their way to other hosts. All its memory is the map and the groups
 * themselves, so another conductor can take over at any moment.
 */
export class Conductor {
  readonly #options: ConductorOptions;
  readonly #times: ConductorTimes;
  readonly #end = new AbortController();
  /** By what they are about. */
  readonly #tasks = new Map<string, Promise<void>>();
  /** When groups were first seen without keys. */
  readonly #emptySince = new Map<string, number>();
  /** When leaders were last spread. */
  #spreadAt: number;
  #wake: () => void = () => undefined;
  #running: Promise<void> | undefined;

  constructor(options: ConductorOptions) {
    this.#options = options;
    this.#times = { ...CONDUCTOR_TIMES, ...options.times };
    this.#spreadAt = options.clock.now();
  }

  start(): void {
    this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    const { clock, directory, isActive, onTrouble } = this.#options;
    while (!this.#isOver()) {
      const pause = new AbortController();
      this.#wake = () => {
        pause.abort();
      };
      if (isActive()) {
        try {
          this.#begin(await directory.read());
        } catch (error) {
          if (!this.#isOver()) onTrouble?.('the directory', error);
        }
      }
      await waitFor(clock, LEAST_PAUSE, this.#end.signal);
      if (!this.#isOver()) await waitFor(clock, this.#times.interval, pause.signal);
    }
    await Promise.all(this.#tasks.values());
  }

  #begin(map: ShardMap): void {
    const { directory, groups } = this.#options;
    const { signal } = this.#end;
    const orders = new GroupOrders(groups, map);
    const change = directory.change.bind(directory);
    groups.retain(map);
    for (const move of map.moves) this.#task(`move ${move.id}`, () => advanceMove(move, { orders, change, signal }));
    for (const [id, group] of Object.entries(map.groups)) {
      const { wanted } = group;
      if (wanted !== undefined)
        this.#task(`group ${id}`, async () => {
          await groups.call(id, map, (client) => placeGroup(client, group, map.hosts));
          await change({ type: 'placed', group: id, hosts: wanted });
        });
    }
    const range = nextCut(map);
    if (range !== undefined) this.#task('shards to begin with', () => this.#cut(map, range));
    this.#removeEmpty(map);
    const now = this.#options.clock.now();
    if (now - this.#spreadAt < this.#times.spreadLeaders) return;
    this.#spreadAt = now;
    this.#task('the leaders of groups', () => spreadLeaders(map, groups));
  }

  /**
   * Begins to move a range out of a shard that is to be cut. The group may have been there before the service had shards. A member that still
   * runs as it did then would stop at the first order, so this waits until none does.
   */
  async #cut(map: ShardMap, range: KeyRange): Promise<void> {
    const group = shardsOf(map, range)[0]?.group ?? '';
    if (group === map.first) await this.#options.groups.call(group, map, checkMembersHaveShards);
    await this.#options.directory.change({ type: 'move', range, to: placeNew(map) });
  }

  #removeEmpty({ groups, shards, moves, directory: own }: ShardMap): void {
    const { clock, directory } = this.#options;
    const used = new Set([
      ...shards.map(({ group }) => group),
      ...moves.flatMap(({ source, target }) => [source, target]),
    ]);
    for (const id of this.#emptySince.keys())
      if (used.has(id) || !Object.hasOwn(groups, id)) this.#emptySince.delete(id);
    for (const id of Object.keys(groups)) {
      if (used.has(id) || id === own) continue;
      const since = this.#emptySince.get(id) ?? clock.now();
      this.#emptySince.set(id, since);
      if (clock.now() - since >= this.#times.removeAfter)
        this.#task(`group ${id}`, () => directory.change({ type: 'remove', group: id }));
    }
  }

  /** One at a time for each thing. What has been done may have made more to do. */
  #task(name: string, run: () => Promise<unknown>): void {
    if (this.#tasks.has(name)) return;
    const task = run().then(
      () => {
        this.#tasks.delete(name);
        this.#wake();
      },
      (error: unknown) => {
        this.#tasks.delete(name);
        if (!this.#isOver()) this.#options.onTrouble?.(name, error);
      },
    );
    this.#tasks.set(name, task);
  }

  #isOver(): boolean {
    return this.#end.signal.aborted;
  }

  /** Ends before the next step, and waits for the present one. End `groups` and `directory` as well, or that may take long. */
  async close(): Promise<void> {
    this.#end.abort();
    this.#wake();
    await this.#running;
  }
}
