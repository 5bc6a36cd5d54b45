import { expect } from 'chai';
import { describe, it } from 'mocha';
import { confirmKill } from '../src/confirm-kill.js';
import type { Kill } from '../src/suites.js';

const HANG: Kill = { by: 'test', project: 'packages/a', file: 'a.test', title: 'it', how: 'hangs' };

/** Confirms a test that takes these milliseconds. Also returns the timeouts of its runs with the mutant. */
async function confirm(withMutant: number, withoutMutant: number) {
  const timeouts: number[] = [];
  const kill = await confirmKill(
    (timeoutMs) => {
      timeouts.push(timeoutMs);
      return Promise.resolve(withMutant > timeoutMs ? HANG : undefined);
    },
    () => Promise.resolve({ milliseconds: withoutMutant }),
  );
  return { kill, timeouts };
}

describe('a test that times out with a mutant', () => {
  it('kills it after one short run, if the test is quick without it', async () => {
    expect(await confirm(Infinity, 100)).to.deep.equal({ kill: HANG, timeouts: [10_000] });
  });

  it('does not kill it, if the test is as slow without it', async () => {
    expect(await confirm(12_000, 12_000)).to.deep.equal({ kill: undefined, timeouts: [10_000, 48_000] });
  });

  it('kills it, if a slow test also times out with more time', async () => {
    expect(await confirm(Infinity, 12_000)).to.deep.equal({ kill: HANG, timeouts: [10_000, 48_000] });
  });

  it('is an error, if the test fails without it', async () => {
    const confirming = confirmKill(
      () => Promise.resolve(HANG),
      () => Promise.resolve({ failure: 'on purpose' }),
    );
    expect(await confirming.catch(String)).to.match(/fails without any mutant too.*on purpose/);
  });
});
