import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { freePort, quickModules } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { endGroup, linkPrograms } from '../shell.js';
import { openingOf, statedOutput } from './opening.js';

const MODULES = await quickModules();
const PORTS = /\b(?:[78]00\d|2379|238[01]|9464)\b/g;
/** Marks the end of a script's output. The pipe stays open while its background processes run. */
const END = 'the script has exited with';
/** Keeps a command that names no endpoint away from a real cluster on the default port. */
const ENDPOINTS = 'export {KVS,LOCK,RAFTCTL}_ENDPOINTS=ws://127.0.0.1:7001';
/** A busy machine may take longer to start a cluster than a command waits by default. */
const TIMEOUTS = { KVS_TIMEOUT: '2m', LOCK_TIMEOUT: '2m', RAFTCTL_TIMEOUT: '2m', ETCDCTL_COMMAND_TIMEOUT: '2m' };

/** A folder with lol installed, in which a test follows pages as a reader does. Only the ports differ. */
export class ReaderProject {
  readonly #folder = mkdtempSync(path.join(tmpdir(), 'lol-reader-'));
  readonly #ports = new Map<string, number>();
  readonly #shells: { readonly shell: ChildProcess; readonly closed: Promise<unknown> }[] = [];

  constructor() {
    symlinkSync(MODULES, path.join(this.#folder, 'node_modules'));
    linkPrograms(this.#folder);
  }

  /** Saves the programs of a page's opening, or of `blocks`, runs the scripts, and returns their output. */
  async follow(page: string, blocks = openingOf(page)): Promise<string> {
    expect(blocks.at(-1)?.language, `the last block of the opening of ${page}`).to.equal('sh');
    let output = '';
    for (const { language, text, line } of blocks) {
      const name = /^\/\/ (\S+)\n/.exec(text)?.[1];
      if (language === 'sh') output += await this.run(text);
      else if (name === undefined) expect.fail(`${page}:${line} must begin with its file name`);
      else writeFileSync(path.join(this.#folder, name), await this.#withFreePorts(text));
    }
    return output;
  }

  /**
   * Runs a script in a shell of its own, and returns its standard output and error. Rejects if a command fails, or if
   * the stated output is missing. If a comment says "keeps running", resolves as soon as that output is complete.
   */
  async run(script: string): Promise<string> {
    const commands = await this.#withFreePorts(`exec 2>&1; trap 'echo "${END} $?"' EXIT; ${ENDPOINTS}\n${script}`);
    const shell = spawn('bash', ['-eu', '-o', 'pipefail', '-c', commands], {
      cwd: this.#folder,
      env: { ...process.env, ...TIMEOUTS, FORCE_COLOR: '0', PATH: `${this.#folder}:${process.env['PATH'] ?? ''}` },
      stdio: ['ignore', 'pipe', 'inherit'],
      detached: true,
    });
    this.#shells.push({ shell, closed: once(shell, 'close') });
    const stated = statedOutput(script);
    const keepsRunning = /#.*keeps running/.test(script);
    let output = '';
    await new Promise<void>((resolve) => {
      shell.stdout.setEncoding('utf8').on('data', (chunk: string) => {
        output += chunk;
        if (output.includes(END) || (keepsRunning && stated.every((text) => output.includes(text)))) resolve();
      });
    });
    if (keepsRunning) expect(output, output).not.to.include(END);
    else expect(output, output).to.include(`${END} 0`);
    for (const text of stated) expect(output, output).to.include(text);
    return output;
  }

  /** Kills the processes that scripts have left running. */
  async stop(): Promise<void> {
    for (const { shell, closed } of this.#shells.splice(0)) {
      endGroup(shell, 'SIGKILL');
      await closed;
    }
  }

  async remove(): Promise<void> {
    await this.stop();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #withFreePorts(text: string): Promise<string> {
    for (const [port] of text.matchAll(PORTS)) if (!this.#ports.has(port)) this.#ports.set(port, await freePort());
    return text.replaceAll(PORTS, (port) => String(this.#ports.get(port)));
  }
}
