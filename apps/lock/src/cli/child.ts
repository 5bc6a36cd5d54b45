/**
 * The command of `lock run` and `lock elect`, with all processes that it starts.
 *
 * 1. The grace begins as soon as the work has to end: at SIGTERM, at the loss of the lock, at the death of `lock`, or
 *    at an exit of the command that is not normal. `ProcessTree` then ends all processes. The grace never begins anew.
 * 2. Other signals are only forwarded, because the command may handle them and go on.
 * 3. An exit is normal unless a signal ends the command, or came before. A command that outlives the last signal by
 *    the grace and then succeeds has handled it, so that exit is normal too. A normal exit ends no other process.
 * 4. If standard input is a terminal, the command stays in the process group of `lock`, so that input, prompts and
 *    job control work. Otherwise it gets its own session and group.
 * 5. Windows has neither groups nor signals: each signal kills the command and the processes below it at once.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import path from 'node:path';
import process from 'node:process';
import { exitCodeOf, RUN_EXIT } from './exit-codes.js';
import { ProcessTree, type TreeState } from './process-tree.js';
import { Watcher } from './watcher.js';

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

export interface ChildOptions {
  readonly env: Readonly<Record<string, string>>;
  /** Milliseconds between SIGTERM and SIGKILL. */
  readonly grace: number;
  readonly warn: (message: string) => void;
}

/** A command that inherits the standard streams. */
export class Child {
  readonly #process: ChildProcess;
  readonly #hasGroup = process.platform !== 'win32' && !process.stdin.isTTY;
  readonly #state: TreeState;
  readonly #tree: ProcessTree;
  readonly #watcher: Watcher | undefined;
  /** The command's exit code, or 128 plus the number of the signal that terminated it. Other processes may run on. */
  readonly ended: Promise<number>;
  readonly #warn: (message: string) => void;
  #hasExited = false;
  #isFinished = false;
  #lastSignalAt: number | undefined;
  /** The termination of all processes, set when the grace begins. It resolves when no process is left. */
  #ending: Promise<unknown> | undefined;

  private constructor([file = '', ...args]: readonly string[], options: ChildOptions, watcher: Watcher | undefined) {
    // Each run has its own variable, so the command of a nested run has the markers of both.
    const marker = `LOL_LOCK_RUN_${randomUUID().replaceAll('-', '')}`;
    this.#warn = options.warn;
    this.#state = { marker, grace: options.grace, known: {} };
    this.#tree = new ProcessTree(this.#state, options.warn);
    this.#watcher = watcher;
    // The watcher knows the marker before the command exists, so `lock` may die at any moment.
    watcher?.update(this.#state);
    const env = { ...process.env, ...options.env, [marker]: '1' };
    this.#process = spawn(file, args, { stdio: 'inherit', env, detached: this.#hasGroup });
    this.#state.root = this.#process.pid;
    if (this.#hasGroup) this.#state.group = this.#process.pid;
    watcher?.update(this.#state);
    this.ended = new Promise((resolve) => {
      this.#process.once('exit', (code, signal) => {
        this.#hasExited = true;
        this.#state.root = undefined;
        if (!this.#isNormalExit(code)) this.terminate();
        resolve(signal === null ? (code ?? 1) : exitCodeOf(signal));
      });
    });
  }

  /** @throws {CommandError} */
  static async start(command: readonly string[], options: ChildOptions): Promise<Child> {
    const watcher = process.platform === 'win32' ? undefined : new Watcher(options.warn);
    try {
      // `spawn` throws some failures and does not emit them, such as the failure to start a batch file.
      const child = new Child(command, options, watcher);
      await once(child.#process, 'spawn');
      return child;
    } catch (error) {
      await watcher?.dismiss();
      throw new CommandError(command[0] ?? '', error as NodeJS.ErrnoException);
    }
  }

  /** Forwards a signal that `lock` has received. `isFromKeyboard` says that a terminal may have sent it. */
  signal(signal: NodeJS.Signals, isFromKeyboard = false): void {
    this.#lastSignalAt = ProcessTree.now();
    // The terminal already delivers keyboard signals to the group that the command shares.
    if (isFromKeyboard && !this.#hasGroup) return;
    const { pid } = this.#process;
    if (this.#isFinished || pid === undefined) return;
    if (process.platform === 'win32') this.terminate();
    else if (this.#ending !== undefined) this.#tree.signal(signal);
    else if (signal === 'SIGTERM') this.terminate();
    else if (!this.#hasExited) this.#tree.send(this.#hasGroup ? -pid : pid, signal);
  }

  /** Begins the grace, unless it has begun. */
  terminate(): void {
    const { pid } = this.#process;
    if (this.#isFinished || this.#ending !== undefined || pid === undefined) return;
    if (process.platform === 'win32') {
      if (!this.#hasExited) this.#killTree(pid);
      this.#ending = this.ended;
      return;
    }
    this.#ending = this.#tree.end(ProcessTree.now());
    this.#watcher?.update(this.#state);
  }

  /** Waits for the command and, if the grace has begun, for all its processes. Then nothing is signalled any more. */
  async finish(): Promise<void> {
    await this.ended;
    await this.#ending;
    this.#isFinished = true;
    await this.#watcher?.dismiss();
  }

  #isNormalExit(code: number | null): boolean {
    if (this.#lastSignalAt === undefined) return code !== null;
    return code === 0 && ProcessTree.now() - this.#lastSignalAt > this.#state.grace;
  }

  /** Kills a process tree on Windows. The call is synchronous, so that the id cannot be reused meanwhile. */
  #killTree(pid: number): void {
    // `taskkill` is run by its complete path, because Windows searches the current folder first.
    const taskkill = path.join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'taskkill.exe');
    const options = { stdio: 'ignore', windowsHide: true, timeout: TASKKILL_TIMEOUT_MS } as const;
    const { status, error } = spawnSync(taskkill, ['/pid', String(pid), '/t', '/f'], options);
    if (status === 0) return;
    this.#process.kill('SIGKILL');
    const cause = error?.message ?? `exit code ${String(status)}`;
    this.#warn(`taskkill failed (${cause}): processes that the command has started may still run`);
  }
}
