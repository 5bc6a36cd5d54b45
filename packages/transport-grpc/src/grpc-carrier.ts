import type {
  Carrier,
  CarrierListener,
  ClientTlsOptions,
  DialTls,
  ListenerContext,
  Opening,
  OpeningEvents,
  TransportLimits,
  TransportTimings,
} from '@lolraft/transport-kit';
import { dialTls } from '@lolraft/transport-kit/internal';
import { parseAddress } from './address.js';
import { StreamOpening } from './dial/stream-opening.js';
import { prepareCall } from './dial/thread-call.js';
import { LINK_CODEC } from './stream-codec.js';
import { CONNECT } from './methods.js';
import { GrpcListener } from './serve/listener.js';
import { type DialOptions, dialOptions, type GrpcSettings } from './settings.js';

/** Channels over bidirectional gRPC streams. */
export class GrpcCarrier implements Carrier {
  readonly plain = 'grpc';
  readonly secure = 'grpcs';
  readonly #settings: GrpcSettings;
  readonly #closeTimeout: number;
  readonly #channel: DialOptions;
  #tls: DialTls;

  /** @throws {InvalidArgumentError} if the TLS options are invalid. */
  constructor(
    limits: TransportLimits,
    timings: TransportTimings,
    settings: GrpcSettings,
    tls: ClientTlsOptions | undefined,
  ) {
    this.#settings = settings;
    this.#closeTimeout = timings.closeTimeout;
    this.#channel = dialOptions(limits.maxFrameBytes, { ...settings, windowBytes: settings.peerWindowBytes });
    this.#tls = dialTls(tls);
  }

  checkAddress(address: string): void {
    parseAddress(address);
  }

  open(address: string, dialler: string, events: OpeningEvents): Opening {
    const options = {
      method: CONNECT,
      codec: LINK_CODEC,
      channel: this.#channel,
      dialler,
      closeTimeout: this.#closeTimeout,
    };
    return new StreamOpening({ ...options, destination: parseAddress(address), tls: this.#tls }, events);
  }

  readonly prepareCall = prepareCall;

  reload(tls: ClientTlsOptions): void {
    this.#tls = dialTls(tls);
  }

  listener(context: ListenerContext): CarrierListener {
    return new GrpcListener(context, this.#settings);
  }
}
