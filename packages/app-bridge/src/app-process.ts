import { spawn, type ChildProcess } from 'node:child_process';

/** A program to be started. */
export interface AppCommand {
  readonly file: string;
  readonly args?: readonly string[];
  readonly cwd?: string;
  /** Added to the environment of this process. `LOL_APP_ADDRESS` and `LOL_APP_TOKEN` are always set. */
  readonly env?: Readonly<Record<string, string>>;
}

/** One run of the program. It inherits stdout and stderr, and has no stdin. */
export class AppProcess {
  readonly pid: number | undefined;
  /** Resolves with a description of how the process exited, or why it could not be started. */
  readonly ended: Promise<string>;
  readonly #child: ChildProcess;

  constructor({ file, args = [], cwd, env = {} }: AppCommand, address: string, token: string) {
    this.#child = spawn(file, args, {
      cwd,
      env: { ...process.env, ...env, LOL_APP_ADDRESS: address, LOL_APP_TOKEN: token },
      stdio: ['ignore', 'inherit', 'inherit'],
    });
    this.pid = this.#child.pid;
    this.ended = new Promise((resolve) => {
      this.#child.once('error', (error) => {
        // The event also fires if a signal could not be sent, but then there is a pid.
        if (this.#child.pid === undefined) resolve(`could not be started: ${error.message}`);
      });
      this.#child.once('exit', (code, signal) => {
        resolve(signal === null ? `ended with code ${code ?? 0}` : `was ended by ${signal}`);
      });
    });
  }

  /** Sends SIGTERM, then SIGKILL after `gracePeriod` milliseconds, and waits for the exit. */
  async end(gracePeriod: number): Promise<void> {
    const timer = setTimeout(() => {
      this.kill();
    }, gracePeriod);
    if (this.#child.pid !== undefined) this.#child.kill('SIGTERM');
    await this.ended;
    clearTimeout(timer);
  }

  kill(): void {
    if (this.#child.pid !== undefined) this.#child.kill('SIGKILL');
  }
}
