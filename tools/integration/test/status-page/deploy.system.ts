import { execFile } from 'node:child_process';
import type { NodeStatus } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { bin } from '../support/shell.js';
import { BAD, startBuild } from './deploy.js';
import { Nodes } from './nodes.js';

/** The output, whatever the exit code is. */
function raftctl(nodes: Nodes, ...args: string[]): Promise<string> {
  const words = [bin('raftctl'), ...args, '--endpoints', nodes.node('n3').address];
  return new Promise((resolve) => void execFile(process.execPath, words, (_, out, errors) => resolve(out + errors)));
}

async function matches(read: () => Promise<string>, ...patterns: RegExp[]): Promise<void> {
  let text = '';
  const holds = async (): Promise<boolean> => {
    text = await read();
    return patterns.every((pattern) => pattern.test(text));
  };
  await until(holds, () => `${patterns.join(' and ')} match:\n${text}`);
}

describe('a deploy', function () {
  this.timeout(240_000);

  it('shows in status and on the page, node by node', async () => {
    await using nodes = await Nodes.plan(3);
    const status = (): Promise<string> => raftctl(nodes, 'status');
    const page = async (): Promise<string> => (await (await fetch(nodes.url('n3'))).text()).replaceAll(/<.*?>/g, ' ');
    const replace = async (id: string, ...migrations: string[]): Promise<void> => {
      await nodes.kill(id);
      await startBuild(nodes, id, ...migrations);
    };
    await Promise.all(nodes.ids.map((id) => startBuild(nodes, id, 'first')));
    await matches(status, /SNAPSHOT +READY +MIGRATION +NOTE/, /(^n\d .* yes +first\n){3}/m, /1 more node may fail/);

    await replace('n1', 'first', BAD);
    await matches(status, /^n1 .* no +<img src=x>bad \(failed\)/m, /^n2 .* yes +first$/m, /no more nodes may fail/);
    await matches(
      page,
      /n1 +not serving .* no +&(lt|#60);img src=x&(gt|#62);bad \(failed\)/,
      /n2 +up .* yes +first/,
      /no more nodes may fail/,
    );
    expect(await raftctl(nodes, 'can-stop', 'n2')).to.include('the build of another node cannot serve');
    const json = JSON.parse(await raftctl(nodes, 'status', '--json')) as {
      mayFail: number;
      nodes: { status: NodeStatus }[];
    };
    expect(json.mayFail).to.equal(0);
    expect(json.nodes.find((node) => node.status.id === 'n1')?.status).to.deep.include({
      ready: false,
      lastMigration: { name: BAD, state: 'failed' },
    });

    await replace('n1', 'other');
    await matches(status, /^n1 .* no +other \(conflict\)/m);
    await replace('n1', 'first', 'slow');
    await matches(status, /^n1 .* no +slow \(running\)/m, /no more nodes may fail/);
    nodes.node('n1').process?.kill('SIGHUP');
    await matches(status, /^n1 .* yes +slow$/m, /^n2 .* yes +first$/m, /1 more node may fail/);
    await matches(page, /n1 +up .* yes +slow/, /1 more node may fail/);

    // Readiness covers more than the build.
    await Promise.all([nodes.kill('n1'), nodes.kill('n2')]);
    await matches(status, /^n3 .* no +first/m);
  });
});
