import { spawn, type ChildProcess } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';

const KILL_AFTER_MS = 10_000;
const TAIL_LINES = 15;

/** A server process. Its output goes to a file, whose tail is shown if it fails. */
export class ServerProcess {
  readonly pid: number;
  readonly #name: string;
  readonly #log: string;
  readonly #child: ChildProcess;
  readonly #exited: Promise<void>;
  #ended: string | undefined;
  #stopping = false;

  private constructor(name: string, log: string, child: ChildProcess, pid: number) {
    this.#name = name;
    this.#log = log;
    this.#child = child;
    this.pid = pid;
    // Kill the server even if the run is interrupted.
    const kill = (): boolean => child.kill('SIGKILL');
    process.prependOnceListener('exit', kill);
    this.#exited = new Promise((resolve) => {
      child.once('exit', (code, signal) => {
        process.removeListener('exit', kill);
        this.#ended = signal ?? `code ${String(code)}`;
        resolve();
      });
    });
  }

  static async start(name: string, command: string, args: readonly string[], log: string): Promise<ServerProcess> {
    const fd = openSync(log, 'a');
    try {
      const child = spawn(command, args, { stdio: ['ignore', fd, fd] });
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
    if (this.#ended === undefined || this.#stopping) return;
    const tail = readFileSync(this.#log, 'utf8').trimEnd().split('\n').slice(-TAIL_LINES).join('\n');
    throw new Error(`${this.#name} ended by itself (${this.#ended}); its output:\n${tail}`);
  }

  /** Whether it runs, paused or not. */
  get isRunning(): boolean {
    return this.#ended === undefined;
  }

  /** Suspends the process until `resume`, to simulate a hung machine. */
  pause(): void {
    if (this.#ended === undefined) this.#child.kill('SIGSTOP');
  }

  resume(): void {
    if (this.#ended === undefined) this.#child.kill('SIGCONT');
  }

  /** Sends `signal` and waits for the exit. Kills the process after `KILL_AFTER_MS`. */
  async stop(signal: 'SIGTERM' | 'SIGKILL' = 'SIGTERM'): Promise<void> {
    this.#stopping = true;
    if (this.#ended !== undefined) return;
    this.#child.kill(signal);
    // A paused process handles the signal only once it resumes.
    this.#child.kill('SIGCONT');
    const timer = setTimeout(() => this.#child.kill('SIGKILL'), KILL_AFTER_MS);
    await this.#exited;
    clearTimeout(timer);
  }
}
