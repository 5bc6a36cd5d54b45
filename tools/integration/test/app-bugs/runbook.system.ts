import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from 'lolraft';
import { describe, it } from 'mocha';
import { blocksOf } from '../support/pages/pages.js';
import { calls } from './apps.js';
import { failure, startService } from './service.js';

const RAFTCTL = fileURLToPath(new URL('../../bin/raftctl.cjs', import.meta.resolve('@lolraft/raftctl')));
const BLOCKS = blocksOf('docs/runbooks/bad-command.md');
const [HANGS = '', CRASHES = ''] = BLOCKS.find(({ language }) => language === 'text')!.text.split('\n');

type Service = Awaited<ReturnType<typeof startService<'calls'>>>;

interface NamedEntry {
  readonly index: string;
  readonly checksum: string;
}

/** Sends a bad command, and stops its client once a majority has printed the line of the page. */
async function entryOf(service: Service, name: 'loop' | 'allocate', line: string): Promise<NamedEntry> {
  await using caller = connect(calls, service.cluster.addresses, { timeout: 120_000 });
  void failure(name === 'loop' ? caller.commands.loop(0) : caller.commands.allocate());
  const { cluster } = service;
  const pattern = line.replace('plan', name).replace('57 (checksum 9f3a61c2)', '(\\d+ \\(checksum \\w+)\\)');
  const patternOf = (id: string) => new RegExp(pattern.replace('n1', id));
  const named = () => cluster.nodes.flatMap(({ id }) => patternOf(id).exec(cluster.log(id))?.[1] ?? []);
  // The last node may never learn that the entry is committed.
  await service.supervise(until(() => named().length > cluster.nodes.length / 2, service.output));
  const entries = named();
  expect(new Set(entries).size).to.equal(1);
  const [index = '', checksum = ''] = entries[0]!.split(' (checksum ');
  return { index, checksum };
}

/** As the page says, such a member needs no change. */
function unlessLogEndsEarlier(error: unknown): { stdout: string } {
  const [, last, index] = /holds entries \d+ to (\d+), not (\d+)/.exec((error as { stderr: string }).stderr) ?? [];
  if (Number(last) < Number(index)) return { stdout: '' };
  throw error;
}

async function followRunbook({ cluster }: Service, { index, checksum }: NamedEntry, group = 'main'): Promise<void> {
  const env = { ...process.env, RAFTCTL_ENDPOINTS: cluster.addresses.join() };
  const functions = `raftctl() { "${process.execPath}" "${RAFTCTL}" "$@"; }; systemctl() { echo "systemctl $1"; }`;
  for (const { text } of BLOCKS.filter(({ language }) => language === 'sh'))
    for (const { id, dataDir } of cluster.nodes.slice(0, text.startsWith('# on each node') ? undefined : 1)) {
      const script = text
        .replace('INDEX', index)
        .replace('CHECKSUM', checksum)
        .replace('GROUP', group)
        .replaceAll('/var/lib/shop', dataDir);
      const { stdout } = await promisify(execFile)('bash', ['-ec', `${functions}\n${script}`], {
        env,
        timeout: 120_000,
      }).catch(unlessLogEndsEarlier);
      if (stdout.includes('systemctl kill')) await cluster.kill(id);
      if (stdout.includes('systemctl start')) await cluster.launch(id);
    }
}

describe('the runbook for a bad command in a log of calls', function () {
  this.timeout(300_000);

  it('leads from hanging nodes to a serving cluster', async () => {
    await using service = await startService('calls', ['n1', 'n2', 'n3']);
    await service.client.commands.add();
    await followRunbook(service, await entryOf(service, 'loop', HANGS));
    expect(service.output()).not.to.include('the previous process has ended');
    expect(await service.client.commands.add()).to.equal(2);
  });

  it('leads from a node that crashes at each start to a serving one', async () => {
    await using service = await startService('calls');
    await service.client.commands.add();
    const slow = service.client.commands.waitForFile(`${service.cluster.folder}/go`);
    await service.logged(/waitForFile at index \d+ .* has blocked/);
    service.cluster.file('go', '');
    await Promise.all([slow, service.logged(/waitForFile at index \d+ .* has ended/)]);
    const entry = await entryOf(service, 'allocate', CRASHES);
    await until(() => !service.cluster.node('n1').process!.isRunning, 'the replay crashes too');
    expect(await failure(followRunbook(service, entry, 'shard-2'))).to.match(/no group .*shard-2/);
    const earlier = { ...entry, index: String(Number(entry.index) - 1) };
    expect(await failure(followRunbook(service, earlier))).to.include(`skip entry ${entry.index} with`);
    await followRunbook(service, entry);
    expect(await service.client.commands.add()).to.equal(2);
  });
});
