import { expect } from 'chai';
import { describe, it } from 'mocha';
import { start } from './support/fixture.js';

describe('waiting calls below cluster version 11', () => {
  it('keep their order when they are queued again in a new session', async () => {
    const { clock, service, client } = start();
    const session = await client.session();
    const held = await client.acquire('jobs', { session });
    const served: number[] = [];
    for (const [at, options] of [{}, { signal: new AbortController().signal }, {}].entries()) {
      void client.using('jobs', () => served.push(at), options);
      await clock.advance(10);
    }
    for (const id of [...service.sessions.keys()]) if (id !== session.id) service.expire(id);
    await clock.advance(5_000);
    await held.release();
    await clock.advance(100);
    expect(served).to.deep.equal([0, 1, 2]);
  });
});
