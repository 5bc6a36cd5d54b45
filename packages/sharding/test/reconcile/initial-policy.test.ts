import type { RaftHost } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Hosts } from '../support/hosts.js';

describe('the initial policy', () => {
  it('survives a setting that is changed as early as possible', async () => {
    await using hosts = new Hosts(['h1', 'h2', 'h3'], { policy: { maxChanges: 2 }, times: { interval: 1_000 } });
    await hosts.start(['h1', 'h2', 'h3']);
    await hosts.admin.founded();
    const { policy } = await hosts.admin.configure({ replaceAfter: 15_000 });
    expect(policy).to.deep.equal({ automatic: true, maxChanges: 2, replaceAfter: 15_000 });
  });

  it('is set by hosts that have not noted the empty map', async () => {
    const ids = ['h1', 'h2', 'h3'];
    await using hosts = new Hosts(ids);
    const prepare = (host: RaftHost): void => void (host.writeNote = () => Promise.resolve());
    await Promise.all(ids.map((id) => hosts.startNode(id, { prepare, times: { interval: 10_000 } })));
    await hosts.untilMap('exists', ({ epoch }) => epoch > 0);
    await Promise.all(ids.map((id) => hosts.stop(id)));
    await Promise.all(['h2', 'h3'].map((id) => hosts.startNode(id, { policy: { maxChanges: 2 } })));
    const { policy } = await hosts.untilMap('has a policy', (map) => map.policy !== undefined);
    expect(policy).to.deep.equal({ automatic: true, maxChanges: 2 });
  });
});
