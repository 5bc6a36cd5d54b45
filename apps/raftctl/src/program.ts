import { addConnectionOptions, EXIT, type Terminal } from '@lolraft/cli';
import { isCalled } from '@lolraft/cli/internal';
import { FULL_VERSION } from '@lolraft/raft-core/internal';
import { Command, CommanderError, Help } from 'commander';
import { Calls } from './command.js';
import type { Context } from './context.js';

const RARE = 'Rare commands:';
/** The everyday commands, in the order of `--help`. All other commands are listed apart. */
const EVERYDAY = [
  'status',
  'can-stop',
  'app',
  'members',
  'init',
  'add',
  'remove',
  'apply',
  'snapshot',
  'archive',
  'cert',
  'token',
  'cluster-version',
  'shards',
  'metrics',
];

const HELP = `
Options may come before or after the command. One endpoint is enough: raftctl finds the other nodes.
For a change of members, --timeout is 10 minutes by default.
With shards, status, renew, replace and remove act on all groups of a host, unless --group names one.

--json prints one value; log dump and archive log print one for each entry, and metrics one for each sample. An error is
{"error": {"code", "message", "outcome", "retryable"}} on standard error. If its outcome is unknown, the change may have
been made. Check, or repeat the command: completed steps are kept.

Exit codes: 0 done; 1 failed, the last line on standard error says why; 2 wrong usage.

Examples:
  raftctl status
  raftctl can-stop n2 --wait
  raftctl app status
  raftctl add n4 ws://10.0.0.4:7001
  raftctl plan cluster.json
  raftctl metrics --watch lol_raft_write
  raftctl shards ls
  raftctl snapshot save backup.lol
  raftctl archive ls s3://backups/shop
  raftctl tune --all compaction.entries=50000
  raftctl log verify data/n1
`;

/** The program without its commands. */
function newProgram(): Command {
  const program = new Command('raftctl')
    .description('Administers a cluster of lol, whatever service it runs, and looks into data directories.')
    .version(FULL_VERSION)
    .option('--json', 'print JSON')
    .addHelpText('after', HELP)
    .configureHelp({ showGlobalOptions: true })
    .exitOverride();
  return addConnectionOptions(program, 'RAFTCTL');
}

/** Makes every command write to the terminal, and throw instead of exiting the process. */
function prepare(command: Command, program: Command, terminal: Terminal): void {
  command.copyInheritedSettings(program);
  const line = (text: string): string => text.replace(/\n$/, '');
  command.configureOutput({
    writeOut: (text) => {
      terminal.print(line(text));
    },
    writeErr: (text) => {
      terminal.note(line(text));
    },
  });
  for (const inner of command.commands) prepare(inner, program, terminal);
}

/**
 * Runs one command line with the given commands, and returns the exit code.
 * @param hasAllCommands Whether these are all commands. If not, returns undefined for a command that is not among them.
 */
export async function runProgram(
  args: readonly string[],
  context: Context,
  commandsOf: (calls: Calls) => readonly Command[],
  hasAllCommands: boolean,
): Promise<number | undefined> {
  const calls = new Calls(context);
  const program = newProgram();
  const commands = commandsOf(calls);
  const everyday = EVERYDAY.flatMap((name) => commands.filter((command) => command.name() === name));
  for (const command of everyday) program.addCommand(command.helpGroup('Commands:'));
  program.commandsGroup(RARE).helpCommand(true);
  // Scripts read the commands from "Commands:" up to the next blank line.
  program.configureHelp({
    ...program.configureHelp(),
    formatHelp: (command, help) => Help.prototype.formatHelp.call(help, command, help).replace(`\n${RARE}`, RARE),
  });
  for (const command of commands) if (!everyday.includes(command)) program.addCommand(command);
  prepare(program, program, context.terminal);
  try {
    if (!hasAllCommands && !isCalled(program, args)) return undefined;
    await program.parseAsync(args, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    // 0 for --help and --version; whatever commander itself refuses is wrong usage.
    return error.exitCode === 0 ? EXIT.ok : EXIT.usage;
  }
  return calls.code;
}
