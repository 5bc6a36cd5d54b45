import process from 'node:process';
import { UnavailableError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { withWaitReports, type WaitingClient } from '../../src/client/waits.js';

describe('a command that reports why it is waiting', function () {
  this.timeout(30_000);

  it('queries many nodes at once without a Node.js warning', async () => {
    const warnings: string[] = [];
    const onWarning = ({ name }: Error): void => void warnings.push(name);
    const client: WaitingClient = {
      status(_, { signal }) {
        signal.addEventListener('abort', () => undefined);
        return Promise.reject(new UnavailableError('refused', 'not_applied'));
      },
    };
    const endpoints = Array.from({ length: 20 }, (_, i) => `mem:n${i}`);
    let report: (line: string) => void = () => undefined;
    const reported = new Promise<string>((resolve) => {
      report = resolve;
    });
    process.on('warning', onWarning);
    try {
      expect(await withWaitReports(client, endpoints, report, () => reported)).to.include('no node responds');
      // Node.js emits a warning in the next tick.
      await new Promise(setImmediate);
    } finally {
      process.off('warning', onWarning);
    }
    expect(warnings).to.not.include('MaxListenersExceededWarning');
  });
});
