import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { endGroup, linkPrograms } from '../support/shell.js';

/** Milliseconds for one block of commands. */
const TIMEOUT = 120_000;

/** One bash for many blocks of commands, so that they share functions, variables and child processes. */
export class OpenShell {
  /** The commands and their output. */
  transcript = '';
  readonly #folder: string;
  readonly #bash: ChildProcessWithoutNullStreams;
  readonly #closed: Promise<unknown>;
  #blocks = 0;

  constructor(folder: string, env: Readonly<Record<string, string>>) {
    linkPrograms(folder);
    this.#folder = folder;
    this.#bash = spawn('bash', ['-eu', '-o', 'pipefail'], {
      cwd: folder,
      env: { ...process.env, FORCE_COLOR: '0', ...env, PATH: `${folder}:${process.env['PATH'] ?? ''}` },
      // A process group of its own, so that `close` ends all nodes.
      detached: true,
    });
    this.#closed = once(this.#bash, 'close');
    for (const stream of [this.#bash.stdout, this.#bash.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => (this.transcript += text));
  }

  /** Returns the output. @throws if a command fails. That ends the shell. */
  async run(commands: string): Promise<string> {
    const mark = `[block ${++this.#blocks} is done]`;
    this.transcript += `${commands.trimEnd().replaceAll(/^/gm, '$ ')}\n`;
    const from = this.transcript.length;
    // From a file, so that no command reads the next ones as its input.
    writeFileSync(path.join(this.#folder, 'block.sh'), commands);
    this.#bash.stdin.write(`. ./block.sh < /dev/null 2>&1; echo '${mark}'\n`);
    await until(() => this.transcript.includes(mark) || this.#bash.exitCode !== null, commands, TIMEOUT);
    if (this.#bash.exitCode !== null) throw new Error(`exit code ${this.#bash.exitCode} of:\n${commands}`);
    return this.transcript.slice(from, this.transcript.indexOf(mark));
  }

  async close(): Promise<void> {
    endGroup(this.#bash, 'SIGKILL');
    await this.#closed;
  }
}
