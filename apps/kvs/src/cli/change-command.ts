import { isUtf8 } from 'node:buffer';
import { spawn } from 'node:child_process';
import process from 'node:process';
import type { Change } from '@lolraft/kvs-client';
import { encodeText, type Encoding, isBinary } from './io.js';

/** Size limit of an environment variable, in bytes. Linux allows 128 KiB, including the name. */
const MAX_ENV_BYTES = 100_000;

/** The command of `watch --exec` failed or could not be started. */
export class ChangeCommandError extends Error {
  readonly code = 'COMMAND';
  /** The same fields as in `RaftError`. */
  readonly outcome = 'not_applied';
  readonly retryable = false;

  constructor(how: string, revision: number, canResume: boolean) {
    const next = canResume ? `; to resume from there, use --from-revision ${revision}` : '';
    super(`the command ${how} for a change of revision ${revision}${next}`);
    this.name = 'ChangeCommandError';
  }
}

/** Undefined if the bytes cannot be stored in an environment variable. */
function envValue(bytes: Uint8Array | undefined, encoding: Encoding): string | undefined {
  if (bytes === undefined || (encoding === 'utf8' && (isBinary(bytes) || !isUtf8(bytes)))) return undefined;
  const text = encodeText(bytes, encoding);
  return Buffer.byteLength(text) > MAX_ENV_BYTES ? undefined : text;
}

/**
 * Runs a shell command for one change. Resolves when the command exits with code 0.
 * @param input The command's standard input, instead of the value.
 * @param canResume Whether a watch can start at the revision of the change.
 * @throws {ChangeCommandError}
 */
export async function runForChange(
  command: string,
  change: Change,
  input: string | undefined,
  encoding: Encoding,
  canResume: boolean,
): Promise<void> {
  const { type, revision, key, prevKv } = change;
  const value = type === 'put' ? change.value : new Uint8Array(0);
  const env = {
    ...process.env,
    LOL_WATCH_TYPE: type,
    LOL_WATCH_REVISION: String(revision),
    LOL_WATCH_KEY: envValue(key, encoding),
    LOL_WATCH_VALUE: type === 'put' ? envValue(value, encoding) : undefined,
    LOL_WATCH_PREVIOUS: envValue(prevKv?.value, encoding),
  };
  const child = spawn(command, { shell: true, env, stdio: ['pipe', 'inherit', 'inherit'] });
  const ended = new Promise<string | undefined>((resolve) => {
    child.once('error', (error) => resolve(`cannot be started (${error.message})`));
    child.once('exit', (code, signal) => {
      if (code === 0) resolve(undefined);
      else resolve(signal === null ? `ended with exit code ${code}` : `was ended by ${signal}`);
    });
  });
  // The command need not read its input.
  child.stdin.on('error', () => undefined);
  child.stdin.end(input === undefined ? value : `${input}\n`);
  const failure = await ended;
  if (failure !== undefined) throw new ChangeCommandError(failure, revision, canResume);
}
