import type { Server } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { LocalIdentity, TransportHandlers } from '@lolraft/raft-core';
import type { ThreadCall, ThreadMethod } from '@lolraft/raft-core/internal';
import type { ListenAddress } from './address.js';
import type { Admitted } from './server/admission.js';
import type { Channel, ChannelSecurity } from './connection/channel.js';
import type { ClientMemory } from './server/client-memory.js';
import type { TransportLimits, TransportTimings } from './limits.js';
import type { ServiceHandlers, ConnectionGuard } from './security/gate.js';
import type { ClientTlsOptions, TlsOptions } from './security/tls.js';

/** The callbacks of an `Opening`. Exactly one runs, once and asynchronously, and none after it is terminated. */
export interface OpeningEvents {
  /** The channel has opened. The callee must attach to it synchronously. */
  onOpen(channel: Channel): void;
  onFailed(reason: string, cause: unknown): void;
}

/** An attempt to open a channel. */
export interface Opening {
  /** Resolves once the attempt has released its resources. After a success, that is when the channel has ended. */
  readonly ended: Promise<void>;
  /** Aborts the attempt, or destroys its channel. */
  terminate(): void;
}

/** The settings and callbacks of a listener. */
export interface ListenerContext {
  readonly listen: ListenAddress;
  readonly tls: TlsOptions | undefined;
  readonly limits: TransportLimits;
  readonly timings: TransportTimings;
  readonly identity: LocalIdentity;
  /** The memory budget for calls that do not arrive over a channel. */
  readonly clientMemory?: ClientMemory | undefined;
  /** Handlers without access checks, for services that are open to all callers. */
  readonly handlers: TransportHandlers;
  /**
   * Creates the access-checked handlers of a connection, for calls that do not arrive over a channel.
   * @param admit Admits the connection, or returns the reason for rejecting it.
   */
  visit(
    credentials: { readonly security: ChannelSecurity | undefined },
    remote: string,
    admit: () => string | undefined,
  ): { readonly visitor: ConnectionGuard; readonly handlers: ServiceHandlers };
  /** The time of the `AwakeClock`, in milliseconds. */
  now(): number;
  /** A channel has opened. The carrier terminates it unless it is admitted within `handshakeTimeout`. */
  onOpen(channel: Channel): void;
  /** A client channel has opened that needs no handshake, and carries unfragmented frames. */
  onClient(channel: Channel): void;
  onRefused(reason: string, remote: string): void;
  /**
   * @internal Checks a connection that may come from beyond loopback although `listen` is on loopback.
   * @returns the reason if the rule for ports forbids a connection from this IP address, or from a proxy.
   */
  remoteProblem?(address: string, security: ChannelSecurity | undefined): string | undefined;
  /** @internal See `Renewals.watch`. */
  watchTls?(server: Server): () => void;
}

/** The listening side of a carrier. */
export interface CarrierListener {
  /**
   * Starts listening. It is called again if the host name did not resolve.
   * @returns the port.
   * @throws {UnavailableError} if the address cannot be bound, with the system's error as its cause.
   */
  listen(): Promise<number>;
  /**
   * Admits a channel whose remote side has identified itself, and cancels its handshake timeout.
   * @returns the reason if it is rejected.
   */
  admit(channel: Channel, as: Admitted): string | undefined;
  /**
   * Uses these certificates for new incoming connections.
   * @throws {InvalidArgumentError} if they are invalid. The previous ones then stay in use.
   */
  reload(tls: TlsOptions): void;
  /** @internal The admitted connections of clients. */
  readonly clients?: number;
  /** Terminates connections whose handshake has timed out. */
  tick(): void;
  /** Stops listening; resolves when the port is free and every connection that came through it has ended. */
  close(): Promise<void>;
  /** Destroys all connections that this listener has accepted. */
  destroyAll(): void;
}

export interface CarrierCall extends ThreadMethod {
  readonly credential: string | undefined;
  /** The settings of `dialTls` as plain data, because a secure context cannot be posted to a thread. */
  readonly tls: ConnectionOptions;
  /** Milliseconds after which the sending thread closes its connection. */
  readonly timeout: number;
}

/** Creates channels. This is the protocol-specific part of a transport, such as WebSocket or gRPC. */
export interface Carrier {
  /** The address schemes without and with TLS. */
  readonly plain: string;
  readonly secure: string;
  /** @throws {InvalidArgumentError} if the address is invalid. */
  checkAddress(address: string): void;
  /**
   * @param dialler A user agent for the logs of proxies. It has no other effect.
   * @throws {InvalidArgumentError} if the address is invalid.
   */
  open(address: string, dialler: string, events: OpeningEvents): Opening;
  /** @internal See `Transport.threadCaller`. @throws {InvalidArgumentError} if the address is invalid. */
  prepareCall?(address: string, call: CarrierCall): Omit<ThreadCall, 'address'>;
  listener(context: ListenerContext): CarrierListener;
  /**
   * Uses these certificates for new outgoing connections.
   * @throws {InvalidArgumentError} if they are invalid. The previous ones then stay in use.
   */
  reload(tls: ClientTlsOptions): void;
}
