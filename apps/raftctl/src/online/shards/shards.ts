import { EXIT } from '@lolraft/cli';
import { table, wholeNumber } from '@lolraft/cli/internal';
import { AppError, InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import {
  type PlannedChange,
  type PlannedLeader,
  ShardAdmin,
  type ShardMap,
  UnfinishedPlanError,
} from '@lolraft/sharding';
import { describeRange, serviceLines, shardsOf, shardsStatus } from '@lolraft/sharding/internal';
import { forwarded } from '@lolraft/raft-core/internal';
import type { OnlineCall } from '../../command.js';
import { boundaryKey } from './boundary-key.js';
import { isGroupElsewhere } from '../find-groups.js';
import type { ShardAction, ShardFlags } from './shard-actions.js';
import { applyPlans, changeLine, confirmPlan, timeoutOf } from './shard-plans.js';
import { policy } from './shard-policy.js';

const mapLines = (map: ShardMap): string[] => serviceLines(map, undefined, table);

/** @throws {RaftError} that says what a conversion to shards waits for, if there is no directory. */
async function mapOrReason(admin: ShardAdmin, { namedGroup }: OnlineCall): Promise<ShardMap> {
  try {
    return await admin.map();
  } catch (error) {
    if (namedGroup !== undefined || !(error instanceof RaftError) || !isGroupElsewhere(error)) throw error;
    const reason = (await admin.conversionProblem()) ?? `check that all nodes run with shards (${error.message})`;
    throw new RaftError(error.code, `found no shard map: ${reason}`);
  }
}

async function ls(admin: ShardAdmin, call: OnlineCall): Promise<number> {
  // Hosts report their health only for the default directory group.
  const status = call.namedGroup === undefined ? await shardsStatus(call.connection, table) : undefined;
  const health = status?.health;
  const { map = await mapOrReason(admin, call), ...state } = health ?? {};
  call.show(
    () => (map.epoch === 0 ? ['this service has no shards yet'] : (status?.lines ?? mapLines(map))),
    () => (health === undefined ? map : { ...map, health: state }),
  );
  // Scripts list the shards during a repair, and rely on this exit code.
  return status?.findings.problems.some(({ kind }) => kind === 'unserved') === true ? EXIT.failed : EXIT.ok;
}

const leaderLine = ({ group, from, to }: PlannedLeader): string => `${to} leads ${group} in place of ${from}`;

async function plan(admin: ShardAdmin, call: OnlineCall): Promise<number> {
  await admin.founded(timeoutOf(call));
  const { changes, obstacles } = await admin.review();
  return showPlan(call, changes, obstacles);
}

function showPlan(call: OnlineCall, changes: readonly PlannedChange[], obstacles: readonly string[]): number {
  const lines = [...changes.map(changeLine), ...obstacles];
  call.show(
    () => (lines.length === 0 ? ['replicas are where they should be'] : lines),
    () => changes,
  );
  return EXIT.ok;
}

function done(call: OnlineCall, map: ShardMap): number {
  call.show(
    () => mapLines(map),
    () => map,
  );
  return EXIT.ok;
}

async function apply(admin: ShardAdmin, call: OnlineCall<ShardFlags>): Promise<number> {
  await admin.founded(timeoutOf(call));
  const confirmations: boolean[] = [];
  const mayApply = async (changes: readonly PlannedChange[]): Promise<boolean> => {
    confirmations.push(await confirmPlan(call, changes.map(changeLine)));
    return !confirmations.includes(false);
  };
  const obstacles = await applyPlans(admin, call, { mayApply });
  if (confirmations.includes(false)) return EXIT.failed;
  if (obstacles.length > 0)
    throw new AppError('SHARD_PLAN_UNFINISHED', `replicas are not where they should be: ${obstacles.join('; ')}`);
  return confirmations.length === 0 ? showPlan(call, [], []) : done(call, await admin.map());
}

async function balance(admin: ShardAdmin, call: OnlineCall<ShardFlags>): Promise<number> {
  await admin.founded(timeoutOf(call));
  const changes = await admin.planLeaders();
  const show = (made: readonly PlannedLeader[]): void => {
    call.show(
      () => (changes.length === 0 ? ['leaders are balanced across hosts'] : made.map(leaderLine)),
      () => made,
    );
  };
  if (changes.length > 0 && !(await confirmPlan(call, changes.map(leaderLine)))) return EXIT.failed;
  try {
    await admin.applyLeaders(changes);
  } catch (error) {
    if (!(error instanceof UnfinishedPlanError)) throw error;
    const left = new Map(error.left.map(({ change, error: why }) => [change as PlannedLeader, why.message]));
    // JSON output is one value: the changes, or the error.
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
  if (!(await confirmPlan(call, [`keys from ${describeRange(range)} go from ${shard.group} to ${group}`])))
    return EXIT.failed;
  return done(call, await admin.move(range, group, timeoutOf(call)));
}

async function cancel(admin: ShardAdmin, call: OnlineCall, text = ''): Promise<number> {
  const id = wholeNumber(text, 'the number of the move');
  if (!(await admin.map()).moves.some((each) => each.id === id))
    throw new AppError('SHARD_MOVE_NOT_FOUND', `there is no move ${id}. It may have ended: see "raftctl shards ls"`);
  return done(call, await admin.cancel(id, timeoutOf(call)));
}

async function drain(admin: ShardAdmin, call: OnlineCall, host: string, isLeaving: boolean): Promise<number> {
  const { hosts } = await admin.founded(timeoutOf(call));
  if (!Object.hasOwn(hosts, host)) throw new InvalidArgumentError(`there is no host ${host}`);
  await admin.drain(host, isLeaving);
  return plan(admin, call);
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
  cancel,
  drain: (admin, call, host = '') => drain(admin, call, host, true),
  undrain: (admin, call, host = '') => drain(admin, call, host, false),
  forget: async (admin, call, host = '') => {
    await admin.forget(host);
    return done(call, await admin.map());
  },
  policy: (admin, call, ...settings) =>
    policy(
      admin,
      call,
      settings.filter((text) => text !== ''),
    ),
  pause: (admin, call) => policy(admin, call, ['automatic=false']),
  resume: (admin, call) => policy(admin, call, ['automatic=true']),
};

/** Runs a subcommand of `raftctl shards`. */
export async function runShards(
  action: ShardAction,
  call: OnlineCall<ShardFlags>,
  args: readonly string[],
): Promise<number> {
  await using admin = new ShardAdmin(forwarded({ ...call.connection, directory: call.namedGroup }));
  const [key = '', ...rest] = args;
  const hasKey = action === 'split' || action === 'merge' || action === 'move';
  return await ACTIONS[action](admin, call, hasKey ? await boundaryKey(key, admin, call.client) : key, ...rest);
}
