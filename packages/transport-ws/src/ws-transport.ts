import type { OptionNames } from '@lolraft/raft-core/internal';
import { FrameTransport, type FrameTransportOptions } from '@lolraft/transport-kit';
import { FRAME_OPTIONS } from '@lolraft/transport-kit/internal';
import { forwarded, checkOptionNames } from '@lolraft/raft-core/client/internal';
import type { Server } from 'node:http';
import type { Server as TlsServer } from 'node:https';
import { checkServer } from './mount/server-options.js';
import { WsCarrier } from './ws-carrier.js';

export interface WsTransportOptions extends FrameTransportOptions {
  /** Web pages of these origins may open client connections. Default: none. */
  readonly origins?: readonly string[];
  /**
   * Your HTTP or HTTPS server, in place of `listen`. The transport takes only its WebSocket upgrades to `/lol`, and
   * never starts or closes it. Needs `advertise`, unless it already listens on a single address. Default: none.
   */
  readonly server?: Server | TlsServer | undefined;
}

const OPTIONS: OptionNames<WsTransportOptions> = { ...FRAME_OPTIONS, origins: true, server: true };

/**
 * The WebSocket transport. Peers and clients share one listener. Each pair of peers has one connection, and the
 * messages of one event loop turn share a frame.
 */
export class WsTransport extends FrameTransport {
  /** @throws {InvalidArgumentError} if an option is invalid. */
  constructor(options: WsTransportOptions = {}) {
    checkOptionNames('WsTransport', options, OPTIONS);
    const { tls, origins = [], server } = options;
    const mount = server === undefined ? undefined : { server, advertise: checkServer(server, options) };
    super(
      ({ maxFrameBytes }, { closeTimeout }) => new WsCarrier({ maxFrameBytes, closeTimeout, tls, origins, mount }),
      forwarded(mount === undefined ? options : { ...options, advertise: mount.advertise }),
    );
  }
}
