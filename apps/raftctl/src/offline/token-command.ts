import { appendLine, EXIT } from '@lolraft/cli';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { errorMessage, parseDuration, type Warn } from '@lolraft/raft-core/internal';
import { checkRole, createToken, formatToken } from '@lolraft/transport-kit';
import { Command } from 'commander';
import { parseDate, readDate } from '@lolraft/transport-kit/internal';
import type { Call, Calls } from '../command.js';

const HELP = `
Prints the token, and then the line to add to the access file of each node. The token is stored nowhere, so keep it. With --append,
the line is added to that file, and only the token is printed. A node reads its file again when it changes. See docs/security.md.
`;

const MAX_LIFETIME = 100_000 * 86_400_000;

interface TokenOptions {
  readonly role: string;
  readonly expires: string;
  readonly append?: string;
}

export function tokenCommand(calls: Calls): Command {
  return new Command('token')
    .description('create access tokens for clients')
    .addCommand(
      new Command('create')
        .description('create a new token')
        .argument('<id>', 'its name in logs and in the access file')
        .requiredOption('--role <role>', 'read, write or admin')
        .requiredOption('--expires <when>', 'a time from now, as in 90d, a date like 2027-01-31T00:00:00Z, or never')
        .option('--append <file>', 'add the token to this access file')
        .addHelpText('after', HELP)
        .action(calls.offline(create)),
    );
}

function create(call: Call<TokenOptions>, id: string): Promise<number> {
  const { options } = call;
  const expires = expiryOf(options.expires, (text) => call.terminal.note(`raftctl: warning: ${text}`));
  const { token, record } = createToken(id, checkRole(options.role), expires);
  const line = formatToken(record);
  if (options.append !== undefined) append(options.append, line);
  call.show(
    () => (options.append === undefined ? [token, line] : token),
    () => ({ token, line }),
  );
  return Promise.resolve(EXIT.ok);
}

/** @throws {InvalidArgumentError} */
function expiryOf(text: string, warn: Warn): number {
  if (text === 'never') return Infinity;
  // A wrong date is recognized by its separators or its year, so that it gets the message for dates.
  if (!Number.isNaN(readDate(text).value) || /[-/.]\w+[-/.]| \d{4}\b/.test(text)) {
    const date = parseDate(text, 'expires', warn);
    if (date > Date.now()) return date;
  } else {
    const lifetime = parseDuration(text, 'expires', { needsUnit: true });
    if (lifetime > 0 && lifetime < MAX_LIFETIME) return Date.now() + lifetime;
  }
  throw new InvalidArgumentError(`expires must be a time below 100000d, a date in the future, or never, not ${text}`);
}

/** @throws {InvalidArgumentError} */
function append(file: string, line: string): void {
  try {
    appendLine(file, line, 0o600);
  } catch (error) {
    throw new InvalidArgumentError(`${file}: ${errorMessage(error)}`);
  }
}
