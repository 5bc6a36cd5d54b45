import { setTimeout as sleep } from 'node:timers/promises';
import { addConnectionOptions, connectionOf, type ConnectionOptions } from '../client/connection.js';
import { EXIT } from '../client/exit.js';
import { milliseconds } from '../client/input/numbers.js';
import { print, processTerminal } from '../client/terminal.js';
import { runCommand } from '../client/run-command.js';
import { table } from '../client/table.js';
import { RaftClient } from '@lolraft/raft-client';
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { Command } from 'commander';
import type { NodeApp } from '../serve/node-app.js';
import type { AppBackup, ImportedBackup } from './app-backup.js';
import { importFile } from './import-file.js';
import { asOnlyGroup } from './only-group.js';
import { checkNodeFlags, groupSource, nodeOf, saveSnapshot, showSnapshot, WAIT_MS } from './saving.js';

type Program = Pick<NodeApp, 'name' | 'variables'>;

interface NodeOptions extends ConnectionOptions {
  readonly json?: true;
  readonly node?: string;
}

/** Creates a command with the options for connecting to one node. */
function nodeCommand({ variables }: Program, name: string, description: string): Command {
  return addConnectionOptions(new Command(name).description(description), variables)
    .option('--json', 'print JSON, one object per line')
    .option('--node <address>', 'the node (default: the leader)');
}

const POLL_MS = 20;

function timeoutOf(command: Command, options: NodeOptions): { readonly timeout: number } {
  const isExplicit = command.getOptionValueSource('timeout') !== 'default';
  return { timeout: isExplicit ? milliseconds(options.timeout, 'timeout') : WAIT_MS };
}

/**
 * Resolves once the node has started the snapshot, which it finishes on its own.
 * @throws {RaftError} if it refuses.
 */
async function requestSnapshot(client: RaftClient, node: string): Promise<void> {
  const controller = new AbortController();
  let settled = false;
  const taken = client.takeSnapshot(node, { signal: controller.signal }).finally(() => {
    settled = true;
  });
  // The status request follows on the same connection, so it sees the effect of the snapshot request.
  const untilStarted = async (): Promise<void> => {
    while (!settled && (await client.status(node)).snapshot.activity === 'idle') await sleep(POLL_MS);
  };
  try {
    await Promise.race([taken, untilStarted()]);
  } finally {
    controller.abort();
    await taken.catch(() => undefined);
  }
}

function now(program: Program): Command {
  return nodeCommand(program, 'now', 'make a node take a snapshot')
    .option('--wait', 'wait until it is stored, and print its index and size (default of --timeout is then 600000)')
    .action(async (options: NodeOptions & { readonly wait?: true }, command: Command) => {
      await runCommand(program.name, options.json === true, async () => {
        await using client = new RaftClient({ ...connectionOf(options), session: false });
        const node = await nodeOf(client, options);
        if (options.wait === true) {
          const { index, size } = await client.takeSnapshot(node, timeoutOf(command, options));
          print(
            options.json === true ? JSON.stringify({ node, index, size }) : `${node}: index ${index}, ${size} bytes`,
          );
        } else {
          await requestSnapshot(client, node);
          print(options.json === true ? JSON.stringify({ node, requested: true }) : `${node} was asked for a snapshot`);
        }
        return EXIT.ok;
      });
    });
}

interface SaveOptions extends NodeOptions {
  readonly force?: true;
  readonly stale?: true;
}

function save(program: Program, backup: AppBackup): Command {
  return nodeCommand(
    program,
    'save',
    'take a snapshot, verify it, and save it to a file that a new cluster can start from',
  )
    .argument('<file>', 'a file, pipe or device, or - for standard output')
    .option('--stale', 'with --node: save what that node has, even if it lacks acknowledged writes')
    .option('--force', 'replace the file if it exists')
    .action(async (file: string, options: SaveOptions, command: Command) => {
      await runCommand(program.name, options.json === true, async () => {
        checkNodeFlags(options);
        const connection = connectionOf(options);
        const call = { program: program.name, terminal: processTerminal, options, ...timeoutOf(command, options) };
        // With `--node`, use only that node: the others may be down.
        const isEntireStore = options.node === undefined && connection.group === DEFAULT_GROUP;
        const collector = isEntireStore ? await backup.gathering?.(connection) : undefined;
        if (collector !== undefined) return saveSnapshot(call, file, collector, backup.read);
        await using client = new RaftClient({ ...connection, session: false });
        const source = await groupSource(client, connection, options);
        const isNamed = command.getOptionValueSource('group') !== 'default';
        return await saveSnapshot(call, file, isNamed ? source : asOnlyGroup(source, connection, options), backup.read);
      });
    });
}

function printImported(file: string, { format, counts, warnings }: ImportedBackup, isJson: boolean): void {
  if (isJson) {
    print(JSON.stringify({ file, format, ...counts, warnings }));
    return;
  }
  print(table([['format', format], ...Object.entries(counts).map(([name, count]) => [name, String(count)])]));
  for (const text of warnings) processTerminal.note(`warning: ${text}`);
}

function info(program: Program, backup: AppBackup): Command {
  return new Command('info')
    .description('verify a saved snapshot, and show what is in it')
    .argument('<file>')
    .option('--json', 'print JSON')
    .action(async (file: string, options: { readonly json?: true }) => {
      await runCommand(program.name, options.json === true, async () => {
        const imported = await importFile(file, backup);
        if (imported === undefined) return showSnapshot({ terminal: processTerminal, options }, file, backup.read);
        printImported(file, imported, options.json === true);
        return EXIT.ok;
      });
    });
}

/**
 * Makes the command `snapshot`: it makes nodes take snapshots, and saves them to files. It is the same for every app.
 */
export function snapshotCommand(program: Program, backup: AppBackup): Command {
  return new Command('snapshot')
    .description('take, save and inspect snapshots')
    .addHelpText(
      'after',
      '\nTo start a new cluster from a saved snapshot: raftctl init --from FILE. Or, with the same file on each ' +
        `first member: ${program.name} serve --restore FILE.\n`,
    )
    .addCommand(now(program))
    .addCommand(save(program, backup))
    .addCommand(info(program, backup));
}
