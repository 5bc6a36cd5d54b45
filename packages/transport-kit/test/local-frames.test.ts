import { type AnyRequest, DEFAULT_GROUP, InvalidArgumentError } from '@lolraft/raft-core';
import {
  type CallMessage,
  decodeClientFrame,
  decodeServerFrame,
  encodeClientFrame,
  encodeServerFrame,
  type ReplyMessage,
} from '@lolraft/raft-wire';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { LocalFrames } from '../src/connection/local-frames.js';

const group = DEFAULT_GROUP;
const payload = new Uint8Array(5_000).fill(7);
const write = { type: 'write', group, session: 3, sequence: 4, window: 2, payload } as const;
const query = { type: 'query', group, level: { type: 'local', minIndex: 9 }, payload } as const;

function callOf(request: AnyRequest, fields: Partial<CallMessage> = {}): CallMessage {
  return { type: 'call', id: 1, timeout: undefined, traceparent: undefined, credential: undefined, request, ...fields };
}

describe('local frames', () => {
  const { calls, responses } = new LocalFrames();

  it('carry the calls that the node would decode, in a frame of about their size', () => {
    const fields = { timeout: 5, credential: 'secret', traceparent: 'a', tracestate: 'b=c', forwarded: true } as const;
    const requests: AnyRequest[] = [
      ...[write, { ...write, acknowledge: 'apply' }, { ...write, acknowledge: 'commit' }],
      ...[query, { ...query, level: { type: 'lease' } }, { ...query, level: { type: 'linearizable' } }],
    ] as AnyRequest[];
    const messages = requests.flatMap((request) => [callOf(request), callOf(request, fields)]);
    const [frame, encoded] = [calls.pack(messages)!, encodeClientFrame(messages)];
    expect(calls.unpack(frame)).to.deep.equal(decodeClientFrame(encoded));
    expect(frame.length / encoded.length).to.be.within(0.9, 1.1);
    expect(calls.unpack(encoded)).to.equal(undefined);
  });

  it('carry the responses that the client would decode', () => {
    const messages: ReplyMessage[] = [
      { type: 'reply', id: 1, response: { type: 'write', index: 2, value: Buffer.from('a') } },
      { type: 'reply', id: 2, response: { type: 'write', index: 3, value: payload, refused: true } },
      { type: 'reply', id: 3, response: { type: 'query', index: 3, value: payload } },
    ];
    expect(responses.unpack(responses.pack(messages)!)).to.deep.equal(decodeServerFrame(encodeServerFrame(messages)));
  });

  it('give the app a query of its own, because the client may send it again', () => {
    const [{ request }] = calls.unpack(calls.pack([callOf(query)])!) as [CallMessage & { request: typeof query }];
    expect(request.payload.buffer).not.to.equal(payload.buffer);
  });

  it('refuse what the encoder refuses, or leave it to the encoder', () => {
    expect(() => calls.pack([callOf(write, { credential: 'a\n' })])).to.throw(InvalidArgumentError, 'credential');
    for (const request of [
      { ...write, session: -1 },
      { ...write, sequence: 0.5 },
      { ...query, level: { type: 'local', minIndex: NaN } },
      { ...write, payload: new Uint8Array(200_000) },
      { type: 'status', group },
    ] as const)
      expect(calls.pack([callOf(write), callOf(request)])).to.equal(undefined);
  });
});
