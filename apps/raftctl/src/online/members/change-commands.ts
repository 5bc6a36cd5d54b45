import { wholeNumber } from '@lolraft/cli/internal';
import { InvalidArgumentError, type MemberChange } from '@lolraft/raft-core';
import { hostOfReplica, memberId } from '@lolraft/raft-core/internal';
import { Command } from 'commander';
import type { Calls, OnlineCall } from '../../command.js';
import { CHANGE_FORMS, parseChange } from '../../membership/change-text.js';
import { addChangeOptions, type ChangeFlags, confirmAndChange } from './change.js';
import type { HostChange } from '../shards/hosts.js';
import { renew, type RenewFlags } from './renew.js';

type ChangeCall<Options = object> = OnlineCall<ChangeFlags & Options>;

function changeCommand(name: string, description: string): Command {
  return addChangeOptions(new Command(name).description(description));
}

const DROP_GROUPS = 'go on although the node does not respond, and may have the only copy of a group';
const AS_VOTER = 'for a renewal: make the member a voter, also if an unfinished renewal has left it a learner';

interface ReplaceFlags extends RenewFlags {
  readonly with?: string;
  readonly address?: string;
}

/** With shards, and without `--group`, the change is for all groups of the host. Otherwise `inGroup` makes it. */
async function forHost(call: ChangeCall, change: HostChange, inGroup: () => Promise<number>): Promise<number> {
  memberId(change.id);
  if (call.namedGroup !== undefined) return inGroup();
  return (await import('../shards/hosts.js')).changeHost(call, change, inGroup);
}

function renewHost(call: ChangeCall<RenewFlags>, id: string): Promise<number> {
  return forHost(call, { type: 'renew', id }, () => renew(call, memberId(id)));
}

function add(call: ChangeCall<{ readonly learner?: true }>, id: string, address: string): Promise<number> {
  const { learner, expected, force } = call.options;
  const inGroup = (): Promise<number> =>
    confirmAndChange(call, [{ type: 'add', id: memberId(id), address, role: learner === true ? 'learner' : 'voter' }]);
  // These flags, and the id of a replica, have a meaning only in a group.
  if ((learner ?? expected ?? force) !== undefined || hostOfReplica(id) !== id) return inGroup();
  return forHost(call, { type: 'add', id, address }, inGroup);
}

function remove(call: ChangeCall, id: string): Promise<number> {
  return forHost(call, { type: 'remove', id }, () => confirmAndChange(call, [{ type: 'remove', id: memberId(id) }]));
}

function replace(call: ChangeCall<ReplaceFlags>, id: string): Promise<number> {
  const { with: by, address, voter } = call.options;
  if (by === undefined && address === undefined) return renewHost(call, id);
  if (by === undefined || address === undefined)
    throw new InvalidArgumentError('--with and --address must be used together: the id and address of the new member');
  if (voter === true)
    throw new InvalidArgumentError('--voter cannot be used with --with: the new member gets the role of the old one');
  const change = { type: 'replace', id: memberId(id), by: { id: memberId(by), address } } as const;
  return forHost(call, { type: 'replace', id, by, address }, () => confirmAndChange(call, [change]));
}

export function changeCommands(calls: Calls): Command[] {
  /** Builds an action that turns its arguments into one membership change. */
  const singleChange = <Options>(change: (options: Options, ...args: string[]) => MemberChange) =>
    calls.online<ChangeFlags & Options, string[]>((call: ChangeCall<Options>, ...args) =>
      confirmAndChange(call, [change(call.options, ...args)]),
    );
  return [
    changeCommand('add', 'add a node; it votes once it has caught up')
      .argument('<id>', 'a new id, or that of a removed node which now has an empty data directory')
      .argument('<address>', 'address at which others reach it')
      .option('--learner', 'add it as a learner: it gets the log, but does not vote')
      .action(calls.online(add)),
    changeCommand('remove', 'remove a node, and revoke its data directory and certificates')
      .argument('<id>')
      .option('--drop-groups', DROP_GROUPS)
      .action(calls.online(remove)),
    changeCommand('promote', 'make a learner a voter, once it has caught up')
      .argument('<id>')
      .action(singleChange((_, id = '') => ({ type: 'promote', id: memberId(id) }))),
    changeCommand('demote', 'make a voter a learner')
      .argument('<id>')
      .action(singleChange((_, id = '') => ({ type: 'demote', id: memberId(id) }))),
    changeCommand('replace', 'replace a member with a new one or, without --with, renew it')
      .argument('<id>')
      .option('--with <id>', 'id of the new member')
      .option('--address <address>', 'address at which others reach the new member')
      .option('--voter', AS_VOTER)
      .option('--drop-groups', DROP_GROUPS)
      .action(calls.online(replace)),
    changeCommand('renew', 'take a member back that has lost its data directory')
      .argument('<id>')
      .option('--voter', AS_VOTER)
      .option('--drop-groups', DROP_GROUPS)
      .action(calls.online(renewHost)),
    changeCommand('move', 'reach a member at another address')
      .argument('<id>')
      .argument('<address>')
      .action(singleChange((_, id = '', address = '') => ({ type: 'move', id: memberId(id), address }))),
    changeCommand('prioritize', 'let leadership go to a member rather than to those of lower priority')
      .argument('<id>')
      .argument('<priority>', 'an integer; the default is 0')
      .action(
        singleChange((_, id = '', priority = '') => ({
          type: 'prioritize',
          id: memberId(id),
          priority: wholeNumber(priority, 'priority'),
        })),
      ),
    changeCommand('change', 'make several changes as one')
      .argument('<change...>', 'each as one argument, such as "add n4 ws://10.0.0.4:7001"')
      .option('--drop-groups', DROP_GROUPS)
      .addHelpText('after', `\nChanges:\n${CHANGE_FORMS}\n`)
      .action(calls.online((call: ChangeCall, texts: string[]) => confirmAndChange(call, texts.map(parseChange)))),
  ];
}
