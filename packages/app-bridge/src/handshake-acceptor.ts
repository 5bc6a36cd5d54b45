import { timingSafeEqual, createHash } from 'node:crypto';
import type { Socket } from 'node:net';
import { ProtocolError } from '@lolraft/raft-core';
import { AppConnection } from './connection.js';
import { FrameType, VERSION_MAX, VERSION_MIN } from './frame.js';
import { FrameReader } from './frame-reader.js';
import { decodeHello, encodeWelcome, RefusalCode, type Hello } from './messages.js';
import { refuse } from './refuse.js';
import type { BridgeLimits, BridgeTimings } from './options.js';

/** The frame size limit before authentication. */
const MAX_HELLO_BYTES = 1024;
/** Limit on connections that have not completed the handshake. Further ones are dropped. */
const MAX_UNAUTHENTICATED = 16;

export interface HandshakeAcceptorDeps {
  readonly name: string;
  readonly token: string;
  readonly limits: BridgeLimits;
  readonly timings: BridgeTimings;
  /** Whether an app is already connected. */
  isBusy(): boolean;
  admitted(connection: AppConnection): void;
  refused(reason: string): void;
}

class Refusal extends Error {
  readonly code: RefusalCode;
  constructor(code: RefusalCode, message: string) {
    super(message);
    this.code = code;
  }
}

function digest(bytes: Uint8Array): Buffer {
  return createHash('sha256').update(bytes).digest();
}

/** Accepts one app at a time, if it has a supported protocol version and the right token. */
export class HandshakeAcceptor {
  readonly #deps: HandshakeAcceptorDeps;
  readonly #unauthenticated = new Set<Socket>();

  constructor(deps: HandshakeAcceptorDeps) {
    this.#deps = deps;
  }

  accept(socket: Socket): void {
    if (this.#unauthenticated.size >= MAX_UNAUTHENTICATED) {
      socket.destroy();
      this.#deps.refused('too many connections that have not sent a hello');
      return;
    }
    this.#unauthenticated.add(socket);
    const deps = this.#deps;
    const reader = new FrameReader(MAX_HELLO_BYTES);
    const timer = setTimeout(() => {
      cleanUp();
      socket.destroy();
      deps.refused('a connection has not sent a hello in time');
    }, deps.timings.helloTimeout);
    const onClose = (): void => {
      cleanUp();
      deps.refused('a connection ended before its hello');
    };
    const onError = (): void => {
      socket.destroy();
    };
    const cleanUp = (): void => {
      clearTimeout(timer);
      this.#unauthenticated.delete(socket);
      socket.off('data', read);
      socket.off('close', onClose);
    };
    const read = (chunk: Buffer): void => {
      try {
        const [first, ...more] = reader.read(chunk);
        if (first === undefined) return;
        if (first.type !== FrameType.hello || first.id !== 0 || more.length > 0 || !reader.isEmpty)
          throw new ProtocolError('a connection begins with something other than one hello');
        cleanUp();
        const hello = decodeHello(first.body);
        this.#checkHello(hello);
        socket.off('error', onError);
        const connection = new AppConnection(socket, hello.capabilities, deps.limits, deps.timings);
        const { maxFrameBytes, windowBytes } = deps.limits;
        connection.send(FrameType.welcome, 0, encodeWelcome(VERSION_MAX, maxFrameBytes, windowBytes, deps.name));
        deps.admitted(connection);
      } catch (error) {
        cleanUp();
        if (error instanceof Refusal) this.#refuse(socket, error.code, error.message);
        else if (error instanceof ProtocolError) this.#refuse(socket, RefusalCode.protocol, error.message);
        else throw error;
      }
    };
    socket.on('data', read);
    socket.on('close', onClose);
    socket.on('error', onError);
  }

  #checkHello({ versionMin, versionMax, token }: Hello): void {
    if (versionMin > VERSION_MAX || versionMax < VERSION_MIN)
      throw new Refusal(
        RefusalCode.version,
        `the app speaks versions ${versionMin} to ${versionMax} of the protocol, ` +
          `this node ${VERSION_MIN} to ${VERSION_MAX}`,
      );
    if (!timingSafeEqual(digest(token), digest(Buffer.from(this.#deps.token))))
      throw new Refusal(RefusalCode.token, 'the app does not know the token');
    if (this.#deps.isBusy()) throw new Refusal(RefusalCode.busy, 'another app is connected');
  }

  #refuse(socket: Socket, code: RefusalCode, message: string): void {
    this.#deps.refused(message);
    refuse(socket, code, message);
    this.#unauthenticated.add(socket);
    socket.once('close', () => {
      this.#unauthenticated.delete(socket);
    });
  }

  close(): void {
    for (const socket of this.#unauthenticated) socket.destroy();
  }
}
