import net from 'node:net';
import {
  AbortedError,
  bytesCodec,
  ClosedError,
  Events,
  InvalidArgumentError,
  UnavailableError,
  type AppCodec,
} from '@lolraft/raft-core';
import { onAbort, warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { AppProcess, type AppCommand } from './app-process.js';
import { bridgedApp, type BridgedApp } from './bridged-app.js';
import type { AppConnection } from './connection.js';
import { randomToken, openEndpoint, type Endpoint, type ListenOption } from './endpoint.js';
import { HandshakeAcceptor } from './handshake-acceptor.js';
import { AppLostError } from './errors.js';
import { bridgeLimits, bridgeTimings, type BridgeLimits, type BridgeTimings } from './options.js';

export interface AppBridgeOptions {
  /**
   * Where the app connects. Only the node's user can open a Unix domain socket, but every user of the machine can reach
   * TCP. Default: a socket in a temporary folder; on Windows, TCP on loopback.
   */
  readonly listen?: ListenOption;
  /**
   * The app's program. Each `attach` starts a new process, which writes to the node's output. Without a command, the
   * app must be started externally.
   */
  readonly command?: AppCommand;
  /**
   * The secret that an app must present. With a `command`, it is random by default and passed to the program. Without
   * one, TCP requires it.
   */
  readonly token?: string;
  /** Sent to the app in the handshake, for example to name its group. */
  readonly name?: string;
  /** Overrides of the `BridgeLimits` on frames and queries. */
  readonly limits?: Partial<BridgeLimits>;
  /** Overrides of the `BridgeTimings`, in milliseconds. */
  readonly timings?: Partial<BridgeTimings>;
}

/** The events of an `AppBridge`. */
export interface BridgeEvents {
  /** An app has completed the handshake. `pid` is set if the bridge started the program. */
  connected: { readonly pid: number | undefined };
  /** An app that was connected is gone. */
  lost: { readonly error: AppLostError };
  /** A connection was rejected. */
  refused: { readonly reason: string };
}

const BYTES: AppCodec<Uint8Array, Uint8Array> = {
  command: bytesCodec,
  response: bytesCodec,
  query: bytesCodec,
  answer: bytesCodec,
};

const APP_BRIDGE_OPTIONS = {
  listen: { type: true, path: true, port: true },
  command: { file: true, args: true, cwd: true, env: true },
  token: true,
  name: true,
  limits: { maxFrameBytes: true, windowBytes: true, maxQueuedBytes: true, maxQueries: true },
  timings: { connectTimeout: true, helloTimeout: true, responseTimeout: true, closeTimeout: true },
};

/**
 * The endpoint to which the app process of one group connects. It outlives the app: each `attach` returns a new one.
 */
export class AppBridge {
  readonly events = new Events<BridgeEvents>();
  readonly token: string;
  readonly #options: AppBridgeOptions;
  readonly #timings: BridgeTimings;
  readonly #server: net.Server;
  readonly #acceptor: HandshakeAcceptor;
  #endpoint: Endpoint | undefined;
  #process: AppProcess | undefined;
  #connection: AppConnection | undefined;
  /** Whether `attach` has returned an app for the current connection. */
  #isAttached = false;
  /** Callbacks that wake a pending `attach`. */
  #waiters: (() => void)[] = [];
  #attaching = false;
  #closing: Promise<void> | undefined;

  private constructor(options: AppBridgeOptions, listen: ListenOption) {
    this.#options = options;
    const limits = bridgeLimits(options.limits);
    this.#timings = bridgeTimings(options.timings);
    if (options.token === undefined && options.command === undefined && listen.type === 'tcp')
      throw new InvalidArgumentError('any local user can connect to a loopback TCP port: give a token, or a command');
    this.token = options.token ?? (options.command === undefined ? '' : randomToken());
    if (Buffer.byteLength(this.token) > 256) throw new InvalidArgumentError('a token has 256 bytes at most');
    if (Buffer.byteLength(options.name ?? '') > 256) throw new InvalidArgumentError('a name has 256 bytes at most');
    this.#acceptor = new HandshakeAcceptor({
      name: options.name ?? '',
      token: this.token,
      limits,
      timings: this.#timings,
      isBusy: () => this.#connection !== undefined,
      admitted: (connection) => {
        this.#onAdmitted(connection);
      },
      refused: (reason) => {
        this.events.emit('refused', { reason });
      },
    });
    this.#server = net.createServer((socket) => {
      if (this.#closing !== undefined) socket.destroy();
      else this.#acceptor.accept(socket);
    });
  }

  /** Starts listening. `attach` starts the app. @throws {RaftError} with a message that says what to do. */
  static async open(options: AppBridgeOptions = {}): Promise<AppBridge> {
    warnOfUnknownOptions('AppBridge.open', options, APP_BRIDGE_OPTIONS);
    const listen = options.listen ?? { type: process.platform === 'win32' ? 'tcp' : 'unix' };
    const bridge = new AppBridge(options, listen);
    bridge.#endpoint = await openEndpoint(bridge.#server, listen);
    return bridge;
  }

  /** Where apps connect: `unix:/path` or `tcp:127.0.0.1:port`. */
  get address(): string {
    return this.#endpoint?.address ?? '';
  }

  #onAdmitted(connection: AppConnection): void {
    this.#connection = connection;
    this.#isAttached = false;
    void connection.ended.then((error) => {
      if (this.#connection === connection) this.#connection = undefined;
      this.events.emit('lost', { error });
    });
    this.events.emit('connected', { pid: this.#process?.pid });
    this.#notifyWaiters();
  }

  #notifyWaiters(): void {
    for (const changed of this.#waiters.splice(0)) changed();
  }

  /**
   * Detaches the previous app, starts a new one if there is a `command`, and resolves once an app has completed the
   * handshake. Calls must not overlap.
   * @throws {AppLostError} if the program exits first.
   * @throws {UnavailableError} if no app connects within `connectTimeout`.
   * @throws {AbortedError} if the signal fires first.
   */
  attach(): Promise<BridgedApp>;
  attach<C, R, Q, A>(codec: AppCodec<C, R, Q, A>, signal?: AbortSignal): Promise<BridgedApp<C, R, Q, A>>;
  async attach(codec: AppCodec<Uint8Array, Uint8Array> = BYTES, signal?: AbortSignal): Promise<BridgedApp> {
    if (this.#attaching) throw new InvalidArgumentError('an app is being attached already');
    this.#attaching = true;
    try {
      return bridgedApp(await this.#connectFreshApp(signal), codec);
    } finally {
      this.#attaching = false;
    }
  }

  async #connectFreshApp(signal: AbortSignal | undefined): Promise<AppConnection> {
    await this.detach();
    this.#throwIfClosed();
    const { command } = this.#options;
    if (command !== undefined) {
      this.#connection?.lose('closed', 'the node starts its app itself');
      this.#connection = undefined;
      this.#process = new AppProcess(command, this.address, this.token);
    }
    const process = this.#process;
    const stopListening = onAbort(signal, () => this.#notifyWaiters());
    let timer: NodeJS.Timeout | undefined;
    try {
      let failed: Error | undefined;
      const stop = (error: Error): void => {
        failed ??= error;
        this.#notifyWaiters();
      };
      void process?.ended.then((exitReason) => {
        stop(new AppLostError('ended', `the app ${exitReason} before it connected`));
      });
      const { connectTimeout } = this.#timings;
      timer = setTimeout(() => {
        stop(new UnavailableError(`no app has connected within ${connectTimeout} ms`, 'not_applied'));
      }, connectTimeout);
      for (;;) {
        this.#throwIfClosed();
        if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
        const connection = this.#connection;
        if (connection !== undefined && connection.lost === undefined) {
          this.#isAttached = true;
          if (process !== undefined) this.#watch(process, connection);
          return connection;
        }
        if (failed !== undefined) throw failed;
        await new Promise<void>((resolve) => {
          this.#waiters.push(resolve);
        });
      }
    } catch (error) {
      await this.#endProcess();
      throw error;
    } finally {
      clearTimeout(timer);
      stopListening();
    }
  }

  /** Disconnects the attached app, if any, and stops its program. */
  async detach(): Promise<void> {
    if (this.#isAttached) this.#connection?.lose('closed', 'the node has detached the app');
    await this.#endProcess();
  }

  /** Kills the process, which may hang, if its connection is lost. Ends the connection if the process exits. */
  #watch(process: AppProcess, connection: AppConnection): void {
    void connection.ended.then(({ reason }) => {
      if (reason !== 'closed') process.kill();
    });
    void process.ended.then((exitReason) => {
      connection.lose('ended', `the app ${exitReason}`);
    });
  }

  async #endProcess(): Promise<void> {
    const process = this.#process;
    this.#process = undefined;
    await process?.end(this.#timings.closeTimeout);
  }

  #throwIfClosed(): void {
    if (this.#closing !== undefined) throw new ClosedError('the bridge');
  }

  /** Disconnects the app, stops its program, and stops listening. Close the node first. Idempotent. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#connection?.lose('closed', 'the bridge is closed');
    this.#acceptor.close();
    const closed = this.#endpoint?.close();
    await this.#endProcess();
    await closed;
    this.#notifyWaiters();
  }

  /** Same as `close`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
