import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { connectionOf } from '@lolraft/cli';
import { RaftClient } from '@lolraft/raft-client';
import { RaftError } from '@lolraft/raft-core';
import { run } from '@lolraft/raftctl';
import { type Command, ends, ProcessCluster, quickProgram, until } from '@lolraft/tool-process-kit';
import { createToken, WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { after, afterEach, before, beforeEach, describe, it } from 'mocha';
import type { GroupNodeOptions } from './support/group-node.js';

const IDS = ['n1', 'n2', 'n3'];
const expires = Date.now() + 365 * 86_400_000;
const [writer, admin] = [createToken('writer', 'write', expires), createToken('admin', 'admin', expires)];
const access = { tokens: [writer.record, admin.record], certificates: [], anonymous: undefined };

/** Three processes with groups, and the clients of a test. */
class Nodes implements AsyncDisposable {
  readonly processes = new ProcessCluster({ isReady: (_, output) => output.includes('the program runs') });
  /** The latest line of progress that raftctl has shown. */
  progress = '';
  #program = '';
  #client: RaftClient | undefined;

  async open(): Promise<this> {
    this.#program = await quickProgram(new URL('support/group-node.js', import.meta.url));
    await this.processes.add(...IDS);
    return this;
  }

  path(name: string): string {
    return path.join(this.processes.folder, name);
  }

  command(id: string, more: Partial<GroupNodeOptions> = {}): Command {
    const members = Object.fromEntries(this.processes.nodes.map((node) => [node.id, node.address]));
    const own = { id, folder: this.processes.node(id).dataDir, blocks: this.path(`blocks-${id}`) };
    const shared = { cluster: 'tenants', members, groups: [], access, credential: admin.token, timeout: 60_000 };
    return [process.execPath, this.#program, JSON.stringify({ ...own, ...shared, ...more })];
  }

  /** Starts or restarts all nodes, which wait for `init` if they are empty. */
  async launchAll(options: Partial<GroupNodeOptions> = {}): Promise<void> {
    await Promise.all(IDS.map((id) => this.processes.kill(id)));
    for (const id of IDS) await this.processes.launch(id, this.command(id, { bootstrap: 'manual', ...options }));
  }

  /** @returns a function that ends the block. */
  block(id: string, group: string): () => void {
    const file = this.processes.file(`blocks-${id}-${group}`, '');
    return () => rmSync(file);
  }

  group(id: string): RaftClient {
    const options = { endpoints: this.processes.addresses, credential: admin.token, timeout: 60_000 };
    return (this.#client ??= new RaftClient({ transport: new WsClientTransport(), ...options })).group(id);
  }

  async read(group: string): Promise<string> {
    return Buffer.from((await this.group(group).read(new Uint8Array())).value).toString();
  }

  /** Waits until the node runs a replica of the group. */
  runs(id: string, group: string): Promise<void> {
    const status = () => this.group(group).status(this.processes.node(id).address, { timeout: 1_000 });
    return until(async () => (await errorOf(status())) === undefined, `${id} runs ${group}`);
  }

  async raftctl(...args: string[]): Promise<{ code: number; said: string }> {
    const lines: string[] = [];
    const print = (line: string): void => void lines.push(line);
    const terminal = {
      isWatched: false,
      canAsk: false,
      drained: () => Promise.resolve(),
      print,
      note: print,
      progress: (line = '') => void (this.progress = line),
      ask: () => Promise.resolve(''),
    };
    const token = this.processes.file('token', admin.token);
    // The tests rely on n1 as the node that gets the backup.
    const endpoints = args[0] === 'init' ? this.processes.node('n1').address : this.processes.addresses.join();
    const flags = ['--endpoints', endpoints, '--token-file', token];
    const code = await ends(run([...args, ...flags], { terminal, connect: connectionOf }), args.join(' '), 60_000);
    return { code, said: lines.join('\n') };
  }

  /** @returns what the command has said. */
  async expects(result: 'success' | 'failure', ...args: string[]): Promise<string> {
    const { code, said } = await this.raftctl(...args);
    expect(code === 0 ? 'success' : 'failure', said).to.equal(result);
    return said;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client?.close();
    await this.processes[Symbol.asyncDispose]();
  }
}

async function errorOf(call: Promise<unknown>): Promise<RaftError | undefined> {
  try {
    await call;
    return undefined;
  } catch (error) {
    if (error instanceof RaftError) return error;
    throw error;
  }
}

describe('groups, with processes that are killed', function () {
  this.timeout(180_000);
  let source: Nodes;
  let nodes: Nodes;
  /** The first has `anna` and `bert` on all nodes. The others also have `solo`, which only n3 runs. */
  let [backup, withSolo, archive] = ['', '', ''];

  before(async () => {
    source = await new Nodes().open();
    [backup, withSolo, archive] = [source.path('backup'), source.path('with-solo'), source.path('archive')];
    mkdirSync(archive);
    const options = { groups: ['anna', 'bert'], backup: { to: archive, logInterval: 200 } };
    await source.processes.startAll(({ id }) => source.command(id, options));
    for (const group of options.groups) await source.group(group).write(Buffer.from(`of ${group}`));
    await source.expects('success', 'snapshot', 'save', backup);
    await source.processes.restart('n3', source.command('n3', { ...options, creates: ['solo'] }));
    await source.group('solo').write(Buffer.from('of solo'));
    await source.expects('success', 'snapshot', 'save', withSolo);
    await until(async () => {
      const { code, said } = await source.raftctl('archive', 'verify', archive);
      return code === 0 && said.includes('solo');
    }, 'all are archived');
    for (const id of IDS) await source.processes.kill(id);
  });
  after(() => source[Symbol.asyncDispose]());
  beforeEach(async () => void (nodes = await new Nodes().open()));
  afterEach(() => nodes[Symbol.asyncDispose]());

  it('acknowledge no write in a restore before they have their voters, so one lost disk loses none', async () => {
    const unblocks = ['n2', 'n3'].map((id) => nodes.block(id, 'anna'));
    await nodes.launchAll();
    const restoring = nodes.raftctl('init', '--from', backup);
    const refusesWrites = async (): Promise<void> => {
      await nodes.runs('n1', 'anna');
      const error = await errorOf(nodes.group('anna').write(Buffer.from('early'), { timeout: 2_500 }));
      expect(error).to.include({ outcome: 'not_applied' });
    };
    await refusesWrites();
    await nodes.processes.kill('n1');
    await nodes.processes.launch('n1');
    await refusesWrites();
    // With the stores in this record, the other members would begin empty, and could elect one of them.
    const options = { node: nodes.processes.node('n1').address };
    const report = await nodes.group('main').call('lol.groups.v1.Groups', 'Report', Buffer.from('anna'), options);
    const { membership } = JSON.parse(Buffer.from(report).toString()) as { membership: { members: object[] } };
    expect(membership.members.map((member) => 'store' in member)).to.deep.equal([false, false, false]);

    for (const unblock of unblocks) unblock();
    await nodes.group('anna').write(Buffer.from('acknowledged'));
    const { code, said } = await restoring;
    expect([code, said.includes('2 groups are restored')], said).to.deep.equal([0, true]);
    await nodes.processes.kill('n1');
    nodes.processes.wipe('n1');
    expect([await nodes.read('anna'), await nodes.read('bert')]).to.deep.equal(['acknowledged', 'of bert']);
  });

  it('are restored with the role write, or the restore names the missing right, and goes on with it', async () => {
    await nodes.launchAll({ credential: writer.token });
    const at = ['--from', withSolo];
    expect(await nodes.expects('failure', 'init', ...at)).to.match(/lacks the rights to restore group solo.*admin/);
    for (const id of IDS) for (const group of ['anna', 'bert']) await nodes.runs(id, group);
    expect(await nodes.expects('failure', 'status')).to.include('lacks the rights to restore group solo');
    await nodes.launchAll();
    expect(await nodes.expects('success', 'init', ...at)).to.include('3 groups are restored');
    const { members } = (await nodes.group('solo').status()).membership;
    expect([members.map(({ id }) => id), await nodes.read('solo')]).to.deep.equal([['n3'], 'of solo']);
  });

  it('are named as missing after the loss of the disk with the backup, until the operator gives them up', async () => {
    nodes.block('n1', 'bert');
    await nodes.launchAll();
    const first = nodes.raftctl('init', '--from', backup);
    for (const id of IDS) await nodes.runs(id, 'anna');
    await nodes.group('anna').write(Buffer.from('later'));
    // A command that loses its node before it waits for the groups fails with another message.
    await until(() => nodes.progress.includes('groups are left'), 'init waits for the groups');
    // Only the disks of n2 and n3 remember the backup.
    await Promise.all(IDS.map((id) => nodes.processes.kill(id)));
    nodes.processes.wipe('n1');
    await nodes.launchAll();
    // Until n1 has rejoined the cluster, it refuses the backup, because n2 has data.
    await nodes.runs('n1', 'main');
    for (const { code, said } of await Promise.all([first, nodes.raftctl('init', '--from', backup)])) {
      expect(code, said).not.to.equal(0);
      expect(said, said).to.include('missing groups: bert').and.to.include('empty directories');
    }
    expect(await nodes.expects('failure', 'status')).to.include('the restore lacks group bert');
    expect(await nodes.expects('failure', 'complete-restore')).to.match(/these groups: bert$[^]*--yes/m);
    await nodes.expects('success', 'complete-restore', '--yes');
    await until(async () => (await nodes.raftctl('status')).code === 0, 'the cluster is healthy');
    expect(await nodes.expects('failure', 'init', '--from', backup)).to.include('missing groups: bert');
    expect(await nodes.read('anna')).to.equal('later');
  });

  it('come from an archive with a warning about their age, and with no advice to add a member', async () => {
    await nodes.launchAll();
    const said = await nodes.expects('success', 'init', '--from', archive);
    expect(said).to.match(/warning: .* after their last backups are not restored.* is of \d{4}-/);
    await nodes.expects('success', 'status');
    for (const id of IDS) expect(nodes.processes.log(id)).not.to.match(/raftctl add|notMember/);
  });

  it('are not found once they are deleted, although a node is down', async () => {
    await nodes.processes.startAll(({ id }) => nodes.command(id, { groups: ['anna'] }));
    await nodes.group('anna').write(Buffer.from('a'));
    await nodes.processes.kill('n3');
    await nodes.processes.restart('n1', nodes.command('n1', { deletes: ['anna'] }));
    const options = { timeout: 10_000 };
    const errors = await Promise.all([
      errorOf(nodes.group('anna').write(Buffer.from('b'), options)),
      errorOf(nodes.group('anna').read(new Uint8Array(), options)),
      errorOf(nodes.group('anna').read(new Uint8Array(), { ...options, level: 'local' })),
    ]);
    expect(errors.map((error) => error?.code)).to.deep.equal(Array.from(errors, () => 'GROUP_NOT_FOUND'));
  });
});
