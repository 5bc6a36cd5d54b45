import { request } from 'node:http';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { HttpServer, jsonHttpResponse, type Route } from '../../src/index.js';

/** The default idle timeout of load balancers, in seconds. */
const BALANCERS_KEEP = 60;

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

describe('the HTTP server behind proxies and load balancers', () => {
  let server: HttpServer | undefined;
  const start = async (route: Omit<Route, 'path'>): Promise<string> => {
    server = await HttpServer.start({ listen: '0', routes: [{ ...route, path: '/' }] });
    return server.url;
  };
  afterEach(async () => {
    await server?.close();
    server = undefined;
  });

  it('keeps idle connections longer than they do, so that no request races with a close', async () => {
    const url = await start({ method: 'GET', handle: () => ({ status: 200, body: '' }) });
    const fetched = await fetch(url);
    const [, seconds] = /timeout=(\d+)/.exec(fetched.headers.get('keep-alive') ?? '') ?? [];
    expect(Number(seconds)).to.be.above(BALANCERS_KEEP);
  });

  it('sees all headers, however many the proxies add', async () => {
    const url = await start({
      method: 'POST',
      maxBodyBytes: 10,
      handle: ({ body, headers }) => jsonHttpResponse([Buffer.from(body).toString(), headers.authorization]),
    });
    const added = Array.from({ length: 200 }, (_, i) => [`x-hop-${i}`, 'x'] as const);
    const reply = await new Promise<string>((resolve, reject) => {
      const headers = { ...Object.fromEntries(added), 'content-length': 4, authorization: 'Bearer x' };
      const outgoing = request(url, { method: 'POST', headers }, (response) => {
        let text = '';
        response.on('data', (piece) => (text += String(piece)));
        response.on('end', () => resolve(text));
      });
      outgoing.once('error', reject);
      outgoing.end('body');
    });
    expect(JSON.parse(reply)).to.deep.equal(['body', 'Bearer x']);
  });

  it('does not leak finished requests on long-lived connections', async () => {
    const signals: WeakRef<AbortSignal>[] = [];
    const url = await start({
      method: 'GET',
      handle: ({ signal }) => {
        signals.push(new WeakRef(signal));
        // Handlers seldom remove their abort listeners.
        signal.addEventListener('abort', () => undefined);
        return { status: 200, body: '' };
      },
    });
    // The longest-lived source retains the result of `AbortSignal.any`, on Node 20 even without a listener.
    const any = AbortSignal.any.bind(AbortSignal);
    let combined = 0;
    AbortSignal.any = (sources) => {
      combined++;
      return any(sources);
    };
    try {
      for (let i = 0; i < 50; i++) await (await fetch(url)).text();
    } finally {
      AbortSignal.any = any;
    }
    expect(combined).to.equal(0);
    await until(() => {
      collectGarbage();
      // The last request may still be on the connection.
      return signals.filter((signal) => signal.deref() !== undefined).length <= 1;
    }, 'they are collected');
  });
});
