import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePort, quickModules } from '@lolraft/tool-process-kit';

const COMPILED = fileURLToPath(new URL('../../', import.meta.url));
/** Matches the ports that the examples listen on. */
const PORTS = /\b[78]00[1-3]\b/g;

/** A compiled example in processes of its own, as a user starts it, but at ports that are free. */
export class Example implements AsyncDisposable {
  readonly #file: string;
  readonly #folder: string;
  readonly #ports: ReadonlyMap<string, number>;
  readonly #running: ChildProcess[] = [];
  #onOutput = (): void => undefined;
  /** Standard output and error. */
  output = '';

  private constructor(file: string, folder: string, ports: ReadonlyMap<string, number>) {
    this.#file = file;
    this.#folder = folder;
    this.#ports = ports;
  }

  /** @param folder where it keeps its data. */
  static async prepare(name: string, folder: string): Promise<Example> {
    const program = readFileSync(path.join(COMPILED, `${name}.js`), 'utf8');
    const names = [...new Set(program.match(PORTS))];
    const free = await Promise.all(names.map(() => freePort()));
    const ports = new Map(names.map((each, i) => [each, free[i] ?? 0]));
    // Packages are found from the copy's folder. Servers start often, so they load the bundled ones.
    const needsOwnFolder = /import\.meta\.resolve|from '\.\//.test(program);
    const beside = !needsOwnFolder && names.length > 0 ? path.dirname(await quickModules()) : COMPILED;
    const file = path.join(beside, `${name}.${process.pid}.mjs`);
    writeFileSync(
      file,
      program.replace(PORTS, (port) => String(ports.get(port))),
    );
    return new Example(file, folder, ports);
  }

  /** The free port that replaces the one in the example's source. */
  port(written: number): number {
    return this.#ports.get(String(written)) ?? written;
  }

  start(...args: readonly string[]): ChildProcess {
    const child = spawn(process.execPath, [this.#file, ...args], {
      cwd: this.#folder,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.#running.push(child);
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk) => {
        this.output += String(chunk);
        this.#onOutput();
      });
    child.once('exit', () => this.#onOutput());
    return child;
  }

  /** Runs the example to completion, and returns its exit code. */
  async run(...args: readonly string[]): Promise<unknown> {
    const [code] = (await once(this.start(...args), 'close')) as unknown[];
    return code;
  }

  /**
   * Runs the example to completion, and returns its standard output. Standard error is left out, because a node on a
   * busy machine prints warnings there, such as "slow disk". @throws an error with all output, if the example fails.
   */
  async stdoutOf(...args: readonly string[]): Promise<string> {
    const child = this.start(...args);
    let stdout = '';
    child.stdout?.on('data', (chunk) => (stdout += String(chunk)));
    const [code] = (await once(child, 'close')) as unknown[];
    if (code !== 0) throw new Error(`it exited with ${String(code)}:\n${this.output}`);
    return stdout;
  }

  /** Resolves when the output matches. @throws an error with all output, if a process fails before. */
  async prints(goal: RegExp): Promise<void> {
    while (!goal.test(this.output)) {
      if (this.#running.some(({ exitCode }) => exitCode !== null && exitCode !== 0))
        throw new Error(`it failed before it printed ${String(goal)}:\n${this.output}`);
      await new Promise<void>((resolve) => (this.#onOutput = resolve));
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(
      this.#running.map(async (child) => {
        if (child.exitCode !== null || child.signalCode !== null) return;
        const exit = once(child, 'exit');
        child.kill('SIGKILL');
        await exit;
      }),
    );
    rmSync(this.#file, { force: true });
  }
}
