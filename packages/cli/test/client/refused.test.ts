import { PermissionDeniedError, UnauthenticatedError, UnavailableError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { statusTable } from '../../src/client/status/status-table.js';
import { survey } from '@lolraft/raft-client/internal';

describe('the status of nodes whose request fails', () => {
  it('distinguishes refused from unreachable', async () => {
    const errors: Readonly<Record<string, Error>> = {
      'ws://a:1': new UnauthenticatedError('no token'),
      'ws://b:1': new PermissionDeniedError('not for you'),
      'ws://c:1': new UnavailableError('nobody is there', 'not_applied'),
    };
    const status = (endpoint: string): Promise<never> => Promise.reject(errors[endpoint] ?? new Error(endpoint));
    const lines = statusTable(await survey({ status }, Object.keys(errors))).split('\n');
    expect(lines.slice(1).map((line) => line.replaceAll(/ {2,}/g, '  '))).to.deep.equal([
      '?  ws://a:1  refused  no token: pass a token (--token-file)',
      '?  ws://b:1  refused  not for you',
      '?  ws://c:1  unreachable  nobody is there',
    ]);
  });
});
