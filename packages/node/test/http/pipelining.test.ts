import { once } from 'node:events';
import { connect } from 'node:net';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { HttpResponse, HttpRequest } from '../../src/http/route.js';
import { HttpServer } from '../../src/http/server.js';

describe('pipelined requests', () => {
  it('each run when the response before them is sent, and know their connection', async () => {
    const events: string[] = [];
    const connections = new Set<object | undefined>();
    const handle = ({ connection }: HttpRequest): HttpResponse => {
      connections.add(connection);
      events.push('run');
      const stream: HttpResponse['stream'] = (to) =>
        void setImmediate(() => {
          events.push('sent');
          to.end();
        });
      return { status: 200, body: 'x', stream };
    };
    await using server = await HttpServer.start({ listen: '0', routes: [{ method: 'GET', path: '/', handle }] });
    const socket = connect(Number(new URL(server.url).port), '127.0.0.1').resume();
    const head = 'GET / HTTP/1.1\r\nhost: a\r\n';
    socket.write(`${head}\r\n${head}\r\n${head}connection: close\r\n\r\n`);
    await once(socket, 'close');
    expect(events).to.deep.equal(['run', 'sent', 'run', 'sent', 'run', 'sent']);
    expect([...connections].map((each) => typeof each)).to.deep.equal(['object']);
  });

  it('close their connection if too many wait', async () => {
    const handle = (): HttpResponse => ({ status: 200, body: 'x', stream: () => undefined });
    await using server = await HttpServer.start({ listen: '0', routes: [{ method: 'GET', path: '/', handle }] });
    const socket = connect(Number(new URL(server.url).port), '127.0.0.1').resume();
    socket.on('error', () => undefined).write('GET / HTTP/1.1\r\nhost: a\r\n\r\n'.repeat(100));
    await new Promise((resolve) => socket.once('close', resolve));
  });
});
