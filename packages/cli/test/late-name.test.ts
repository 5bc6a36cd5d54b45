import dns from 'node:dns';
import { AbortedError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { pino } from 'pino';
import { checkSettings, serve } from '../src/node.js';
import { PLAIN } from './support/plain-app.js';

describe('a server that waits for its host name to resolve', () => {
  const { lookup } = dns;
  afterEach(() => Object.assign(dns, { lookup }));

  it('logs that, and ends at a signal', async () => {
    const error = Object.assign(new Error('getaddrinfo ENOTFOUND'), { code: 'ENOTFOUND' });
    const unknown = (...what: unknown[]) => setImmediate(what.at(-1) as (error: Error) => void, error);
    Object.assign(dns, { lookup: unknown });
    const end = new AbortController();
    const log = pino({}, { write: (line) => (line.includes('Waiting up to') ? end.abort() : undefined) });
    const members = { n1: 'ws://late.test:7001' };
    const settings = checkSettings(PLAIN, { id: 'n1', members, storage: 'memory', insecure: true });
    const started = performance.now();
    expect(await serve(PLAIN, settings, log, end.signal).catch((why: unknown) => why)).to.be.instanceOf(AbortedError);
    expect(performance.now() - started, 'less than the time limit of the wait').to.be.below(60_000);
  });
});
