import { bytesToJson, EXIT } from '@lolraft/cli';
import { print } from '@lolraft/cli/internal';
import type { Leader, LockClient } from '@lolraft/lock-client';
import { Command } from 'commander';
import { Interruptions } from './interruptions.js';
import { addHoldOptions, type HoldOptions, parseHoldOptions, noteMissingUnits, RUN_HELP } from './run-command.js';
import { runHolding } from './run-holding.js';
import { clientOf, reportFailure } from './session.js';
import { valueText } from './text.js';

interface ElectOptions extends HoldOptions {
  readonly value?: string;
  readonly once?: true;
}

function show(leader: Leader | undefined, json: boolean): void {
  if (json) print(JSON.stringify(leader === undefined ? null : { ...leader, value: bytesToJson(leader.value) }));
  else if (leader === undefined) print('nobody leads');
  else print(`token ${leader.token}, ${leader.owner || leader.session}: ${valueText(leader.value)}`);
}

/** Prints the leader after each change, until the process is interrupted. */
async function observe(client: LockClient, name: string, options: ElectOptions): Promise<number> {
  using interruptions = new Interruptions();
  try {
    for await (const leader of client.observe(name, { signal: interruptions.signal })) {
      show(leader, options.json === true);
      if (options.once === true) return leader === undefined ? EXIT.no : EXIT.ok;
    }
  } catch (error) {
    if (interruptions.exitCode === undefined) throw error;
  }
  return EXIT.ok;
}

export function electCommand(): Command {
  return addHoldOptions(
    new Command('elect').description('run a command while leading an election, or print who leads it'),
  )
    .argument('<name>', 'name of the election')
    .argument('[command...]', 'command after --; without one, print the leader after each change')
    .option('--value <text>', 'value that observers see while this command leads')
    .option('--once', 'print the current leader and exit, with 3 if there is none')
    .addHelpText('after', RUN_HELP)
    .action(async (name: string, command: readonly string[], options: ElectOptions) => {
      await reportFailure(options.json === true, async () => {
        const { wait, ...holdOptions } = parseHoldOptions(options);
        if (command.length === 0) {
          await using client = clientOf(options);
          return await observe(client, name, options);
        }
        const value = options.value ?? '';
        return runHolding({
          ...holdOptions,
          command,
          acquire: (client, signal) => {
            noteMissingUnits(options);
            return client.campaign(name, { ...wait, signal, value });
          },
        });
      });
    });
}
