import type { ClientConnection, ClientTransport } from '@lolraft/raft-core';
import type { ClientCarrier, ClientTlsOptions, FrameClientTransportOptions } from '@lolraft/transport-kit';
import { FrameClientTransport } from '@lolraft/transport-kit/client/internal';
import { parseAddress } from './address.js';
import { WsOpening } from './ws-opening.js';

/** TLS is for `wss:` addresses. */
export type WsClientTransportOptions = FrameClientTransportOptions;

const CARRIER: ClientCarrier = {
  checkAddress: (address) => void parseAddress(address),
  open: (address, options, events) =>
    new WsOpening(parseAddress(address), { ...options, dialler: 'lol (client)', mask: true }, events),
};

/** Calls nodes over WebSockets. */
export class WsClientTransport implements ClientTransport {
  /** @internal */
  readonly sendsEarly?: boolean = true;
  readonly #client: FrameClientTransport;

  /** @throws {InvalidArgumentError} if an option is invalid. */
  constructor(options: WsClientTransportOptions = {}) {
    this.#client = new FrameClientTransport(CARRIER, options);
  }

  /** @throws {InvalidArgumentError} unless it is `ws://host:port` or `wss://host:port`. */
  checkAddress(address: string): void {
    this.#client.checkAddress(address);
  }

  /**
   * Uses these certificates from now on. Open connections change to them without failing a call.
   * @throws {InvalidArgumentError} if they are invalid. The previous ones then stay in use.
   */
  reload(tls: ClientTlsOptions): void {
    this.#client.reload(tls);
  }

  /**
   * @param address `ws://host:port` or `wss://host:port`
   * @throws what `FrameClientTransport.connect` throws.
   */
  connect(address: string, options?: { readonly signal?: AbortSignal }): Promise<ClientConnection> {
    return this.#client.connect(address, options);
  }
}
