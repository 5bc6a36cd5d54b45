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
});
