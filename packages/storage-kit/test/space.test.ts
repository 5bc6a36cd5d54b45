import { tmpdir } from 'node:os';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { SpaceGuard } from '../src/index.js';

describe('the space guard', () => {
  it('counts the bytes that it admits', async () => {
    const guard = new SpaceGuard(tmpdir(), 0);
    expect(await guard.refreshAndTryAdmit(0)).to.equal(true);
    expect(guard.tryAdmit(guard.free)).to.equal(true);
    expect(guard.tryAdmit(1)).to.equal(false);
  });

  it('keeps the reserve free', async () => {
    const guard = new SpaceGuard(tmpdir(), 2 ** 70);
    expect(await guard.refreshAndTryAdmit(1)).to.equal(false);
    expect(guard.refusal().message).to.include(`${tmpdir()}, and ${2 ** 50} MiB are kept in reserve`);
  });
});
