import { FrameTransport, type FrameTransportOptions } from '@lolraft/transport-kit';
import { FRAME_OPTIONS } from '@lolraft/transport-kit/internal';
import { forwarded, checkOptionNames, type OptionNames } from '@lolraft/raft-core/internal';
import { GrpcCarrier } from './grpc-carrier.js';
import { resolveSettings, type GrpcOptions } from './settings.js';

export interface GrpcTransportOptions extends FrameTransportOptions, GrpcOptions {}

const OPTIONS: OptionNames<GrpcTransportOptions> = {
  ...FRAME_OPTIONS,
  maxStreams: true,
  compression: true,
  windowBytes: true,
  reflection: true,
};

/**
 * The gRPC transport. Peers and clients share one listener. Each pair of peers has one stream, and the messages of one
 * event loop turn share a frame. Any gRPC client can use the `lol.v1.Raft` service.
 */
export class GrpcTransport extends FrameTransport {
  /** @throws {InvalidArgumentError} if an option is invalid. */
  constructor(options: GrpcTransportOptions = {}) {
    checkOptionNames('GrpcTransport', options, OPTIONS);
    const settings = resolveSettings(options);
    super((limits, timings) => new GrpcCarrier(limits, timings, settings, options.tls), forwarded(options));
  }
}
