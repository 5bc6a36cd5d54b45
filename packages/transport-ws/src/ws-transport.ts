import { checkOptionNames, type OptionNames } from '@lolraft/raft-core';
import { FRAME_OPTIONS, FrameTransport, type FrameTransportOptions } from '@lolraft/transport-kit';
import { forwarded } from '@lolraft/raft-core/client/internal';
import { WsCarrier } from './ws-carrier.js';

export interface WsTransportOptions extends FrameTransportOptions {
  /** Web pages of these origins may open client connections. Default: none. */
  readonly origins?: readonly string[];
}

const OPTIONS: OptionNames<WsTransportOptions> = { ...FRAME_OPTIONS, origins: true };

/**
 * The WebSocket transport. Peers and clients share one listener. Each pair of peers has one connection, and the
 * messages of one event loop turn share a frame.
 */
export class WsTransport extends FrameTransport {
  /** @throws {InvalidArgumentError} if an option is invalid. */
  constructor(options: WsTransportOptions = {}) {
    checkOptionNames('WsTransport', options, OPTIONS);
    const { tls, origins = [] } = options;
    super(
      ({ maxFrameBytes }, { closeTimeout }) => new WsCarrier({ maxFrameBytes, closeTimeout, tls, origins }),
      forwarded(options),
    );
  }
}
