import { type ChildProcess, spawn } from 'node:child_process';
import process from 'node:process';
import { exitCodeOf, RUN_EXIT } from './exit-codes.js';

/** The command could not be started. */
export class CommandError extends Error {
  readonly code = 'COMMAND';
  readonly outcome = 'not_applied';
  readonly retryable = false;
  readonly exitCode: number;

  constructor(command: string, cause: NodeJS.ErrnoException) {
    super(`${command} cannot be started: ${cause.message}`, { cause });
    this.name = 'CommandError';
    this.exitCode = cause.code === 'ENOENT' ? RUN_EXIT.notFound : RUN_EXIT.notExecutable;
  }
}

/**
 * A child process that inherits the standard streams. Without a terminal it gets its own process group, so that its
 * descendants are terminated with it. On a terminal it stays in the foreground group, so that it can read input, and
 * only the child itself is terminated.
 */
export class Child {
  readonly #process: ChildProcess;
  readonly #hasGroup: boolean;
  /** The exit code, or 128 plus the number of the signal that terminated the child. */
  readonly ended: Promise<number>;
  #hasExited = false;

  private constructor(child: ChildProcess, hasGroup: boolean) {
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
  static start(command: readonly string[], env: Readonly<Record<string, string>>): Promise<Child> {
    const [file = '', ...args] = command;
    const hasGroup = !process.stdin.isTTY;
    return new Promise((resolve, reject) => {
      const options = { stdio: 'inherit', env: { ...process.env, ...env }, detached: hasGroup } as const;
      const child = spawn(file, args, options);
      const started = new Child(child, hasGroup);
      child.once('spawn', () => {
        resolve(started);
      });
      child.once('error', (error) => {
        reject(new CommandError(file, error));
      });
    });
  }

  /** Whether terminal signals reach the child directly, without forwarding. */
  get sharesTerminal(): boolean {
    return !this.#hasGroup;
  }

  signal(signal: NodeJS.Signals): void {
    const { pid } = this.#process;
    if (pid === undefined) return;
    try {
      // A process group outlives its leader while it has other members.
      if (this.#hasGroup) process.kill(-pid, signal);
      else if (!this.#hasExited) process.kill(pid, signal);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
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
