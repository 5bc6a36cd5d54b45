import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import process from 'node:process';
import { exitCodeOf, RUN_EXIT } from './exit-codes.js';

const TASKKILL_TIMEOUT_MS = 10_000;

/** The command could not be started. */
export class CommandError extends Error {
  readonly code = 'COMMAND';
  readonly outcome = 'not_applied';
  readonly retryable = false;
  readonly exitCode: number;

  constructor(command: string, cause: NodeJS.ErrnoException) {
    const advice = process.platform === 'win32' ? '. A batch file, such as npm, needs `cmd /c` before it' : '';
    super(`${command} cannot be started: ${cause.message}${advice}`, { cause });
    this.name = 'CommandError';
    this.exitCode = cause.code === 'ENOENT' ? RUN_EXIT.notFound : RUN_EXIT.notExecutable;
  }
}

/**
 * A child process that inherits the standard streams. Without a terminal it gets its own process group, so that its
 * descendants are terminated with it. On a terminal it stays in the foreground group, so that it can read input, and
 * only the child itself is terminated. Windows has neither groups nor signals: there, each signal kills the child and
 * its descendants at once.
 */
export class Child {
  readonly #process: ChildProcess;
  readonly #hasGroup: boolean;
  /** The exit code, or 128 plus the number of the signal that terminated the child. */
  readonly ended: Promise<number>;
  readonly #warn: (message: string) => void;
  #hasExited = false;

  private constructor(child: ChildProcess, hasGroup: boolean, warn: (message: string) => void) {
    this.#warn = warn;
    this.#process = child;
    this.#hasGroup = hasGroup;
    this.ended = new Promise((resolve) => {
      child.once('exit', (code, signal) => {
        this.#hasExited = true;
        resolve(signal === null ? (code ?? 1) : exitCodeOf(signal));
      });
    });
  }

  /** @throws {CommandError} */
  static async start(
    command: readonly string[],
    env: Readonly<Record<string, string>>,
    warn: (message: string) => void,
  ): Promise<Child> {
    const [file = '', ...args] = command;
    const hasGroup = process.platform !== 'win32' && !process.stdin.isTTY;
    try {
      // Some failures are thrown and not emitted, such as that of a batch file.
      const child = spawn(file, args, { stdio: 'inherit', env: { ...process.env, ...env }, detached: hasGroup });
      const started = new Child(child, hasGroup, warn);
      await once(child, 'spawn');
      return started;
    } catch (error) {
      throw new CommandError(file, error as NodeJS.ErrnoException);
    }
  }

  /** Whether terminal signals reach the child directly, without forwarding. */
  get sharesTerminal(): boolean {
    return !this.#hasGroup;
  }

  signal(signal: NodeJS.Signals): void {
    const { pid } = this.#process;
    if (pid === undefined) return;
    if (process.platform === 'win32') {
      if (!this.#hasExited) this.#killTree(pid);
      return;
    }
    try {
      // A process group outlives its leader while it has other members.
      if (this.#hasGroup) process.kill(-pid, signal);
      else if (!this.#hasExited) process.kill(pid, signal);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }

  /** Synchronous, so that the id cannot be reused meanwhile. */
  #killTree(pid: number): void {
    // With the complete path, because Windows searches the current folder first.
    const taskkill = path.join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'taskkill.exe');
    const options = { stdio: 'ignore', windowsHide: true, timeout: TASKKILL_TIMEOUT_MS } as const;
    const { status, error } = spawnSync(taskkill, ['/pid', String(pid), '/t', '/f'], options);
    if (status === 0) return;
    this.#process.kill('SIGKILL');
    const cause = error?.message ?? `exit code ${String(status)}`;
    this.#warn(`taskkill failed (${cause}): processes that the command has started may still run`);
  }

  /** Sends SIGTERM, then SIGKILL after `grace` milliseconds. Resolves when the child has exited. */
  async terminate(grace: number): Promise<void> {
    this.signal('SIGTERM');
    const timer = setTimeout(() => this.signal('SIGKILL'), grace);
    await this.ended;
    clearTimeout(timer);
    // Kill any remaining descendants.
    if (this.#hasGroup) this.signal('SIGKILL');
  }
}
