import { getEventListeners } from 'node:events';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { linkSignal, onAbort, raceAbort } from '../../src/internal/abort.js';

describe('onAbort', () => {
  it('reports a later or earlier abort unless it is removed, and leaves no listener', () => {
    const source = new AbortController();
    const calls: string[] = [];
    onAbort(undefined, () => calls.push('no signal'))();
    onAbort(source.signal, () => calls.push('before'));
    onAbort(source.signal, () => calls.push('removed'))();
    expect(calls).to.deep.equal([]);
    source.abort();
    onAbort(source.signal, () => calls.push('after'));
    expect(calls).to.deep.equal(['before', 'after']);
    expect(getEventListeners(source.signal, 'abort')).to.deep.equal([]);
  });
});

describe('linkSignal', () => {
  it('forwards the reason of a later or earlier abort, unless it is unlinked', () => {
    const source = new AbortController();
    const [before, unlinked, after] = [new AbortController(), new AbortController(), new AbortController()];
    linkSignal(source.signal, before);
    linkSignal(source.signal, unlinked)();
    source.abort('stop');
    linkSignal(source.signal, after);
    expect([before, unlinked, after].map(({ signal }): unknown => signal.reason)).to.deep.equal([
      'stop',
      undefined,
      'stop',
    ]);
  });
});

describe('raceAbort', () => {
  it('settles as the promise does, and leaves no listener', async () => {
    const { signal } = new AbortController();
    expect(await raceAbort(Promise.resolve(1), signal)).to.equal(1);
    expect(await raceAbort(Promise.reject(new Error('bad')), signal).catch(String)).to.equal('Error: bad');
    expect(getEventListeners(signal, 'abort')).to.deep.equal([]);
  });

  it('rejects on a later or earlier abort', async () => {
    const source = new AbortController();
    const race = (): Promise<unknown> =>
      raceAbort(new Promise(() => undefined), source.signal).catch((error: unknown) => error);
    const pending = race();
    source.abort();
    for (const error of [await pending, await race()])
      expect(error).to.include({ code: 'ABORTED', outcome: 'not_applied' });
  });
});
