import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { KvsClient } from '@lolraft/kvs-client';
import { checkSettings, serve, type Server } from '@lolraft/cli/node';
import { freePort } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { pino } from 'pino';
import { KVS } from '../../src/node-app.js';
import { withEnvironment } from '../process/support/resources.js';
import { type Ended, withoutWaits } from '../support/call.js';
import { PROGRAM } from '../support/program.js';

/** An in-process node, and a way to run command lines against it. */
export class ServedCommands implements AsyncDisposable {
  readonly address: string;
  readonly client: KvsClient;
  readonly #server: Server;
  readonly #restore: () => void;

  private constructor(address: string, server: Server) {
    this.address = address;
    this.client = new KvsClient({ transport: new WsClientTransport(), endpoints: [address] });
    this.#server = server;
    this.#restore = withEnvironment({ KVS_ENDPOINTS: address });
  }

  static async start(more: Readonly<Record<string, unknown>> = {}): Promise<ServedCommands> {
    const address = `ws://127.0.0.1:${await freePort()}`;
    const settings = checkSettings(KVS, { id: 'n1', members: { n1: address }, storage: 'memory', ...more });
    const server = await serve(KVS, settings, pino({ level: 'silent' }), new AbortController().signal);
    return new ServedCommands(address, server);
  }

  /** Spawns a command line, for tests that need a real process: signals, pipes and the output of its children. */
  spawn(args: readonly string[]): ChildProcessWithoutNullStreams {
    return spawn(process.execPath, [PROGRAM, ...args]);
  }

  /** Runs a command line as a process, to its end. */
  async run(args: readonly string[], input: string | Uint8Array = ''): Promise<Ended> {
    const child = this.spawn(args);
    const out: Buffer[] = [];
    const err: Buffer[] = [];
    child.stdout.on('data', (chunk: Buffer) => out.push(chunk));
    child.stderr.on('data', (chunk: Buffer) => err.push(chunk));
    child.stdin.end(input);
    const [code] = (await once(child, 'close')) as [number | null];
    return { code, out: Buffer.concat(out), err: withoutWaits(Buffer.concat(err).toString()) };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#restore();
    await this.client.close();
    await this.#server.close();
  }
}
