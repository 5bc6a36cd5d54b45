import { once } from 'node:events';
import { type ClientRequest, request } from 'node:http';
import type { Socket } from 'node:net';
import { mock } from 'node:test';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { HttpServer, type Route } from '../../src/index.js';

const MIB = 1024 * 1024;

describe('large bodies of the HTTP server', () => {
  let server: HttpServer | undefined;
  const open: ClientRequest[] = [];
  afterEach(async () => {
    mock.timers.reset();
    for (const one of open.splice(0)) one.destroy();
    await server?.close();
    server = undefined;
  });

  /** Starts a request that declares its body length, but sends no body yet. */
  function begin(url: string, bytes: number): { sent: ClientRequest; status: Promise<number | undefined> } {
    const sent = request(url, { method: 'PUT', headers: { 'content-length': bytes } });
    // Some requests are cut off when their test ends.
    sent.on('error', () => undefined);
    sent.flushHeaders();
    open.push(sent);
    const status = once(sent, 'response').then(
      ([response]) => {
        response.resume();
        return response.statusCode as number;
      },
      () => undefined,
    );
    return { sent, status };
  }

  for (const [title, step, expected] of [
    ['may take minutes on a slow link', 1.25 * MIB, 200],
    ['are refused if they trickle', 1_000, 408],
  ] as const)
    it(title, async () => {
      let socket: Socket | undefined;
      const route: Route = {
        method: 'PUT',
        path: '/',
        maxBodyBytes: 4 * MIB,
        admit: ({ connection }) => void (socket = connection as Socket),
        handle: () => ({ status: 200, body: '' }),
      };
      server = await HttpServer.start({ listen: '0', routes: [route] });
      mock.timers.enable({ apis: ['setInterval'] });
      const { sent, status } = begin(server.url, 4 * MIB);
      for (const count of [1, 2]) {
        sent.write(Buffer.alloc(step));
        await until(() => (socket?.bytesRead ?? 0) > count * step, 'the bytes have arrived');
        for (let second = 0; second < 55; second++) mock.timers.tick(1_000);
      }
      sent.end(Buffer.alloc(4 * MIB - 2 * step));
      expect(await status).to.equal(expected);
    });

  it('are read only if the route admits the request, while small ones go straight to the handler', async () => {
    const handled: number[] = [];
    const route: Route = {
      method: 'PUT',
      path: '/',
      maxBodyBytes: MIB,
      admit: ({ headers, body }) =>
        headers.authorization === undefined ? { status: 401, body: `read ${body.length}` } : undefined,
      handle: ({ body }) => {
        handled.push(body.length);
        return { status: 200, body: 'taken' };
      },
    };
    server = await HttpServer.start({ listen: '0', routes: [route] });
    const put = async (bytes: number, headers: Record<string, string> = {}): Promise<string> => {
      const reply = await fetch(server?.url ?? '', { method: 'PUT', body: new Uint8Array(bytes), headers });
      return `${reply.status} ${await reply.text()}`;
    };
    // The response does not wait for the body, which was not sent.
    expect(await begin(server.url, MIB).status).to.equal(401);
    // A client that is still sending also gets the response.
    expect(await put(MIB)).to.equal('401 read 0');
    expect(await put(MIB, { authorization: 'x' })).to.equal('200 taken');
    expect(await put(10)).to.equal('200 taken');
    expect(handled).to.deep.equal([MIB, 10]);
  });

  it('share a size limit, but a single one may exceed it', async () => {
    let admitted = 0;
    const route: Route = {
      method: 'PUT',
      path: '/',
      maxBodyBytes: 100 * MIB,
      admit: () => {
        admitted++;
        return undefined;
      },
      handle: () => ({ status: 200, body: '' }),
    };
    const getRoute: Route = { method: 'GET', path: '/', handle: () => ({ status: 200, body: 'ok' }) };
    server = await HttpServer.start({ listen: '0', routes: [route, getRoute] });
    const first = begin(server.url, 100 * MIB);
    await until(() => admitted === 1, 'the first is admitted');
    expect(await begin(server.url, MIB).status).to.equal(503);
    expect(await (await fetch(server.url)).text()).to.equal('ok');
    expect((await fetch(server.url, { method: 'PUT', body: 'small' })).status).to.equal(200);
    // The first client disconnects, which frees capacity.
    first.sent.destroy();
    await until(async () => {
      const reply = await fetch(server?.url ?? '', { method: 'PUT', body: new Uint8Array(MIB) });
      return reply.status === 200;
    }, 'there is capacity');
  });
});
