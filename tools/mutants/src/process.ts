import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';

export interface ProcessOptions {
  readonly cwd: string;
  /** The process is killed after this many milliseconds without a line. */
  readonly silenceMs: number;
  /** Receives each line from file descriptor 3, or from standard output if `linesFrom` is set. */
  readonly onLine: (line: string) => void;
  readonly linesFrom?: 'stdout';
}

export interface ProcessEnd {
  /** Undefined if a signal ended the process. */
  readonly status: number | undefined;
  /** The process was killed because `silenceMs` passed without a line. */
  readonly silent: boolean;
  /** The tail of its standard error. */
  readonly stderr: string;
}

const KEPT_OF_STDERR = 2000;

/** Runs a process in its own process group, and kills the group afterwards, so that tests leave no process behind. */
export async function runProcess(
  command: string,
  args: readonly string[],
  { cwd, silenceMs, onLine, linesFrom }: ProcessOptions,
): Promise<ProcessEnd> {
  const fromStdout = linesFrom === 'stdout';
  const child = spawn(command, args, {
    cwd,
    detached: true,
    stdio: ['ignore', fromStdout ? 'pipe' : 'ignore', 'pipe', fromStdout ? 'ignore' : 'pipe'],
  });
  const killGroup = (): void => {
    if (child.pid === undefined) return;
    try {
      process.kill(-child.pid, 'SIGKILL');
    } catch (error) {
      if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error;
    }
  };
  process.once('exit', killGroup);
  let silent = false;
  const watch = setTimeout(() => {
    silent = true;
    killGroup();
  }, silenceMs);
  let stderr = '';
  (child.stderr as Readable).on('data', (chunk: Buffer) => {
    stderr = (stderr + chunk.toString()).slice(-KEPT_OF_STDERR);
  });
  const lines = createInterface({ input: child.stdio[fromStdout ? 1 : 3] as Readable });
  lines.on('line', (line) => {
    watch.refresh();
    onLine(line);
  });
  try {
    // Children may hold the pipes open, so wait for `exit`, not `close`. Then drain the remaining output.
    const read = new Promise<void>((resolve) => lines.once('close', resolve));
    const status = await new Promise<number | undefined>((resolve, reject) => {
      child.once('error', reject);
      child.once('exit', (code) => {
        resolve(code ?? undefined);
      });
    });
    killGroup();
    await read;
    return { status, silent, stderr: stderr.trim() };
  } finally {
    clearTimeout(watch);
    process.off('exit', killGroup);
  }
}
