import { type ChildProcess, spawn } from 'node:child_process';
import process from 'node:process';
import { ProcessTree, type TreeState } from './process-tree.js';

/** The watcher's shell script. Once its input is closed, it runs `PROGRAM` with the last line, unless that is empty. */
const SCRIPT = `trap '' HUP INT QUIT TERM
while read -r line; do state=$line; done
[ -z "$state" ] || printf '%s(%s)' "$LOL_WATCHER_PROGRAM" "$state" | "$LOL_WATCHER_NODE" -`;

/** The watcher's program as source text, not a file: `lock` may be a bundle, or be replaced while the command runs. */
const PROGRAM = `const Tree = ${ProcessTree.toString()};
((state) => new Tree(state, console.error).end(Tree.now() - process.uptime() * 1000))`;

/**
 * A process that ends the command's processes if `lock` dies, which closes the pipe between them. It is a waiting
 * shell, which starts Node only then. It has its own session, so signals to the group or terminal of `lock` miss it,
 * and it has none of the caller's streams.
 */
export class Watcher {
  readonly #process: ChildProcess;
  readonly #closed: Promise<unknown>;

  constructor(warn: (message: string) => void) {
    // NODE_OPTIONS is meant for other programs, and may name files by relative paths.
    const env = { ...process.env, NODE_OPTIONS: '', LOL_WATCHER_NODE: process.execPath, LOL_WATCHER_PROGRAM: PROGRAM };
    this.#process = spawn('/bin/sh', ['-c', SCRIPT], {
      stdio: ['pipe', 'ignore', 'ignore'],
      detached: true,
      cwd: '/',
      env,
    });
    let failure: Error | undefined;
    for (const source of [this.#process, this.#process.stdin])
      source?.on('error', (error: Error) => (failure ??= error));
    this.#closed = new Promise<void>((resolve) => {
      this.#process.once('close', (code, signal) => {
        const cause = failure?.message ?? signal ?? `exit code ${String(code)}`;
        if (code !== 0) warn(`the watcher has failed (${cause}): if lock dies, the command keeps running`);
        resolve();
      });
    });
  }

  update(state: TreeState): void {
    this.#process.stdin?.write(`${JSON.stringify(state)}\n`);
  }

  /** Ends the watcher, and no other process. */
  async dismiss(): Promise<void> {
    this.#process.stdin?.end('\n');
    await this.#closed;
  }
}
