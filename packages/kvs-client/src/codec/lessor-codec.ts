import { decodeMessage, encodeMessage } from '@lolraft/proto-kit';
import { scalars } from '@lolraft/proto-kit/internal';
import { proto } from './generated.js';

/** Leases of a group that a call is about. */
export interface NamedLeases {
  /** The Raft group, or '' for the default group. */
  readonly group: string;
  readonly leases: readonly number[];
}

/** How long a lease still lives, as its leader knows it. */
export interface LeaseTime {
  readonly id: number;
  /** Milliseconds left without a renewal. 0 if the lease is about to expire. */
  readonly left: number;
  /** The granted time to live, in milliseconds. */
  readonly ttl: number;
}

/** The request of `KeepAlive`, and of `TimeToLive`. */
export function encodeNamedLeases({ group, leases }: NamedLeases): Uint8Array {
  return encodeMessage(proto.KeepAliveRequest, { group, leases: [...leases] });
}

/** @throws {ProtocolError} */
export function decodeNamedLeases(bytes: Uint8Array): NamedLeases {
  const message = decodeMessage('leases', proto.KeepAliveRequest, bytes);
  return { group: message.group, leases: message.leases };
}

export function encodeTtls(ttls: readonly number[]): Uint8Array {
  return encodeMessage(proto.KeepAliveResponse, { ttls: [...ttls] });
}

/** @throws {ProtocolError} */
export function decodeTtls(bytes: Uint8Array): readonly number[] {
  return decodeMessage('times of leases', proto.KeepAliveResponse, bytes).ttls;
}

export function encodeLeaseTimes(times: readonly (LeaseTime | undefined)[]): Uint8Array {
  return encodeMessage(proto.TimeToLiveResponse, { leases: times.map((time) => time ?? {}) });
}

/** @throws {ProtocolError} */
export function decodeLeaseTimes(bytes: Uint8Array): readonly (LeaseTime | undefined)[] {
  return decodeMessage('times of leases', proto.TimeToLiveResponse, bytes).leases.map((message) => {
    const { id, left, ttl } = scalars(message);
    return id === 0 ? undefined : { id, left, ttl };
  });
}
