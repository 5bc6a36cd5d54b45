import { Command } from 'commander';
import type { Calls } from '../../command.js';
import { SHARD_ACTIONS, type ShardAction, type ShardFlags } from './shard-actions.js';

const HELP = `
Keys are strings, as in the app. Use '' for the first one.

Examples:
  raftctl shards ls
  raftctl shards split melon
  raftctl shards move melon main
  raftctl shards drain n3 && raftctl shards apply
  raftctl shards policy replaceAfter=10m replicas=5
`;

/** The commands for services that are split into shards. */
export function shardsCommand(calls: Calls): Command {
  const command = new Command('shards')
    .description('split a service into shards, and move them')
    .addHelpText('after', HELP);
  for (const [name, about] of Object.entries(SHARD_ACTIONS) as [ShardAction, (typeof SHARD_ACTIONS)[ShardAction]][]) {
    const inner = new Command(name).description(about.text);
    for (const arg of about.args) inner.argument(arg);
    if ('asks' in about) inner.option('--yes', 'do not ask for confirmation');
    // Loaded lazily, so that other commands do not load the sharding code.
    inner.action(
      calls.online<ShardFlags, (string | string[])[]>(async (call, ...args) =>
        (await import('./shards.js')).runShards(name, call, args.flat()),
      ),
    );
    command.addCommand(inner);
  }
  return command;
}
