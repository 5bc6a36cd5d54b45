import { once } from 'node:events';
import { type ClientRequest, request } from 'node:http';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { HttpServer, type Route } from '../../src/index.js';
import { until } from '../support/wait.js';

const MIB = 1024 * 1024;

describe('large bodies of the HTTP server', () => {
  let server: HttpServer | undefined;
  const open: ClientRequest[] = [];
  afterEach(async () => {
    for (const one of open.splice(0)) one.destroy();
    await server?.close();
    server = undefined;
  });

  /** Begins a request that says how much it will send, and sends nothing of it yet. */
  function begin(url: string, bytes: number): { sent: ClientRequest; status: Promise<number | undefined> } {
    const sent = request(url, { method: 'PUT', headers: { 'content-length': bytes } });
    // Some are cut off at the end of their test.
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

  it('are read only of callers that the route admits; small ones are its handler’s to refuse', async () => {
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
      const answer = await fetch(server?.url ?? '', { method: 'PUT', body: new Uint8Array(bytes), headers });
      return `${answer.status} ${await answer.text()}`;
    };
    // Nothing was sent yet: the answer does not wait for it.
    expect(await begin(server.url, MIB).status).to.equal(401);
    // Callers that are in the middle of sending see their answer too.
    expect(await put(MIB)).to.equal('401 read 0');
    expect(await put(MIB, { authorization: 'x' })).to.equal('200 taken');
    expect(await put(10)).to.equal('200 taken');
    expect(handled).to.deep.equal([MIB, 10]);
  });

  it('share a bound, and one of any size is taken alone', async () => {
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
    const look: Route = { method: 'GET', path: '/', handle: () => ({ status: 200, body: 'ok' }) };
    server = await HttpServer.start({ listen: '0', routes: [route, look] });
    const first = begin(server.url, 100 * MIB);
    await until('the first is admitted', () => admitted === 1);
    expect(await begin(server.url, MIB).status).to.equal(503);
    expect(await (await fetch(server.url)).text()).to.equal('ok');
    expect((await fetch(server.url, { method: 'PUT', body: 'small' })).status).to.equal(200);
    // Its caller leaves: there is room again.
    first.sent.destroy();
    await until('there is room', async () => {
      const answer = await fetch(server?.url ?? '', { method: 'PUT', body: new Uint8Array(MIB) });
      return answer.status === 200;
    });
  });
});
