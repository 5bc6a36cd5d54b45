import { Command } from 'commander';
import { type Calls, lazy } from '../../command.js';

const HELP = `
Each command writes NAME.pem and NAME.key. Keep ca.key off the nodes. To renew a certificate, run its command again,
and copy both files over the old ones: a running node reads them within seconds. See docs/security.md.
`;

export function certCommand(calls: Calls): Command {
  const command = (name: string, description: string, validity: string): Command =>
    new Command(name)
      .description(description)
      .option('--dir <folder>', 'the folder of ca.pem, ca.key and the new files', '.')
      .option('--valid-for <time>', 'how long it is valid, as in 90d, 12h or 30s', validity)
      .addHelpText('after', HELP);
  return new Command('cert')
    .description('create an authority, and the certificates of nodes and clients')
    .addCommand(
      command('create-ca', 'create the authority of a cluster; never overwrites one', '3650d').action(
        calls.offline(lazy(async () => (await import('./create.js')).createAuthority)),
      ),
    )
    .addCommand(
      command('create-node', 'create or renew the certificate of a node', '90d')
        .argument('<id>', 'the id of the node')
        .option('--host <name...>', 'host names and IP addresses of the node (default: those of its last certificate)')
        .action(calls.offline(lazy(async () => (await import('./create.js')).createNode))),
    )
    .addCommand(
      command('create-client', 'create or renew the certificate of a client', '90d')
        .argument('<name>', 'its name; the line "certificate CN:NAME ROLE" of the access file gives it a role')
        .action(calls.offline(lazy(async () => (await import('./create.js')).createClient))),
    );
}
