import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { fileURLToPath } from 'node:url';

/** Matches the ports that the examples listen on. */
const PORTS = /\b[78]00[1-3]\b/g;

async function freePorts(count: number): Promise<number[]> {
  const servers: Server[] = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

/** A compiled example in processes of its own, as a user starts it, but at ports that are free. */
export class Example implements AsyncDisposable {
  readonly #file: string;
  readonly #folder: string;
  readonly #ports: ReadonlyMap<string, number>;
  readonly #running: ChildProcess[] = [];
  #onOutput = (): void => undefined;
  output = '';

  private constructor(file: string, folder: string, ports: ReadonlyMap<string, number>) {
    this.#file = file;
    this.#folder = folder;
    this.#ports = ports;
  }

  /** @param folder where it keeps its data. */
  static async prepare(name: string, folder: string): Promise<Example> {
    const program = readFileSync(fileURLToPath(new URL(`../../${name}.js`, import.meta.url)), 'utf8');
    const names = [...new Set(program.match(PORTS))];
    const free = await freePorts(names.length);
    const ports = new Map(names.map((each, i) => [each, free[i] ?? 0]));
    // Beside the compiled one, so that packages are found from there.
    const file = fileURLToPath(new URL(`../../${name}.${process.pid}.js`, import.meta.url));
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
