import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { until } from '@lolraft/tool-process-kit';

const TIMEOUT = 120_000;

/** Runs a test program in a child process, which prints JSON lines and reads command lines. */
export class Program<Message extends { readonly type: string }> implements AsyncDisposable {
  readonly messages: Message[] = [];
  readonly #name: string;
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;
  #errors = '';
  /** Unlike after the exit, all output has arrived then. */
  #isClosed = false;

  constructor(name: string, settings: object, onMessage: (message: Message) => void = () => undefined) {
    this.#name = name;
    const file = fileURLToPath(new URL(`../${name}.js`, import.meta.url));
    const child = spawn(process.execPath, ['--enable-source-maps', file, JSON.stringify(settings)], { stdio: 'pipe' });
    this.#child = child;
    this.#ended = once(child, 'close').then(() => (this.#isClosed = true));
    // An exit is noticed by the methods that wait for the process.
    child.stdin.on('error', () => undefined);
    child.stderr.setEncoding('utf8').on('data', (text: string) => (this.#errors += text));
    createInterface({ input: child.stdout }).on('line', (line) => {
      const message = JSON.parse(line) as Message;
      this.messages.push(message);
      onMessage(message);
    });
  }

  send(line: string): void {
    this.#child.stdin?.write(`${line}\n`);
  }

  /**
   * Waits for the first event of this type.
   * @throws if the process fails first.
   */
  async waitFor<T extends Message['type']>(type: T): Promise<Extract<Message, { type: T }>> {
    const find = () => this.messages.find((message): message is Extract<Message, { type: T }> => message.type === type);
    await until(
      () => {
        const { exitCode, signalCode } = this.#child;
        if (find() === undefined && this.#errors !== '' && this.#isClosed)
          throw new Error(`${this.#name} ended (${exitCode ?? signalCode}): ${this.#errors}`);
        return find() !== undefined;
      },
      `${this.#name} reports ${type}: ${this.#errors}`,
      TIMEOUT,
    );
    return find()!;
  }

  /** Pauses the process until `resume`. */
  pause(): void {
    this.#child.kill('SIGSTOP');
  }

  resume(): void {
    this.#child.kill('SIGCONT');
  }

  /**
   * Waits until the process exits.
   * @throws if it fails.
   */
  async ended(): Promise<void> {
    await this.#ended;
    if (this.#child.exitCode !== 0) throw new Error(`${this.#name} failed: ${this.#errors}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#ended;
  }
}
