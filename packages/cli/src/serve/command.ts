import process from 'node:process';
import { fromEnvironment } from '../client/input/environment.js';
import { Command, Option } from 'commander';
import { optionsOf } from '../settings/config-file.js';
import type { NodeApp } from './node-app.js';
import { settingsOf } from '../settings/setting-list.js';
import { environmentName, type Setting, type SettingAlias } from '../settings/settings.js';

const helpOf = ({ name: app, variables }: Pick<NodeApp, 'name' | 'variables'>): string => `
You can give each setting as a flag, as an environment variable (--data-dir is ${environmentName(variables, { flag: '--data-dir' })}),
or in the JSON file of --config (dataDir). A flag wins over the environment, and the environment over the file. Exception: if the
environment has no other TLS settings than ${environmentName(variables, { flag: '--tls-ca' })}, ..._CERT and ..._KEY, which client commands also read,
the file wins over these.

Exit codes:
  0  stopped by SIGTERM or SIGINT, or removed from the cluster
  1  cannot start, or had to stop
  2  wrong settings
  3  was removed from the cluster before
  4  ended before it was done, because of a second signal or --shutdown-timeout
SIGUSR2 switches the log level to debug, and back.

Example, on one machine:
  ${app} serve --id n1 --members n1=ws://127.0.0.1:7001,n2=ws://127.0.0.1:7002,n3=ws://127.0.0.1:7003
To add a fourth node, start it like this, and then run raftctl add n4 ws://127.0.0.1:7004:
  ${app} serve --id n4 --listen 127.0.0.1:7004 --join ws://127.0.0.1:7001,ws://127.0.0.1:7002
`;

/** A hidden alias of another flag. The last one on the command line wins. */
class AliasOption extends Option {
  readonly #key: string;

  constructor({ flag, key }: SettingAlias) {
    super(flag);
    this.#key = key;
    this.hideHelp();
  }

  override attributeName(): string {
    return this.#key;
  }
}

/** The flag of a boolean setting means `true` if it has no value. */
function optionOf({ flag, description }: Setting): Option {
  const optional = flag.replace('<true|false>', '[true|false]');
  return optional === flag ? new Option(flag, description) : new Option(optional, description).preset('true');
}

/** The `serve` command, which runs one node of the app until it is stopped. */
export function serveCommand<Own extends object>(app: NodeApp<Own>): Command {
  const command = new Command('serve').description(`run one node of ${app.what}`).addHelpText('after', helpOf(app));
  for (const setting of settingsOf(app))
    command.addOption(fromEnvironment(optionOf(setting), environmentName(app.variables, setting)));
  for (const alias of app.aliases ?? []) command.addOption(new AliasOption(alias));
  for (const [flag, advice] of app.refusedFlags ?? []) {
    const option = new Option(`${flag} [value]`).hideHelp();
    command.addOption(option).on(`option:${option.name()}`, () => command.error(`error: ${flag} ${advice}`));
  }
  command.addOption(
    fromEnvironment(
      new Option('--config <file>', 'JSON file with settings'),
      environmentName(app.variables, { flag: '--config' }),
    ),
  );
  command.option('--check-config', 'check the settings and their TLS and access files, print the settings, and exit');
  return command.action(async () => {
    // Imported lazily, because the other commands do not need the server code.
    const { runServe } = await import('./run-serve.js');
    process.exitCode = await runServe(app, optionsOf(command));
  });
}
