import { readFileSync } from 'node:fs';
import { InvalidArgumentError } from '@lolraft/raft-core';

const REPLACEMENT = '\ufffd';

/**
 * The original bytes of a command line argument. Node replaces invalid UTF-8, such as letters from a Latin-1 terminal,
 * with U+FFFD, so such arguments are read from the operating system.
 * @throws {InvalidArgumentError} if the original bytes cannot be recovered.
 */
export function argumentBytes(text: string, what: string): Buffer {
  const bytes = Buffer.from(text);
  if (!text.includes(REPLACEMENT)) return bytes;
  const matches = commandLine().filter((argument) => argument.toString() === text);
  const [first] = matches;
  if (first === undefined || matches.some((other) => !other.equals(first)))
    throw new InvalidArgumentError(`${what} is not UTF-8: use --hex or --base64, or standard input for a value`);
  return first;
}

function commandLine(): Buffer[] {
  let all: Buffer;
  try {
    all = readFileSync('/proc/self/cmdline');
  } catch {
    // Only Linux has this file.
    return [];
  }
  const args: Buffer[] = [];
  for (let from = 0, to = all.indexOf(0); to >= 0; from = to + 1, to = all.indexOf(0, from))
    args.push(all.subarray(from, to));
  return args;
}
