import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { freePort, LocalCluster } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { defineApp, start } from 'lolraft';
import { describe, it } from 'mocha';
import { bin } from './support/shell.js';

const app = defineApp({ name: 'counter', state: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });
const node = (...args: string[]) => promisify(execFile)(process.execPath, args);

describe('clusters on one machine are told apart', function () {
  this.timeout(120_000);

  it('by raftctl init, which names the cluster that exists already', async () => {
    await using cluster = new LocalCluster();
    cluster.members = { n1: `ws://127.0.0.1:${await freePort()}` };
    cluster.adopt(await start({ ...cluster.options('n1'), cluster: 'billing', app }));
    const init = (...flags: string[]) => node(bin('raftctl'), 'init', '--endpoints', cluster.members['n1']!, ...flags);
    expect((await init()).stdout).to.match(/exists already.*\nits name is "billing"\n/);
    expect(JSON.parse((await init('--json')).stdout)).to.include({ created: false, name: 'billing' });
  });

  it('in the default log of a process with both', async () => {
    const source = `
      import { defineApp, start } from ${JSON.stringify(import.meta.resolve('lolraft'))};
      const app = defineApp({ name: 'counter', state: () => ({}), commands: { parse: () => JSON.parse('') } });
      for (const cluster of ['shop', 'billing']) {
        const members = { n1: 'ws://127.0.0.1:0' };
        const node = await start({ id: 'n1', cluster, members, storage: 'memory', app });
        await node.commands.parse().catch(({ code }) => console.log(code));
        await node.close();
      }
    `;
    const { stderr } = await node('--input-type=module', '--eval', source);
    expect(stderr)
      .to.match(/^shop\/n1: .*parse/m)
      .and.match(/^billing\/n1: .*parse/m);
  });
});
