import type { ServiceRequest, ServiceResponse } from '@lolraft/raft-core';
import { type EarlyCall, InvalidArgumentError } from '@lolraft/raft-core/client/internal';
import {
  encodeClientFrame,
  encodeHello,
  type FrameClass,
  type FrameLimits,
  type FrameType,
  FrameWriter,
  type Hello,
} from '@lolraft/raft-wire';
import { PROTOCOL_MAX, PROTOCOL_MIN } from '@lolraft/raft-wire/internal';
import { UnaryCall } from './client-call.js';

export const HELLO: Hello = { type: 'client', protocolMin: PROTOCOL_MIN, protocolMax: PROTOCOL_MAX };

/** The first calls of a connection, encoded before it opens. `PipelinedClient.adopt` receives their responses. */
export interface EarlyCalls {
  /** The calls, whose ids begin at 1. */
  readonly calls: readonly UnaryCall[];
  readonly responses: ReadonlyMap<ServiceRequest, Promise<ServiceResponse>>;
  /** The calls, encoded as one `client` message. */
  readonly bytes: Uint8Array;
}

/** Encodes the calls. Undefined if there are none, or one is invalid: an ordinary call then reports its error. */
export function encodeEarlyCalls(early: readonly EarlyCall[] = []): EarlyCalls | undefined {
  if (early.length === 0) return undefined;
  const calls: UnaryCall[] = [];
  const responses = new Map<ServiceRequest, Promise<ServiceResponse>>();
  for (const { request, options } of early) {
    const response = new Promise<ServiceResponse>((resolve, reject) => {
      calls.push(new UnaryCall(calls.length + 1, request, options, { resolve, reject }));
    });
    // The caller gets the promise later, and may not need it any more.
    response.catch(() => undefined);
    responses.set(request, response);
  }
  try {
    return { calls, responses, bytes: encodeClientFrame(calls) };
  } catch (error) {
    if (error instanceof InvalidArgumentError) return undefined;
    throw error;
  }
}

/** The frames that a client's `Dial` sends before the reply to its hello. */
export function encodeFirstFrames(calls: EarlyCalls | undefined, limits?: FrameLimits): Uint8Array[] {
  const writer = new FrameWriter(limits);
  const frames: Uint8Array[] = [];
  const add = (type: FrameType, cls: FrameClass, bytes: Uint8Array): void => {
    writer.offer(type, cls, bytes, 1);
    for (let frame = writer.nextFrame(); frame !== undefined; frame = writer.nextFrame()) frames.push(frame);
  };
  add('hello', 'control', encodeHello(HELLO));
  if (calls !== undefined) add('client', 'service', calls.bytes);
  return frames;
}
