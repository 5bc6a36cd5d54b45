import { callProgram } from '@lolraft/cli';
import { fullProgram } from '../../src/full.js';

/** The exit code and the output of a command. */
export interface Ended {
  readonly code: number | null;
  readonly out: Buffer;
  readonly err: string;
}

/** Removes the notices of a waiting command, which any command may print on a busy machine. */
export function withoutWaits(err: string): string {
  return err.replaceAll(/^kvs: waits: .* has not answered for \d+ ms\n/gm, '');
}

/** Runs `kvs` in this process, which is much faster than starting one. */
export async function kvs(args: readonly string[], input?: string | Uint8Array): Promise<Ended> {
  const { code, stdout, stderr } = await callProgram(fullProgram(), args, input);
  return { code, out: stdout, err: withoutWaits(stderr.toString()) };
}

/** The output of a command. @throws {Error} if it fails. */
export async function output(args: readonly string[], input?: string): Promise<string> {
  const { code, out, err } = await kvs(args, input);
  if (code !== 0) throw new Error(`kvs ${args.join(' ')} ended with ${code}: ${err}`);
  return out.toString();
}
