/**
 * Finds and ends the processes of a command, on Linux and macOS.
 *
 * 1. A process belongs to the command if it has the command's marker in its environment, is in the command's own
 *    process group, has a parent that belongs to it, or belonged to it at an earlier scan. The marker finds orphans,
 *    also in other sessions. The group of `lock` is never signalled, because its caller may be in it.
 * 2. Process ids are reused. So an id counts only together with its start time, and the group only until it is empty.
 * 3. A zombie has ended. No process reaps orphans if `lock` is process 1.
 * 4. All processes get SIGTERM once, parents first. Those that start later may be cleaning up, and get none. At the
 *    deadline, all get SIGKILL, until none is left.
 *
 * The watcher runs the source text of `ProcessTree`, so that class uses no import, and no other value of this file.
 */

/** What is known about the processes of a command. It is JSON, so that the watcher can continue from it. */
export interface TreeState {
  /** The name of a variable that only the environment of this command has. */
  readonly marker: string;
  /** Milliseconds between SIGTERM and SIGKILL. */
  readonly grace: number;
  /** The start time of each process at the last scan, by its id. */
  known: Record<number, number>;
  /** The id of the command, until it is reaped or its start time is known. */
  root?: number | undefined;
  group?: number | undefined;
  /** The start time of `lock`, on Linux. An older process cannot descend from it. */
  since?: number;
  /** When SIGKILL is due, by `ProcessTree.now`. It is set once SIGTERM has been sent. */
  deadline?: number;
}

interface Entry {
  readonly pid: number;
  readonly parent: number;
  readonly group: number;
  readonly start: number;
  readonly isMarked: boolean;
}

export class ProcessTree {
  readonly #state: TreeState;
  readonly #warn: (message: string) => void;
  readonly #warnings = new Set<string>();

  constructor(state: TreeState, warn: (message: string) => void) {
    this.#state = state;
    this.#warn = warn;
    if (process.platform === 'linux') state.since ??= Number(this.#readStat('self')[19] ?? 0);
  }

  /** Milliseconds on a monotonic clock that all processes share. */
  static now(): number {
    return Number(process.hrtime.bigint()) / 1e6;
  }

  /** Sends `signals` to all processes. Returns whether there were any. */
  signal(...signals: readonly NodeJS.Signals[]): boolean {
    const targets = this.find();
    for (const signal of signals) for (const target of targets) this.send(target, signal);
    return targets.length > 0;
  }

  /** Sends a signal to one process, or to a group if `target` is negative. Returns whether the target exists. */
  send(target: number, signal: NodeJS.Signals | 0): boolean {
    try {
      process.kill(target, signal);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'ESRCH') return false;
      this.#warnOnce(
        `process ${Math.abs(target)} of the command cannot be signalled (${String(code)}): end it yourself`,
      );
    }
    return true;
  }

  /** Begins the grace at the time `from`, unless it has begun. Resolves when no process is left. */
  async end(from: number): Promise<void> {
    // A stopped process handles SIGTERM only after SIGCONT.
    if (this.#state.deadline === undefined) this.signal('SIGTERM', 'SIGCONT');
    this.#state.deadline ??= from + this.#state.grace;
    // One scan can miss a process that forks and exits meanwhile, so two in a row must find nothing.
    for (let emptyLooks = 0; emptyLooks < 2; ) {
      const left = this.#state.deadline - ProcessTree.now();
      const isRunning = left > 0 ? this.find().length > 0 : this.signal('SIGKILL');
      emptyLooks = isRunning ? 0 : emptyLooks + 1;
      // The pauses grow after the deadline, because a process of another user may run on for long.
      const pause = left > 0 ? Math.min(this.#state.deadline - ProcessTree.now(), 50) : Math.min(-left, 1000);
      await new Promise((resolve) => setTimeout(resolve, isRunning ? Math.max(pause, 1) : 1));
    }
  }

  /** Looks for the processes, and remembers them. Returns what to signal: the negated group, and the ids outside it. */
  find(): number[] {
    const state = this.#state;
    let all: Entry[];
    try {
      all = process.platform === 'linux' ? this.#readProc() : this.#readPs();
    } catch (error) {
      this.#warnOnce(`processes cannot be listed (${String(error)}): some that the command has started may still run`);
      const target = state.group === undefined ? state.root : -state.group;
      return target !== undefined && this.send(target, 0) ? [target] : [];
    }
    const found = new Set(
      all.filter(
        ({ pid, group, start, isMarked }) =>
          isMarked || pid === state.root || group === state.group || state.known[pid] === start,
      ),
    );
    const children = Map.groupBy(all, ({ parent }) => parent);
    for (const { pid } of found) for (const child of children.get(pid) ?? []) found.add(child);
    const members = [...found].sort((a, b) => a.start - b.start);
    state.known = Object.fromEntries(members.map(({ pid, start }) => [pid, start]));
    state.root = undefined;
    if (!members.some(({ group }) => group === state.group)) state.group = undefined;
    return [...new Set(members.map(({ pid, group }) => (group === state.group ? -group : pid)))];
  }

  #readProc(): Entry[] {
    const { readdirSync, readlinkSync } = process.getBuiltinModule('node:fs');
    if (readlinkSync('/proc/self') !== String(process.pid)) throw new Error('/proc is that of another PID namespace');
    return readdirSync('/proc').flatMap((name) => {
      const fields = /^\d+$/.test(name) ? this.#readStat(name) : [];
      // A process whose first thread has ended looks like a zombie, but has more threads.
      if (fields.length === 0 || (fields[0] === 'Z' && Number(fields[17]) <= 1)) return [];
      const [pid, start] = [Number(name), Number(fields[19])];
      // Reading the environment of a process that hangs can block, so unrelated ones are left out early.
      if (start < (this.#state.since ?? 0)) return [];
      const isMarked = this.#readProcFile(`/proc/${name}/environ`).includes(`${this.#state.marker}=`);
      return { pid, parent: Number(fields[1]), group: Number(fields[2]), start, isMarked };
    });
  }

  /** The fields of proc_pid_stat(5) from the third on. The second is a name that can hold any character. */
  #readStat(pid: string): string[] {
    const stat = this.#readProcFile(`/proc/${pid}/stat`);
    return stat === '' ? [] : stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  }

  /** Reads a file in /proc. Returns no text if its process has ended, or belongs to another user. */
  #readProcFile(file: string): string {
    try {
      return process.getBuiltinModule('node:fs').readFileSync(file, 'latin1');
    } catch (error) {
      if (['ENOENT', 'ESRCH', 'EACCES', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) return '';
      throw error;
    }
  }

  #readPs(): Entry[] {
    const { execFileSync } = process.getBuiltinModule('node:child_process');
    const columns = ['pid', 'ppid', 'pgid', 'stat', 'lstart', 'command'].flatMap((name) => ['-o', `${name}=`]);
    // These flags list all processes, each with its environment after its command.
    const flags = process.platform === 'darwin' ? '-axEww' : 'axeww';
    const text = execFileSync('/bin/ps', [flags, ...columns], {
      encoding: 'latin1',
      env: { LC_ALL: 'C', TZ: 'UTC' },
      maxBuffer: 2 ** 28,
      stdio: 'pipe',
    });
    return [...text.matchAll(/^ *(\d+) +(\d+) +(\d+) +[^Z\s]\S* +(\w+ +\w+ +\d+ [\d:]+ \d+)(.*)$/gm)].map((match) => ({
      pid: Number(match[1]),
      parent: Number(match[2]),
      group: Number(match[3]),
      start: Date.parse(`${String(match[4])} UTC`),
      isMarked: match[0].includes(`${this.#state.marker}=`),
    }));
  }

  #warnOnce(message: string): void {
    if (!this.#warnings.has(message)) this.#warn(message);
    this.#warnings.add(message);
  }
}
