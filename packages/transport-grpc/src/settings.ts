import type { ChannelOptions } from '@grpc/grpc-js';
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { TransportLimits } from '@lolraft/transport-kit';

/** Options specific to gRPC. */
export interface GrpcOptions {
  /** Limit on concurrent HTTP/2 streams per connection. Default: 256. */
  readonly maxStreams?: number;
  /** Compression for the streams that this side opens. The app can compress its payloads instead. Default: none. */
  readonly compression?: 'gzip' | 'deflate';
  /**
   * The HTTP/2 window for what this side receives, in bytes. Default: 4 MiB between a client and a node. Between nodes,
   * only `consensus.maxInflightBytes` limits what is in flight.
   */
  readonly windowBytes?: number;
  /** Whether the node serves grpc.reflection.v1 to all clients. Default: true. */
  readonly reflection?: boolean;
}

export interface GrpcSettings {
  readonly maxStreams: number;
  readonly windowBytes: number;
  readonly peerWindowBytes: number;
  readonly compression: 'gzip' | 'deflate' | undefined;
  readonly reflection: boolean;
}

/** The initial window of HTTP/2. */
export const MIN_WINDOW = 65_535;
const MAX_WINDOW = 2 ** 31 - 1;
/** The default of `consensus.maxInflightBytes`. */
const CLIENT_WINDOW = 4 * 1024 * 1024;
/** Never the limit, although nghttp2 renews a window only at half. It costs no memory: peers are always read. */
const PEER_WINDOW = 2 ** 30;

/** @throws {InvalidArgumentError} */
export function resolveSettings(options: GrpcOptions): GrpcSettings {
  const { maxStreams = 256, windowBytes = CLIENT_WINDOW, compression, reflection = true } = options;
  const check = (name: string, value: number, min: number, max: number): void => {
    if (!Number.isInteger(value) || value < min || value > max)
      throw new InvalidArgumentError(
        `${name} is ${String(value)}, expected an integer from ${String(min)} to ${String(max)}`,
      );
  };
  check('maxStreams', maxStreams, 1, 2 ** 31 - 1);
  check('windowBytes', windowBytes, MIN_WINDOW, MAX_WINDOW);
  return { maxStreams, windowBytes, peerWindowBytes: options.windowBytes ?? PEER_WINDOW, compression, reflection };
}

/** The allowance for a message's envelope. */
const MESSAGE_OVERHEAD_BYTES = 64 * 1024;

/** The options of a node's server. Messages between peers fit one frame, but client calls may be larger. */
export function nodeOptions({ maxMessageBytes }: TransportLimits, { maxStreams }: GrpcSettings): ChannelOptions {
  return {
    'grpc.max_receive_message_length': maxMessageBytes + MESSAGE_OVERHEAD_BYTES,
    'grpc.max_send_message_length': maxMessageBytes + MESSAGE_OVERHEAD_BYTES,
    'grpc.enable_channelz': 0,
    'grpc.max_concurrent_streams': maxStreams,
  };
}

export interface DialOptions extends Pick<GrpcSettings, 'windowBytes' | 'compression'> {
  readonly maxReceivedBytes: number;
}

export function dialOptions(maxMessageBytes: number, { windowBytes, compression }: GrpcSettings): DialOptions {
  return { windowBytes, compression, maxReceivedBytes: maxMessageBytes + MESSAGE_OVERHEAD_BYTES };
}
