import { systemClock, UnavailableError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { renewHost } from '../../src/admin/renew-host.js';
import { type Facts, mapOf, viewOf } from '../support/reports.js';

describe('the renewal of a host', () => {
  it('says why its last attempt has failed', async () => {
    const change: Facts['change'] = (report) => (report.id === 'h3' ? { ...report, replicas: [] } : report);
    const view = viewOf(mapOf(3), { change });
    const fail = (): Promise<never> => Promise.reject(new UnavailableError('the disk is full', 'not_applied'));
    const clients = { groups: { call: fail }, directory: { change: fail, read: fail } };
    const options = { view: () => Promise.resolve(view), clock: systemClock(), timeout: 1, signal: undefined };
    const error = await renewHost('h3', { ...clients, ...options }).catch(String);
    expect(error).to.include('main: it is missing, and the last attempt failed: the disk is full');
  });

  it('does not succeed while a replica has no state', async () => {
    const done = (): Promise<never> => Promise.reject(new UnavailableError('nothing to do', 'not_applied'));
    const clients = { groups: { call: done }, directory: { change: done, read: done } };
    for (const [state, reason] of [
      [{ stateProblem: 'it cannot read its snapshot' }, 'main: it cannot read its snapshot'],
      [{ isLoading: true }, 'main: it is loading a snapshot'],
    ] as const) {
      const change: Facts['change'] = (report) =>
        report.id === 'h3' ? { ...report, replicas: report.replicas.map((each) => ({ ...each, ...state })) } : report;
      const view = () => Promise.resolve(viewOf(mapOf(3), { change }));
      const options = { view, clock: systemClock(), timeout: 1, signal: undefined };
      expect(await renewHost('h3', { ...clients, ...options }).catch(String)).to.include(reason);
    }
  });
});
