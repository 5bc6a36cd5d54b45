import { spawn, type ChildProcess, type SpawnOptions } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';

const KILL_AFTER_MS = 10_000;
const TAIL_LINES = 15;

const running = new Set<ChildProcess>();

/** Ends the servers of an interrupted run. They share one listener, because Node warns of more than ten. */
function killRunning(): void {
  for (const child of running) child.kill('SIGKILL');
}

export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** A server process. Its output goes to a file, whose tail is shown if it fails. */
export class ServerProcess {
  readonly pid: number;
  readonly exited: Promise<Exit>;
  readonly #name: string;
  readonly #log: string;
  readonly #child: ChildProcess;
  #exit: Exit | undefined;
  #stopping = false;

  private constructor(name: string, log: string, child: ChildProcess, pid: number) {
    this.#name = name;
    this.#log = log;
    this.#child = child;
    this.pid = pid;
    if (running.size === 0) process.prependListener('exit', killRunning);
    running.add(child);
    this.exited = new Promise((resolve) => {
      child.once('exit', (code, signal) => {
        running.delete(child);
        if (running.size === 0) process.removeListener('exit', killRunning);
        this.#exit = { code, signal };
        resolve(this.#exit);
      });
    });
  }

  static async start(
    name: string,
    command: string,
    args: readonly string[],
    log: string,
    options?: Pick<SpawnOptions, 'cwd' | 'env' | 'uid' | 'gid'>,
  ): Promise<ServerProcess> {
    const fd = openSync(log, 'a');
    try {
      const child = spawn(command, args, { ...options, stdio: ['ignore', fd, fd] });
      await new Promise<void>((resolve, reject) => {
        child.once('spawn', resolve);
        child.once('error', reject);
      });
      if (child.pid === undefined) throw new Error(`${name} has no process id`);
      return new ServerProcess(name, log, child, child.pid);
    } finally {
      closeSync(fd);
    }
  }

  /** @throws if the server has exited unexpectedly. */
  check(): void {
    if (this.#exit === undefined || this.#stopping) return;
    const tail = this.logTail(TAIL_LINES).join('\n');
    const how = this.#exit.signal ?? `code ${String(this.#exit.code)}`;
    throw new Error(`${this.#name} ended by itself (${how}); its output:\n${tail}`);
  }

  /** Undefined while it runs. */
  get exit(): Exit | undefined {
    return this.#exit;
  }

  /** Whether it runs, paused or not. */
  get isRunning(): boolean {
    return this.#exit === undefined;
  }

  /** The last lines of the output. */
  logTail(lines: number): string[] {
    return readFileSync(this.#log, 'utf8').trimEnd().split('\n').slice(-lines);
  }

  /** Sends a signal, and does not wait. */
  kill(signal: NodeJS.Signals): void {
    if (this.#exit === undefined) this.#child.kill(signal);
  }

  /** Suspends the process until `resume`, to simulate a hung machine. */
  pause(): void {
    this.kill('SIGSTOP');
  }

  resume(): void {
    this.kill('SIGCONT');
  }

  /** Sends `signal` and waits for the exit. Kills the process after `KILL_AFTER_MS`. */
  async stop(signal: 'SIGTERM' | 'SIGKILL' = 'SIGTERM'): Promise<void> {
    this.#stopping = true;
    if (this.#exit !== undefined) return;
    this.#child.kill(signal);
    // A paused process handles the signal only once it resumes. Windows cannot pause one.
    if (process.platform !== 'win32') this.resume();
    const timer = setTimeout(() => this.#child.kill('SIGKILL'), KILL_AFTER_MS);
    await this.exited;
    clearTimeout(timer);
  }
}
