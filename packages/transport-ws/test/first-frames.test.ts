import { EventEmitter } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { WebSocket } from 'ws';
import { deliverFirstFrames, firstFramesHeader } from '../src/first-frames.js';

describe('the frames in an upgrade request', () => {
  const frames = ['hello', 'calls', 'later'].map((text) => Buffer.from(text));
  const cases = {
    'both fit': [firstFramesHeader(frames), 2],
    'only the hello fits': [firstFramesHeader([Buffer.from('hello'), Buffer.alloc(2_048)]), 1],
    'the header is dropped': [{}, 0],
    'the header is invalid': [{ 'lol-first-frames': 'a.b.c' }, 0],
  } as const;
  for (const [name, [headers, early]] of Object.entries(cases))
    it(`arrive once if ${name}`, () => {
      const received: Buffer[] = [];
      const ws = new EventEmitter().on('message', (frame: Buffer) => received.push(frame));
      deliverFirstFrames({ headers } as IncomingMessage, ws as WebSocket);
      expect(received).to.have.length(early);
      for (const frame of frames) ws.emit('message', frame, true);
      expect(received).to.eql(frames);
    });
});
