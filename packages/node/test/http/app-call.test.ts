import {
  NotLeaderError,
  ClosedError,
  OverloadedError,
  PermissionDeniedError,
  StoreRefusedError,
  UnavailableError,
} from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { handleAppCall, type AppCallOptions, type AppRequest, json, type JsonResponse } from '../../src/index.js';

const REQUEST: AppRequest = { path: '/v1/a b', query: new URLSearchParams('x=1'), headers: {} };
const LEADER = { id: 'n2', address: 'ws://n2:1' };

describe('a call of an app over HTTP', () => {
  const notHere = (): Promise<JsonResponse> => Promise.reject(new NotLeaderError(LEADER));
  const leaderUrl: AppCallOptions<AppRequest>['leaderUrl'] = ({ id }) => `http://${id}:80/`;

  it('is forwarded to the leader, and returns its response', async () => {
    const requests: string[] = [];
    const passOn = (url: string): Promise<JsonResponse> => {
      requests.push(url);
      return Promise.resolve(json(200, { from: 'n2' }));
    };
    const response = await handleAppCall(REQUEST, 'write', { leaderUrl, passOn }, notHere);
    expect([response.status, JSON.parse(response.body)]).to.deep.equal([200, { from: 'n2' }]);
    expect(requests).to.deep.equal(['http://n2:80/']);
  });

  it('is redirected if it cannot be forwarded, and is retryable if the leader is unreachable', async () => {
    const sent = await handleAppCall(REQUEST, 'write', { leaderUrl, passOn: () => undefined }, notHere);
    expect([sent.status, sent.headers['location']]).to.deep.equal([307, 'http://n2:80/v1/a%20b?x=1']);
    for (const outcome of ['not_applied', 'unknown'] as const) {
      const passOn = (): Promise<JsonResponse> => Promise.reject(new UnavailableError('the leader is gone', outcome));
      const lost = await handleAppCall(REQUEST, 'write', { leaderUrl, passOn }, notHere);
      expect([lost.status, lost.headers['retry-after']]).to.deep.equal([503, '1']);
      expect(JSON.parse(lost.body)).to.deep.include({ code: 'UNAVAILABLE', outcome, retryable: true });
    }
    const unknown = await handleAppCall(REQUEST, 'write', {}, notHere);
    expect([unknown.status, JSON.parse(unknown.body).leader]).to.deep.equal([503, LEADER]);
  });

  it('refuses cross-origin writes without a token', async () => {
    const call = async (role: 'read' | 'write', headers: AppRequest['headers']): Promise<number> =>
      (await handleAppCall({ ...REQUEST, headers }, role, {}, () => Promise.resolve(json(200, {})))).status;
    expect(await call('write', { 'sec-fetch-site': 'cross-site' })).to.equal(403);
    expect(await call('write', { 'sec-fetch-site': 'same-site' })).to.equal(403);
    expect(await call('write', { origin: 'http://localhost:3000', host: 'localhost:8001' })).to.equal(403);
    expect(await call('write', { origin: 'http://localhost:8001', host: 'localhost:8001' })).to.equal(200);
    expect(await call('write', { 'sec-fetch-site': 'same-origin' })).to.equal(200);
    expect(await call('write', { 'sec-fetch-site': 'cross-site', authorization: 'Bearer x' })).to.equal(200);
    expect(await call('read', { 'sec-fetch-site': 'cross-site' })).to.equal(200);
  });

  it('checks further roles on demand, and maps error codes to responses', async () => {
    const authorize = (role: string): void => {
      if (role !== 'read') throw new PermissionDeniedError('not for you');
    };
    const denied = await handleAppCall(REQUEST, 'read', { authorize }, async (needs) => {
      await needs('write');
      return json(200, {});
    });
    expect([denied.status, JSON.parse(denied.body).code]).to.deep.equal([403, 'PERMISSION_DENIED']);
    const busy = await handleAppCall(REQUEST, 'read', {}, () => Promise.reject(new OverloadedError('reads')));
    expect([busy.status, JSON.parse(busy.body).code]).to.deep.equal([503, 'OVERLOADED']);
    const bug = new TypeError('a bug');
    const thrown = await handleAppCall(REQUEST, 'read', {}, () => Promise.reject(bug)).catch((error: unknown) => error);
    expect(thrown).to.equal(bug);
  });

  it('says why the node is refused, and asks for no retry there', async () => {
    const error = new StoreRefusedError('n3 runs on a copy [RUNNING_COPY]');
    const { status, headers, body } = await handleAppCall(REQUEST, 'write', {}, () => Promise.reject(error));
    expect([status, headers['retry-after']]).to.deep.equal([503, undefined]);
    expect(JSON.parse(body)).to.include({ code: 'STORE_REFUSED', retryable: false });
    expect(JSON.parse(body).message).to.match(/^n3 runs on a copy\. To recover, run/);
  });

  it('asks for a retry while the node shuts down, and keeps the outcome', async () => {
    for (const outcome of ['not_applied', 'unknown'] as const) {
      const error = new ClosedError('the host', outcome);
      const { status, body } = await handleAppCall(REQUEST, 'read', {}, () => Promise.reject(error));
      expect(status).to.equal(503);
      expect(JSON.parse(body)).to.deep.equal({ code: 'CLOSED', message: error.message, outcome, retryable: true });
    }
  });
});
