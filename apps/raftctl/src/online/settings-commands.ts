import { EXIT } from '@lolraft/cli';
import { isUserFacing, table, wholeNumber } from '@lolraft/cli/internal';
import { InvalidArgumentError, type Setting } from '@lolraft/raft-core';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../command.js';
import { noteOneGroup } from './one-group.js';
import { type AtNode, forNodes, type InReplica } from './node-replicas.js';
import { areGroupSettings, parseAssignments, settingValues } from './settings.js';

interface NodeFlags {
  readonly node?: string;
  readonly all?: true;
}

interface TuneFlags extends NodeFlags {
  readonly expected?: string;
}

const HEADER = ['NAME', 'VALUE', 'SCOPE', 'DEFAULT', 'UNIT', 'POSSIBLE'];

/** Describes the allowed values of a setting. */
function allowedValues({ value, min, max, choices }: Setting): string {
  if (choices !== undefined) return choices.join(', ');
  if (typeof value === 'boolean') return 'true, false';
  if (min === undefined || max === undefined) return '';
  return max === Infinity ? `${min} to Infinity` : max >= Number.MAX_SAFE_INTEGER ? `from ${min}` : `${min} to ${max}`;
}

function settingRows(settings: readonly Setting[]): string[][] {
  return settings.map((setting) => {
    const { name, value, scope, default: initial = '', unit = '' } = setting;
    return [name, String(value), scope, String(initial), unit, allowedValues(setting)];
  });
}

async function config(call: OnlineCall<NodeFlags>): Promise<number> {
  const { node: id } = call.options;
  const read: InReplica = (client, address) => client.getConfig(address);
  const settings =
    id === undefined
      ? await call.client.getConfig()
      : (await forNodes(call, id, (_, atNode) => atNode(read, 1))).flat();
  call.show(
    () => table([HEADER, ...settingRows(settings)]),
    () => ({ settings }),
  );
  return EXIT.ok;
}

/** The result for one node. */
type TuneResult =
  | { readonly id: string; readonly settings: readonly Setting[] }
  | { readonly id: string; readonly error: Error };

async function tune(call: OnlineCall<TuneFlags>, texts: readonly string[]): Promise<number> {
  const { node, all, expected } = call.options;
  const assignments = parseAssignments(texts);
  if (areGroupSettings(assignments)) {
    if (node !== undefined || all !== undefined)
      throw new InvalidArgumentError('settings of the group are changed in its log: leave out --node and --all');
    return tuneGroup(call, assignments, expected === undefined ? undefined : wholeNumber(expected, 'expected'));
  }
  if (expected !== undefined) throw new InvalidArgumentError('--expected is for settings of the group');
  if ((node === undefined) === (all === undefined))
    throw new InvalidArgumentError('these settings are those of a node: name one by --node, or all by --all');
  const tuned = await forNodes(call, node, (each, atNode) => tuneNode(each, atNode, assignments));
  const failed = tuned.some((each) => 'error' in each);
  call.show(
    () =>
      table([
        ['NODE', 'NAME', 'VALUE'],
        ...tuned.flatMap((each) =>
          'error' in each
            ? [[each.id, 'not changed', each.error.message]]
            : each.settings.map(({ name, value }) => [each.id, name, String(value)]),
        ),
      ]),
    () => ({
      nodes: tuned.map((each) =>
        'error' in each
          ? { id: each.id, error: { message: each.error.message } }
          : { id: each.id, settings: each.settings },
      ),
    }),
  );
  if (tuned.some((each) => 'settings' in each))
    call.terminal.note('raftctl: this lasts until the node restarts; to keep it, change the settings of the node too');
  return failed ? EXIT.failed : EXIT.ok;
}

async function tuneGroup(
  call: OnlineCall,
  assignments: ReadonlyMap<string, string>,
  expected: number | undefined,
): Promise<number> {
  const { client } = call;
  const values = settingValues(assignments, await client.getConfig());
  const all = await client.tune(values, expected === undefined ? {} : { expected });
  const settings = all.filter(({ name }) => assignments.has(name));
  call.show(
    () => table([['NAME', 'VALUE'], ...settings.map(({ name, value }) => [name, String(value)])]),
    () => ({ settings }),
  );
  await noteOneGroup(call);
  return EXIT.ok;
}

async function tuneNode(id: string, atNode: AtNode, assignments: ReadonlyMap<string, string>): Promise<TuneResult> {
  try {
    const settings = await atNode(async (client, address) =>
      client.tune(settingValues(assignments, await client.getConfig(address)), { node: address }),
    );
    return { id, settings: settings.filter(({ name }) => assignments.has(name)) };
  } catch (error) {
    // A usage error is the same on every node, so report it once.
    if (!isUserFacing(error) || error.code === 'INVALID_ARGUMENT') throw error;
    return { id, error };
  }
}

export function settingsCommands(calls: Calls): Command[] {
  return [
    new Command('config')
      .description('show the settings of a node, and of the group')
      .option('--node <id>', 'the node (default: the leader)')
      .action(calls.online(config, { anyGroup: true })),
    new Command('tune')
      .description('change settings of running nodes, until they restart, or settings of the group')
      .argument('<name=value...>', 'such as compaction.entries=50000 or group.leases=true; see config')
      .option('--node <id>', 'change it on this node')
      .option('--all', 'change it on every node; with shards, in all replicas of every host')
      .option('--expected <index>', 'for the group: only if the configuration still has this index')
      .action(calls.online(tune)),
  ];
}
