import { EventEmitter } from 'node:events';
import { Socket } from 'node:net';
import type { ChannelEvents } from '@lolraft/transport-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { WebSocket } from 'ws';
import { firstFramesOf, firstFramesHeader } from '../src/first-frames.js';
import { WsChannel } from '../src/ws-channel.js';

describe('the frames in an upgrade request', () => {
  const frames = ['hello', 'calls', 'later'].map((text) => Buffer.from(text));
  const cases = {
    'both fit': [firstFramesHeader(frames), 2],
    'only the hello fits': [firstFramesHeader([Buffer.from('hello'), Buffer.alloc(2_048)]), 1],
    'the header is dropped': [{}, 0],
    'the header is invalid': [{ cookie: 'lol-first-frames=a.b.c' }, 0],
    'a browser sends it': [{ ...firstFramesHeader(frames), origin: 'https://example.com' }, 0],
  } as const;
  for (const [name, [headers, early]] of Object.entries(cases))
    it(`arrive once if ${name}`, () => {
      const received: Buffer[] = [];
      const ws = new EventEmitter();
      const channel = new WsChannel(ws as WebSocket, new Socket(), 'client');
      channel.attach({ onFrame: (frame: Buffer) => void received.push(frame) } as unknown as ChannelEvents);
      channel.deliverEarly(firstFramesOf(headers));
      expect(received).to.have.length(early);
      for (const frame of frames) ws.emit('message', frame, true);
      expect(received).to.eql(frames);
    });
});
