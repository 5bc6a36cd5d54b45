import type {
  Carrier,
  CarrierListener,
  ClientTlsOptions,
  DialTls,
  ListenerContext,
  Opening,
  OpeningEvents,
} from '@lolraft/transport-kit';
import { dialTls } from '@lolraft/transport-kit/internal';
import { parseAddress } from './address.js';
import { Listener } from './listener.js';
import { prepareCall } from './thread-call.js';
import type { Mount } from './mount/mounted-server.js';
import { renewServer, trackCertificate } from './mount/renew-server.js';
import { WsOpening } from './ws-opening.js';

export interface WsCarrierOptions {
  readonly maxFrameBytes: number;
  readonly closeTimeout: number;
  readonly tls: ClientTlsOptions | undefined;
  readonly origins: readonly string[];
  readonly mount?: Mount | undefined;
}

/** Channels over WebSockets. */
export class WsCarrier implements Carrier {
  readonly plain = 'ws';
  readonly secure = 'wss';
  #options: WsCarrierOptions;
  #tls: DialTls;

  /** @throws {InvalidArgumentError} if the TLS options are invalid. */
  constructor(options: WsCarrierOptions) {
    const { mount, tls } = options;
    this.#options = options;
    this.#tls = dialTls(tls);
    if (mount !== undefined && tls !== undefined) trackCertificate(mount.server, tls);
  }

  checkAddress(address: string): void {
    parseAddress(address);
  }

  open(address: string, dialler: string, events: OpeningEvents): Opening {
    return new WsOpening(parseAddress(address), { ...this.#options, dialler, tls: this.#tls, mask: false }, events);
  }

  readonly prepareCall = prepareCall;

  reload(tls: ClientTlsOptions): void {
    const { mount, tls: previous } = this.#options;
    this.#tls = dialTls(tls);
    // The user's server exists before the listener, which would miss a reload before the start.
    if (mount !== undefined && previous !== undefined) renewServer(mount.server, previous, tls);
    this.#options = { ...this.#options, tls };
  }

  listener(context: ListenerContext): CarrierListener {
    return new Listener(context, this.#options.origins, this.#options.mount);
  }
}
