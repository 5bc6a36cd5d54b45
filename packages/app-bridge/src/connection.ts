import type { Socket } from 'node:net';
import { OverloadedError, ProtocolError } from '@lolraft/raft-core';
import { AwakeClock } from '@lolraft/raft-core/internal';
import { AppLostError, type LossReason } from './errors.js';
import { frameHead, FrameType, type Frame } from './frame.js';
import { FrameReader } from './frame-reader.js';
import { RefusalCode } from './messages.js';
import { refuse } from './refuse.js';
import type { BridgeLimits, BridgeTimings } from './options.js';

/** One request to the app, until it is settled. */
export interface Exchange {
  /** @throws {ProtocolError} if the frame is not allowed at this point. */
  received(frame: Frame): void;
  /** Called when the app is lost. */
  lost(error: AppLostError): void;
  /**
   * `isWaiting` is polled, and says whether the exchange is waiting for the app. If that lasts longer than
   * `responseTimeout`, `expired` is called. Undefined for requests whose timeout pings enforce.
   */
  readonly watch?: { isWaiting(): boolean; expired(): void };
  /** Whether the app has the complete request, and must respond to it before any later request. */
  isDue?(): boolean;
}

interface OpenExchange {
  readonly exchange: Exchange;
  since: number | undefined;
}

/** The number of liveness checks in each `responseTimeout`. */
const TICKS = 8;

/** The connection to an app process after the handshake. Exchanges frames and checks liveness. */
export class AppConnection {
  readonly capabilities: number;
  readonly limits: BridgeLimits;
  /** Resolves, with the reason, once the app is lost. */
  readonly ended: Promise<AppLostError>;
  /** Whether a snapshot is being installed. The app has no state during that time. */
  isInstalling = false;
  readonly #socket: Socket;
  readonly #timings: BridgeTimings;
  readonly #clock: AwakeClock;
  readonly #open = new Map<number, OpenExchange>();
  readonly #end: (error: AppLostError) => void;
  #nextId = 1;
  #lost: AppLostError | undefined;
  #ping: { readonly since: number; readonly due: readonly Exchange[] } | undefined;
  #queries = 0;
  #wantsSnapshot = false;

  constructor(socket: Socket, capabilities: number, limits: BridgeLimits, timings: BridgeTimings) {
    const reader = new FrameReader(limits.maxFrameBytes);
    this.#socket = socket;
    this.capabilities = capabilities;
    this.limits = limits;
    this.#timings = timings;
    let end: (error: AppLostError) => void = () => undefined;
    this.ended = new Promise((resolve) => {
      end = resolve;
    });
    this.#end = end;
    this.#clock = new AwakeClock(Math.max(1, timings.responseTimeout / TICKS), () => {
      this.#tick();
    });
    socket.on('data', (chunk: Buffer) => {
      this.#read(reader, chunk);
    });
    socket.on('close', () => {
      this.lose('ended', 'the app has closed its connection');
    });
    socket.on('error', (error) => {
      this.lose('ended', `the connection to the app broke: ${error.message}`);
    });
  }

  /** Why the app was lost; undefined while it is connected. */
  get lost(): AppLostError | undefined {
    return this.#lost;
  }

  /** Whether the app has requested a snapshot since the last call. */
  takeSnapshotRequest(): boolean {
    const requested = this.#wantsSnapshot;
    this.#wantsSnapshot = false;
    return requested;
  }

  /** @throws {AppLostError} */
  throwIfLost(): void {
    if (this.#lost !== undefined) throw this.#lost;
  }

  // ---- to the app ----

  /** Registers an exchange and returns its id. Sends nothing. @throws {AppLostError} */
  begin(exchange: Exchange): number {
    this.throwIfLost();
    const id = this.#nextId++;
    if (id >= 2 ** 32) {
      this.lose('closed', 'the connection has used up its ids');
      this.throwIfLost();
    }
    this.#open.set(id, { exchange, since: undefined });
    return id;
  }

  /** Removes an exchange. Later frames for it are ignored. */
  settle(id: number): void {
    this.#open.delete(id);
  }

  send(type: FrameType, id: number, body: Uint8Array): void {
    if (this.#lost !== undefined) return;
    const socket = this.#socket;
    socket.cork();
    socket.write(frameHead(type, id, body.length));
    if (body.length > 0) socket.write(body);
    process.nextTick(() => {
      socket.uncork();
    });
  }

  /** Settles an exchange that the app is still busy with. */
  cancel(id: number): void {
    if (!this.#open.delete(id)) return;
    this.send(FrameType.cancel, id, new Uint8Array(0));
  }

  /** @throws {OverloadedError} if too many queries or bytes are pending. */
  admitQuery(bytes: number): void {
    if (this.#queries >= this.limits.maxQueries)
      throw new OverloadedError(`the app has ${this.#queries} pending queries`);
    if (this.#socket.writableLength + bytes > this.limits.maxQueuedBytes && this.#socket.writableLength > 0)
      throw new OverloadedError('the app does not read its queries');
    this.#queries++;
  }

  queryDone(): void {
    this.#queries--;
  }

  /** Resolves when the socket has taken most of what was sent. @throws {AppLostError} */
  async drained(): Promise<void> {
    while (this.#lost === undefined && this.#socket.writableNeedDrain)
      await new Promise<void>((resolve) => {
        const done = (): void => {
          this.#socket.off('drain', done);
          this.#socket.off('close', done);
          resolve();
        };
        this.#socket.on('drain', done);
        this.#socket.on('close', done);
      });
    this.throwIfLost();
  }

  // ---- from the app ----

  #read(reader: FrameReader, chunk: Uint8Array): void {
    if (this.#lost !== undefined) return;
    try {
      for (const frame of reader.read(chunk)) {
        this.#received(frame);
        if (this.lost !== undefined) return;
      }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.lose('protocol', error.message);
    }
  }

  #received(frame: Frame): void {
    const { type, id, body } = frame;
    if (type === FrameType.wantSnapshot) {
      if (body.length > 0) throw new ProtocolError('a snapshot request must have no body');
      this.#wantsSnapshot = true;
      return;
    }
    if (id === 0 || id >= this.#nextId)
      throw new ProtocolError(`a frame of type ${type} for request ${id}, which does not exist`);
    this.#open.get(id)?.exchange.received(frame);
  }

  // ---- liveness ----

  #tick(): void {
    const { now } = this.#clock;
    const limit = this.#timings.responseTimeout;
    if (this.#ping !== undefined) {
      if (now - this.#ping.since > limit)
        this.lose('silent', `the app has not responded for ${this.#timings.responseTimeout} ms`);
    } else this.#sendPing(now);
    for (const open of [...this.#open.values()]) {
      const { watch } = open.exchange;
      if (watch === undefined) continue;
      if (!watch.isWaiting()) open.since = undefined;
      else if (open.since === undefined) open.since = now;
      else if (now - open.since > limit) watch.expired();
    }
  }

  #sendPing(since: number): void {
    const due = [...this.#open.values()]
      .map(({ exchange }) => exchange)
      .filter((exchange) => exchange.isDue?.() === true);
    this.#ping = { since, due };
    const id = this.begin({
      received: ({ type }) => {
        if (type !== FrameType.done) throw new ProtocolError(`a frame of type ${type} is not a response to a ping`);
        this.#ping = undefined;
        this.settle(id);
        if (due.some((exchange) => exchange.isDue?.() === true))
          throw new ProtocolError('a ping was answered before an earlier request');
      },
      lost: () => undefined,
    });
    this.send(FrameType.ping, id, new Uint8Array(0));
  }

  /** Ends the connection, and fails all open exchanges. Only the first call has an effect. */
  lose(reason: LossReason, message: string): void {
    if (this.#lost !== undefined) return;
    const error = new AppLostError(reason, message);
    this.#lost = error;
    this.#clock.stop();
    if (reason === 'protocol') refuse(this.#socket, RefusalCode.protocol, message);
    else this.#socket.destroy();
    const open = [...this.#open.values()];
    this.#open.clear();
    for (const { exchange } of open) exchange.lost(error);
    this.#end(error);
  }
}
