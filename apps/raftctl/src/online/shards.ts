import { EXIT, table, wholeNumber } from '@lolraft/cli-kit';
import { InvalidArgumentError } from '@lolraft/raft-core';
import {
  describeRange,
  type PlannedChange,
  type PlannedLeader,
  ShardAdmin,
  type ShardMap,
  shardsOf,
  UnfinishedPlanError,
} from '@lolraft/sharding';
import { isDeepStrictEqual } from 'node:util';
import type { OnlineCall } from '../command.js';
import { boundaryKey } from './boundary-key.js';
import type { ShardAction, ShardFlags } from './shard-actions.js';

function mapLines(map: ShardMap): string[] {
  const { shards, groups, hosts, moves } = map;
  const placesOf = (id: string): string => {
    const { hosts: on = [], wanted } = groups[id] ?? {};
    return `${on.join(', ')}${wanted === undefined ? '' : ` -> ${wanted.join(', ')}`}`;
  };
  const rows = shards.map(({ from, group }) => [JSON.stringify(from), group, placesOf(group)]);
  const countOf = (host: string): string =>
    String(Object.values(groups).filter(({ hosts: on }) => on.includes(host)).length);
  return [
    table([['FROM', 'GROUP', 'HOSTS'], ...rows]),
    '',
    table([
      ['HOST', 'GROUPS', 'ZONE', 'ADDRESS'],
      ...Object.entries(hosts).map(([id, { address, zone, isLeaving }]) => [
        ...[id, countOf(id), zone ?? '-', `${address}${isLeaving === true ? ' (drained)' : ''}`],
      ]),
    ]),
    ...moves.map(
      ({ id, range, source, target, phase }) =>
        `move ${id}: keys from ${describeRange(range)} go from ${source} to ${target} (${phase})`,
    ),
  ];
}

async function ls(admin: ShardAdmin, call: OnlineCall): Promise<number> {
  const map = await admin.map();
  call.show(
    () => (map.epoch === 0 ? ['this service has no shards yet'] : mapLines(map)),
    () => map,
  );
  return EXIT.ok;
}

function changeLine({ group, from, to, reason }: PlannedChange): string {
  const what =
    from === undefined ? `comes to ${to ?? ''}` : to === undefined ? `leaves ${from}` : `goes from ${from} to ${to}`;
  return `a replica of ${group} ${what} (${reason})`;
}

const leaderLine = ({ group, from, to }: PlannedLeader): string => `${to} leads ${group} in place of ${from}`;

async function plan(admin: ShardAdmin, call: OnlineCall): Promise<number> {
  await admin.founded(timeoutOf(call));
  const changes = await admin.plan();
  call.show(
    () => (changes.length === 0 ? ['replicas are where they should be'] : changes.map(changeLine)),
    () => changes,
  );
  return EXIT.ok;
}

/** Shows what will happen, and asks where somebody sits there. */
async function isAgreed(call: OnlineCall<ShardFlags>, lines: readonly string[]): Promise<boolean> {
  const { terminal, json, options } = call;
  if (!json) for (const line of lines) terminal.note(line);
  if (json || options.yes === true || !terminal.canAsk || terminal.isAttended !== true) return true;
  if (await call.confirm('go on? [y/N] ', '--yes')) return true;
  terminal.note('raftctl: nothing was changed');
  return false;
}

function done(call: OnlineCall, map: ShardMap): number {
  call.show(
    () => mapLines(map),
    () => map,
  );
  return EXIT.ok;
}

const timeoutOf = ({ namedTimeout }: OnlineCall) => (namedTimeout === undefined ? {} : { timeout: namedTimeout });

async function apply(admin: ShardAdmin, call: OnlineCall<ShardFlags>): Promise<number> {
  await admin.founded(timeoutOf(call));
  let changes = await admin.plan();
  if (changes.length === 0) return plan(admin, call);
  while (changes.length > 0) {
    if (!(await isAgreed(call, changes.map(changeLine)))) return EXIT.failed;
    try {
      await admin.apply(changes, timeoutOf(call));
      break;
    } catch (error) {
      if (!(error instanceof UnfinishedPlanError)) throw error;
      const next = await admin.plan();
      // Others may change the service at any time, but not each time to the same.
      if (isDeepStrictEqual(next, changes)) throw error;
      if (next.length > 0 && !call.json) call.terminal.note('raftctl: others have changed the service: planned anew');
      changes = next;
    }
  }
  return done(call, await admin.map());
}

async function balance(admin: ShardAdmin, call: OnlineCall<ShardFlags>): Promise<number> {
  await admin.founded(timeoutOf(call));
  const changes = await admin.planLeaders();
  const show = (made: readonly PlannedLeader[]): void => {
    call.show(
      () => (changes.length === 0 ? ['hosts lead alike many groups'] : made.map(leaderLine)),
      () => made,
    );
  };
  if (changes.length > 0 && !(await isAgreed(call, changes.map(leaderLine)))) return EXIT.failed;
  try {
    await admin.applyLeaders(changes);
  } catch (error) {
    if (!(error instanceof UnfinishedPlanError)) throw error;
    const left = new Map(error.left.map(({ change, error: why }) => [change as PlannedLeader, why.message]));
    // Whoever reads JSON gets one answer: the changes, or the error.
    if (call.json) throw error;
    show(changes.filter((change) => !left.has(change)));
    for (const [{ group, from, to }, why] of left)
      call.terminal.note(`raftctl: ${from} still leads ${group}, and could not hand over to ${to}: ${why}`);
    call.terminal.note('raftctl: run it again for what is left');
    return EXIT.failed;
  }
  show(changes);
  return EXIT.ok;
}

async function move(admin: ShardAdmin, call: OnlineCall<ShardFlags>, at = '', group = ''): Promise<number> {
  const map = await admin.founded(timeoutOf(call));
  const shard = shardsOf(map, { from: at })[0];
  if (shard?.from !== at || !map.shards.some(({ from }) => from === at))
    throw new InvalidArgumentError(`no shard begins at ${JSON.stringify(at)}: split it there first`);
  const range = { from: at, to: shard.to };
  if (!(await isAgreed(call, [`keys from ${describeRange(range)} go from ${shard.group} to ${group}`])))
    return EXIT.failed;
  return done(call, await admin.move(range, group, timeoutOf(call)));
}

const ACTIONS: Readonly<
  Record<ShardAction, (admin: ShardAdmin, call: OnlineCall<ShardFlags>, ...args: string[]) => Promise<number>>
> = {
  ls,
  plan,
  apply,
  balance,
  move,
  split: async (admin, call, at = '') => done(call, await admin.split(at, timeoutOf(call))),
  merge: async (admin, call, at = '') => done(call, await admin.merge(at, timeoutOf(call))),
  cancel: async (admin, call, id = '') =>
    done(call, await admin.cancel(wholeNumber(id, 'the number of the move'), timeoutOf(call))),
  drain: async (admin, call, host = '') => {
    await admin.drain(host);
    return plan(admin, call);
  },
  undrain: async (admin, call, host = '') => {
    await admin.drain(host, false);
    return plan(admin, call);
  },
  forget: async (admin, call, host = '') => {
    await admin.forget(host);
    return ls(admin, call);
  },
};

/** Does what a command of `raftctl shards` says. */
export async function runShards(
  action: ShardAction,
  call: OnlineCall<ShardFlags>,
  args: readonly string[],
): Promise<number> {
  await using admin = new ShardAdmin({ ...call.connection, directory: call.namedGroup });
  const [key = '', ...rest] = args;
  const hasKey = action === 'split' || action === 'merge' || action === 'move';
  return await ACTIONS[action](admin, call, hasKey ? await boundaryKey(key, admin, call.client) : key, ...rest);
}
