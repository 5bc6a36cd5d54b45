import type { ClientConnection, ClientTransport } from '@lolraft/raft-core';
import { type ClientTlsOptions, WsClientTransport } from '@lolraft/transport-ws';

/** The supported address schemes. */
export const SCHEMES = ['ws', 'wss', 'grpc', 'grpcs'] as const;

/** Whether an address has a gRPC scheme. */
export function isGrpcAddress(address: string): boolean {
  return /^grpcs?:/.test(address);
}

interface ReloadableTransport extends ClientTransport {
  reload(tls: ClientTlsOptions): void;
}

/** Chooses the transport for each address by its scheme: `ws:`, `wss:`, `grpc:` or `grpcs:`. */
export class AnyClientTransport implements ClientTransport {
  /** @internal */
  readonly sendsEarly?: boolean = true;
  #options: {
    readonly tls?: ClientTlsOptions;
    readonly timings?: { readonly keepAlive: { readonly timeout: number } };
  };
  readonly #webSockets: WsClientTransport;
  #grpc: Promise<ReloadableTransport> | undefined;

  /**
   * @param timeout Milliseconds for which a node may not respond to pings.
   * @throws {InvalidArgumentError} if the TLS options are invalid.
   */
  constructor(tls: ClientTlsOptions | undefined, timeout?: number) {
    this.#options = { ...(tls && { tls }), ...(timeout !== undefined && { timings: { keepAlive: { timeout } } }) };
    this.#webSockets = new WsClientTransport(this.#options);
  }

  /**
   * Uses these certificates from now on. Open connections change to them without failing a call.
   * @throws {InvalidArgumentError} if they are invalid. The previous ones then stay in use.
   */
  reload(tls: ClientTlsOptions): void {
    this.#webSockets.reload(tls);
    this.#options = { ...this.#options, tls };
    void this.#grpc?.then(
      (grpc) => grpc.reload(tls),
      // `connect` reports a failed import.
      () => undefined,
    );
  }

  async connect(address: string, options?: { readonly signal?: AbortSignal }): Promise<ClientConnection> {
    if (!isGrpcAddress(address)) return this.#webSockets.connect(address, options);
    // gRPC is loaded only on first use.
    this.#grpc ??= import('./grpc.js').then(({ GrpcClientTransport }) => new GrpcClientTransport(this.#options));
    return (await this.#grpc).connect(address, options);
  }
}
