import { type Expiry, type LeaseInfo, LeaseKeeper } from '@lolraft/app/parts';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type AppHost, type CommandContext, type GroupLead, jsonCodec, start, typedApp } from '../../src/index.js';
import { freeMembers, testNodes } from '../support/cluster.js';
import { Journal } from './support.js';

const TTL = 1_000;
type Command = { join: string } | Expiry<string>;
const codec = jsonCodec<Command, null, null, string[]>();

/** The example app of the reference. Its snapshots are empty, because no test of it takes one. */
function orchestrator() {
  const workers = new Map<string, LeaseInfo>();
  let keeper: LeaseKeeper<string>;
  function apply(command: Command, { index, term }: CommandContext) {
    if ('join' in command) workers.set(command.join, { epoch: index, ttl: TTL });
    else if (command.term === term)
      for (const { id, epoch } of command.leases) if (workers.get(id)?.epoch === epoch) workers.delete(id);
    return null;
  }
  function attachToHost(host: AppHost) {
    const expire = (expiry: Expiry<string>) => host.write(codec.command.encode(expiry));
    keeper = LeaseKeeper.attach(host, { terms: (id) => workers.get(id), ids: () => workers.keys(), expire });
  }
  const handle = async (id: Uint8Array) => Buffer.from(String(await keeper.keepAlive([Buffer.from(id).toString()])));
  const servicesToMount = [
    { name: 'jobs.Workers', methods: { Beat: { kind: 'unary', role: 'write', handle } } },
  ] as const;
  const app = { apply, query: () => [...workers.keys()], install() {}, snapshot: () => ({ read: () => [] }) };
  return { ...typedApp(app, codec), attachToHost, servicesToMount };
}

describe('the leader of a RaftApp', () => {
  const nodes = testNodes();
  const base = (id = 'n1') => ({ ...nodes.options(id), cluster: 'journal' });

  it('runs work for each group, reports its errors, and ends it at a close', async () => {
    const reports: string[] = [];
    const onError = (error: unknown, { kind, name }: { kind: string; name: string }) =>
      reports.push(`${kind} ${name} ${(error as Error).message}`);
    const node = nodes.adopt(await start({ ...base(), app: () => new Journal(), groups: [], onError }));
    const leads: GroupLead[] = [];
    node.lead(function schedule(lead) {
      if (leads.push(lead) === 1) throw new Error('no database');
    });
    await until(() => leads.length === 2, 'the second attempt');
    await node.createGroup('later');
    await until(() => leads.length === 3, 'the work of the new group');
    await node.close();
    expect(leads.map(({ group }) => group)).to.deep.equal(['main', 'main', 'later']);
    expect(leads.every(({ signal }) => signal.aborted)).to.equal(true);
    expect(reports).to.deep.equal(['lead schedule no database']);
    expect(nodes.output).to.contain('no database');
  });

  it('runs no work in a drill', async () => {
    const node = nodes.adopt(await start({ ...base(), app: () => new Journal(), drill: true }));
    let runs = 0;
    node.lead(() => runs++);
    await new Promise((resolve) => node.raft.lead(resolve));
    expect(runs).to.equal(0);
  });

  it('expires only the workers without heartbeats, also at the next leader', async () => {
    const members = await freeMembers(['n1', 'n2']);
    const [node] = await Promise.all(
      ['n1', 'n2'].map(async (id) => nodes.adopt(await start({ ...base(id), members, app: orchestrator }))),
    );
    const beat = async (id: string) =>
      Number(Buffer.from(await node!.client.call('jobs.Workers', 'Beat', Buffer.from(id), { idempotent: true })));
    await node!.write({ join: 'alive' });
    for (const transfers of [false, true]) {
      await node!.write({ join: 'silent' });
      if (transfers) await node!.client.transferLeadership();
      await until(async () => (await beat('alive')) > 0 && (await node!.read(null)).length === 1, 'the expiry');
      expect([await beat('alive'), await beat('silent')]).to.deep.equal([TTL, 0]);
    }
  });

  it('refuses to attach leases to anything but a host', () => {
    expect(() => LeaseKeeper.attach({} as never, {} as never)).to.throw('needs the AppHost');
  });
});
