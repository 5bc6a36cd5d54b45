import { commandProcess } from '../client/command-process.js';
import { fromEnvironment } from '../client/input/environment.js';
import { Argument, Command, Option } from 'commander';
import { optionsOf } from '../settings/config-file.js';
import type { NodeApp } from '../serve/node-app.js';
import { environmentName } from '../settings/settings.js';

/** The `health` command. It shares its flags with `serve`, so in a node's environment it probes that node. */
export function healthCommand({ name, variables }: Pick<NodeApp, 'name' | 'variables'>): Command {
  const option = (flag: string, description: string): Option =>
    fromEnvironment(new Option(flag, description), environmentName(variables, { flag }));
  const command = new Command('health');
  return command
    .description('ask the node of this machine whether it is alive, or ready')
    .addArgument(new Argument('[endpoint]', 'the probe to run').choices(['livez', 'readyz']).default('readyz'))
    .addOption(option('--config <file>', 'JSON file with the settings of the node'))
    .addOption(option('--http-listen <host:port>', 'where the node serves its health'))
    .addOption(
      option('--http-tls <mode>', 'same value as for the node (default: off)').choices(['off', 'server', 'mutual']),
    )
    .addOption(option('--tls-cert <file>', 'PEM client certificate'))
    .addOption(option('--tls-key <file>', 'PEM key of the certificate'))
    .addOption(option('--tls-ca <file>', 'PEM certificate of the authority'))
    .option('--timeout <time>', 'how long to wait', '3000')
    .addHelpText('after', '\nExit codes: 0 if it is; 1 if it is not, or does not respond.\n')
    .action(async (endpoint: 'livez' | 'readyz') => {
      const { runHealth } = await import('./run-health.js');
      commandProcess().exitCode = await runHealth(name, endpoint, optionsOf(command));
    });
}
