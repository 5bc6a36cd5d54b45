import { AsyncLocalStorage } from 'node:async_hooks';
import process from 'node:process';
import { Readable, Writable } from 'node:stream';
import type { Command } from 'commander';

/** The part of `process` that commands use. */
export interface CommandProcess {
  readonly stdin: Readable & { readonly isTTY?: boolean };
  readonly stdout: Writable & { readonly isTTY?: boolean };
  readonly stderr: Writable & { readonly isTTY?: boolean };
  exitCode?: number | string | null | undefined;
  exit(code?: number): never;
}

/** The output and exit code of a `callProgram`. */
export interface CommandResult {
  readonly code: number;
  readonly stdout: Buffer;
  readonly stderr: Buffer;
}

const currentProcess = new AsyncLocalStorage<CommandProcess>();

/** The process of the running command: the real one, or the substitute that `callProgram` provides. */
export function commandProcess(): CommandProcess {
  return currentProcess.getStore() ?? process;
}

/** Thrown by `exit` to unwind the command. */
class Exit extends Error {}

class Sink extends Writable {
  readonly #chunks: Buffer[] = [];

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: () => void): void {
    this.#chunks.push(chunk);
    done();
  }

  get bytes(): Buffer {
    return Buffer.concat(this.#chunks);
  }
}

/**
 * Runs a command line in this process, with its own standard streams and exit code. Calls may run concurrently. They
 * share the real environment, signals and working directory, and child processes inherit the real streams.
 * @param args Without the paths of Node and the program.
 * @param input The command's standard input.
 */
export async function callProgram(
  program: Command,
  args: readonly string[],
  input: string | Uint8Array = '',
): Promise<CommandResult> {
  const [stdout, stderr] = [new Sink(), new Sink()];
  const virtualProcess: CommandProcess = {
    stdin: Readable.from(input.length === 0 ? [] : [Buffer.from(input)]),
    stdout,
    stderr,
    exit(code) {
      this.exitCode = code ?? this.exitCode;
      throw new Exit();
    },
  };
  try {
    await currentProcess.run(virtualProcess, () => program.parseAsync(args, { from: 'user' }));
  } catch (error) {
    if (!(error instanceof Exit)) throw error;
  }
  return { code: Number(virtualProcess.exitCode ?? 0), stdout: stdout.bytes, stderr: stderr.bytes };
}
