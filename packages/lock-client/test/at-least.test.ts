import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { start, watch } from './support/fixture.js';

describe('a lock that is held for at least some time', () => {
  it('counts as not held from an early release on, but is freed only after that time', async () => {
    const { clock, service, client } = start();
    const lock = await client.acquire('job', { atLeastFor: 30_000 });
    await clock.advance(1_000);
    const released = watch(lock.release());
    expect(lock.isHeld).to.equal(false);
    await clock.advance(28_999);
    expect([released.isOpen, service.times('Release')]).to.deep.equal([true, []]);
    await clock.advance(1);
    expect(released).to.deep.include({ isOpen: false, value: undefined });
    expect(released.error).to.equal(undefined);
    expect(service.times('Release')).to.have.lengthOf(1);
  });

  it('is released immediately if that time has passed', async () => {
    const { clock, service, client } = start();
    const lock = await client.acquire('job', { atLeastFor: 5_000 });
    await clock.advance(5_000);
    const released = watch(lock.release());
    await clock.advance(0);
    expect([released.isOpen, service.times('Release').length]).to.deep.equal([false, 1]);
  });

  it('does not delay an aborted release or the closing of the client', async () => {
    const { clock, service, client } = start();
    const lock = await client.acquire('job', { atLeastFor: 600_000 });
    const leaving = new AbortController();
    const released = watch(lock.release({ signal: leaving.signal }));
    leaving.abort();
    await clock.advance(0);
    expect(released.error).to.include({ code: 'ABORTED' });
    const closing = watch(client.close());
    await clock.advance(100);
    expect([closing.isOpen, service.times('CloseSession').length]).to.deep.equal([false, 1]);
  });

  it('is rejected if the time is invalid', async () => {
    const { client } = start();
    for (const atLeastFor of [-1, Number.NaN, Infinity]) {
      const error = await client.acquire('job', { atLeastFor }).catch((thrown: unknown) => thrown);
      expect(error).to.be.instanceOf(InvalidArgumentError);
    }
  });
});
