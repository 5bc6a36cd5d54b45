import { UnavailableError } from '@lolraft/raft-core';
import { type HttpRequest, HttpServer, jsonHttpResponse, type Route } from '@lolraft/node';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { HttpForwarder } from '../src/http/http-forwarder.js';

describe('a forwarded HTTP request', () => {
  const servers: HttpServer[] = [];
  afterEach(async () => {
    await Promise.all(servers.splice(0).map((server) => server.close()));
  });
  const serve = async (handle: Route['handle']): Promise<string> => {
    const route: Route = { method: 'POST', path: '/things/:name', maxBodyBytes: 100, handle };
    const server = await HttpServer.start({ listen: '0', routes: [route] });
    servers.push(server);
    return server.url;
  };
  const forwarder = new HttpForwarder(undefined);
  const echo = ({ headers, body, query, path }: HttpRequest) =>
    jsonHttpResponse(
      { token: headers.authorization, body: Buffer.from(body).toString(), query: query.get('q'), path },
      201,
    );
  const send = (url: string) =>
    fetch(`${url}/things/a%2Fb?q=1`, { method: 'POST', headers: { authorization: 'Bearer secret' }, body: 'hello' });

  it('keeps the whole trace context', async () => {
    const leader = await serve(({ headers }) => jsonHttpResponse([headers['traceparent'], headers['tracestate']]));
    const follower = await serve(
      (request) => forwarder.forward(leader, request) ?? jsonHttpResponse('not forwarded', 500),
    );
    const headers = { traceparent: '00-1-2-01', tracestate: 'a=1,b=2' };
    const response = await fetch(`${follower}/things/a`, { method: 'POST', headers });
    expect(await response.json()).to.deep.equal(['00-1-2-01', 'a=1,b=2']);
  });

  it('keeps path, query, body and token, and returns the response unchanged', async () => {
    const leader = await serve(echo);
    const follower = await serve(
      (request) => forwarder.forward(leader, request) ?? jsonHttpResponse('not forwarded', 500),
    );
    const response = await send(follower);
    expect(response.status).to.equal(201);
    expect(response.headers.get('content-type')).to.equal('application/json');
    const wanted = { token: 'Bearer secret', body: 'hello', query: '1', path: '/things/a%2Fb' };
    expect(await response.json()).to.deep.equal(wanted);
  });

  it('is forwarded only once', async () => {
    const last = await serve(
      (request) => forwarder.forward('http://127.0.0.1:1', request) ?? jsonHttpResponse('here', 200),
    );
    const first = await serve((request) => forwarder.forward(last, request) ?? jsonHttpResponse('not forwarded', 500));
    expect(await (await send(first)).json()).to.equal('here');
  });

  it('is reported as not applied if no connection was made', async () => {
    const failures: unknown[] = [];
    const follower = await serve(async (request) => {
      await forwarder.forward('http://127.0.0.1:1', request)?.catch((error: unknown) => failures.push(error));
      return jsonHttpResponse('told', 200);
    });
    await send(follower);
    expect(failures[0]).to.be.instanceOf(UnavailableError).and.include({ outcome: 'not_applied' });
  });
});
