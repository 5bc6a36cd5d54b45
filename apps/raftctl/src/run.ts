import { completionCommand, EXIT } from '@lolraft/cli';
import type { Context } from './context.js';
import { archiveCommand } from './offline/archive/archive-command.js';
import { certCommand } from './offline/certificates/cert-command.js';
import { convertCommand } from './offline/convert-command.js';
import { logCommand } from './offline/log-command.js';
import { recoverCommand } from './offline/recovery/recover-command.js';
import { trustCommand } from './offline/trust-command.js';
import { tokenCommand } from './offline/token-command.js';
import { appCommand } from './online/app/app-command.js';
import { onlineCommands } from './online/index.js';
import { runProgram } from './program.js';
// It reads archives, so it is not in the small bundle of the online commands.
import { initCommand } from './online/members/init-command.js';

/** Runs one command line; resolves with its exit code. */
export async function run(args: readonly string[], context: Context): Promise<number> {
  const code = await runProgram(
    args,
    context,
    (calls) => [
      ...onlineCommands(calls),
      initCommand(calls),
      // Not among the online commands, whose bundle would grow by the code of a declared app.
      appCommand(calls),
      archiveCommand(calls),
      logCommand(calls),
      recoverCommand(calls),
      convertCommand(calls),
      trustCommand(calls),
      certCommand(calls),
      tokenCommand(calls),
      completionCommand((script) => context.terminal.print(script)),
    ],
    true,
  );
  return code ?? EXIT.usage;
}
