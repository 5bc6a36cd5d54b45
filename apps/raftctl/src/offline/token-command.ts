import { EXIT } from '@lolraft/cli';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { errorMessage, parseDuration, type Warn } from '@lolraft/raft-core/internal';
import { createToken, formatToken, parseAccessFile, type TokenRecord } from '@lolraft/transport-kit';
import { Command } from 'commander';
import { appendMadeLine, nextTokenId, parseDate, readDate, checkRole } from '@lolraft/transport-kit/internal';
import type { Call, Calls } from '../command.js';

const HELP = `
Prints the token, and then the line to add to the access file of each node. The token is stored nowhere, so keep it. With --append,
the line is added to that file, and only the token is printed. A node reads its file again when it changes.
To renew a token, repeat its command with --append. The old one works until it expires or its line is deleted.
See docs/security.md.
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
        .description('create or renew a token')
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
  const stored = options.append === undefined ? record : append(options.append, record);
  const line = formatToken(stored);
  if (stored.id !== id)
    call.terminal.note(
      `raftctl: renewed ${id} as the line ${stored.id}. Its earlier tokens work until they expire or their lines are ` +
        'deleted',
    );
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

/**
 * @returns The record as it is in the file.
 * @throws {InvalidArgumentError} without a change, if a node would refuse the result.
 */
function append(file: string, record: TokenRecord): TokenRecord {
  let stored = record;
  const makeLine = (text: string): string => {
    stored = { ...record, id: nextTokenId(record.id, parseAccessFile(text).tokens) };
    return formatToken(stored);
  };
  try {
    appendMadeLine(file, 0o600, makeLine, parseAccessFile);
    return stored;
  } catch (error) {
    throw new InvalidArgumentError(`${file}: ${errorMessage(error)}`);
  }
}
