import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { UnauthenticatedError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { OnlineCall } from '../src/command.js';
import { surveyNodes } from '../src/online/nodes.js';
import { TestCluster } from './support/cluster.js';

describe('the output of raftctl about a cluster', function () {
  it('is valid input for plan and apply, as an editable file and as JSON', async () => {
    await using cluster = await TestCluster.start(`raftctl ${Math.random()}`);
    const folder = await mkdtemp(path.join(tmpdir(), 'lol-members-'));
    try {
      expect((await cluster.ctl(['prioritize', 'n2', '10'])).code).to.equal(0);
      expect((await cluster.ctl(['demote', 'n3'])).code).to.equal(0);
      const file = path.join(folder, 'cluster.json');
      for (const how of ['--as-file', '--json']) {
        const { code, out } = await cluster.ctl(['members', how]);
        expect(code).to.equal(0);
        await writeFile(file, out);
        const plan = await cluster.ctl(['plan', file, '--exit-code']);
        expect(plan, how).to.deep.equal({ code: 0, out: 'the membership is as declared', err: '' });
        await writeFile(file, out.replace('mem:n3', 'mem:elsewhere'));
        expect((await cluster.ctl(['plan', file, '--exit-code'])).code, how).to.equal(2);
      }
      const { clusterId } = await cluster.leaderStatus();
      expect((await cluster.ctl(['members', '--as-file'])).out.split('\n')).to.deep.equal([
        '{',
        `  "cluster": "${clusterId}",`,
        '  "members": [',
        '    {"id":"n1","address":"mem:n1"},',
        '    {"id":"n2","address":"mem:n2","priority":10},',
        '    {"id":"n3","address":"mem:n3","role":"learner"}',
        '  ]',
        '}',
      ]);
    } finally {
      await rm(folder, { recursive: true });
    }
  });

  it('says that a token is needed, if nothing else is wrong', async () => {
    const status = (): Promise<never> => Promise.reject(new UnauthenticatedError('no token'));
    const call = { client: { status }, endpoints: ['ws://n1:1'] } as unknown as OnlineCall;
    const error = await surveyNodes(call).catch((thrown: unknown) => thrown);
    expect(error).to.include({
      code: 'UNAUTHENTICATED',
      message: 'ws://n1:1 requires authentication (--token-file): no token',
    });
  });
});
