import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { renameSync } from '@lolraft/storage-kit/internal';

/** A function, because a bundled server loads this module, and may have no `import.meta`. */
const preloadPath = (): string => fileURLToPath(new URL('./end-with-parent.cjs', import.meta.url));
const MAX_LOG_BYTES = 16 * 1024 * 1024;

export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** Describes how a process exited. */
export function describeExit({ code, signal }: Exit): string {
  return signal === null ? `exit code ${String(code)}` : signal;
}

/** One server process. It has its own process group, so that Ctrl-C in a terminal reaches only the parent. */
export class NodeProcess {
  readonly pid: number;
  readonly exited: Promise<Exit>;
  readonly #child: ChildProcess;
  readonly #logFile: string;
  #exit: Exit | undefined;

  private constructor(child: ChildProcess, pid: number, logFile: string) {
    this.#child = child;
    this.pid = pid;
    this.#logFile = logFile;
    this.exited = new Promise((resolve) => {
      child.once('exit', (code, signal) => {
        this.#exit = { code, signal };
        resolve(this.#exit);
      });
    });
  }

  /**
   * Starts `program serve` with these arguments, and appends its output to `logFile`. A large log is rotated first,
   * keeping one old file.
   * @param preloads Modules that the process imports first.
   */
  static async start(
    program: string,
    args: readonly string[],
    logFile: string,
    preloads: readonly string[] = [],
  ): Promise<NodeProcess> {
    if ((statSync(logFile, { throwIfNoEntry: false })?.size ?? 0) > MAX_LOG_BYTES) renameSync(logFile, `${logFile}.1`);
    const log = openSync(logFile, 'a');
    try {
      // Node would take a drive letter for the scheme of a URL.
      const imports = preloads.flatMap((each) => ['--import', path.isAbsolute(each) ? pathToFileURL(each).href : each]);
      const child = spawn(process.execPath, ['--require', preloadPath(), ...imports, program, 'serve', ...args], {
        stdio: ['pipe', log, log],
        detached: true,
        windowsHide: true,
      });
      // The pipe only lets the child detect this process's exit, so a closed reader is not an error.
      child.stdin?.on('error', () => undefined);
      const pid = await new Promise<number>((resolve, reject) => {
        child.once('error', reject);
        child.once('spawn', () => {
          resolve(child.pid ?? 0);
        });
      });
      return new NodeProcess(child, pid, logFile);
    } finally {
      closeSync(log);
    }
  }

  /** Undefined while it runs. */
  get exit(): Exit | undefined {
    return this.#exit;
  }

  kill(signal: NodeJS.Signals): void {
    if (this.#exit === undefined) this.#child.kill(signal);
  }

  /** Sends SIGTERM, then SIGKILL after `grace` milliseconds. */
  async stop(grace: number): Promise<Exit> {
    // On Windows, every signal kills at once. The preloaded module turns the end of the input into SIGTERM.
    if (process.platform === 'win32') this.#child.stdin?.destroy();
    else {
      this.kill('SIGTERM');
      // A stopped process handles SIGTERM only after it resumes.
      this.kill('SIGCONT');
    }
    const timer = setTimeout(() => {
      this.kill('SIGKILL');
    }, grace);
    try {
      return await this.exited;
    } finally {
      clearTimeout(timer);
    }
  }

  /** The last lines of the log. */
  logTail(lines: number): string[] {
    try {
      return readFileSync(this.#logFile, 'utf8').trimEnd().split('\n').slice(-lines);
    } catch {
      return [];
    }
  }
}
