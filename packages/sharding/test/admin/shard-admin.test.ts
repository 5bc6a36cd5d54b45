import { AppError, RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { BUSY } from '../../src/directory/change-map.js';
import { Hosts } from '../support/hosts.js';

describe('ShardAdmin', function () {
  this.timeout(120_000);

  async function started(ids: readonly string[]): Promise<Hosts> {
    const hosts = new Hosts(['h1'], { replicas: 1, policy: { automatic: false } });
    await hosts.start(ids);
    await hosts.untilHealthy(1, ({ map }) => ids.every((id) => map.hosts[id]?.store !== undefined));
    return hosts;
  }
  const codeOf = (call: Promise<unknown>): Promise<unknown> =>
    call.catch((error: unknown) => {
      if (error instanceof AppError) return error.appCode;
      return error instanceof RaftError ? error.code : error;
    });

  it('joins a running move only if it has the same goal, and otherwise waits for its end', async () => {
    await using hosts = await started(['h1', 'h2', 'h3']);
    const { admin } = hosts;
    const range = { from: 't' };
    // The move cannot end while its target is down.
    await hosts.stop('h2');
    await hosts.directory('h1').change({ type: 'move', range, to: ['h2'] });
    const atOnce = { timeout: 0 };
    expect(await codeOf(admin.move(range, ['h3'], atOnce))).to.equal(BUSY);
    expect(await codeOf(admin.move(range, 'main', atOnce))).to.equal(BUSY);
    expect(await codeOf(admin.split('t', { hosts: ['h3'], ...atOnce }))).to.equal(BUSY);
    expect(await codeOf(admin.move(range, ['h2'], atOnce))).to.equal('DEADLINE_EXCEEDED');
    const [{ shards, groups }] = await Promise.all([admin.move(range, ['h3']), hosts.start(['h2'])]);
    expect(groups[shards[1]?.group ?? '']?.hosts).to.deep.equal(['h3']);

    await hosts.stop('h3');
    await hosts.directory('h1').change({ type: 'move', range, to: 'main' });
    expect(await codeOf(admin.move(range, ['h2'], atOnce)), 'during a merge').to.equal(BUSY);
    expect(await codeOf(admin.split('t', atOnce)), 'during a merge').to.equal(BUSY);
  });

  it('makes an automatic split permanent by a split at the same key', async () => {
    await using hosts = await started(['h1']);
    const { epoch } = await hosts.admin.map();
    await hosts.directory('h1').change({ type: 'split', range: { from: 't' }, to: ['h1'], expected: epoch });
    const before = await hosts.untilMap('is split', ({ moves }) => moves.length === 0);
    expect(before.automaticSplits).to.deep.equal(['t']);
    expect(await hosts.admin.split('t')).to.deep.include({ shards: before.shards, automaticSplits: [] });
  });
});
