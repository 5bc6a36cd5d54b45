import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { InvalidArgumentError, type AppHost, type Lead } from '../../../src/index.js';
import { ListApp, SnapshotCluster, watch } from '../../support/snapshot-cluster.js';

const IDS = ['a', 'b', 'c'];
const COMMAND = new TextEncoder().encode('x');
const ended = (signal: AbortSignal) => new Promise((resolve) => signal.addEventListener('abort', resolve));

describe('work on the leader', () => {
  let cluster: SnapshotCluster;
  let failures: string[];
  afterEach(() => cluster.close());

  async function up(attachToHost?: (host: AppHost) => void) {
    cluster = new SnapshotCluster(IDS);
    failures = [];
    for (const id of IDS) {
      const { host } = await cluster.start(id, { app: Object.assign(new ListApp(), attachToHost && { attachToHost }) });
      host?.events.on('leadFailed', ({ name, error }) => failures.push(`${name}: ${(error as Error).message}`));
    }
    return await cluster.leader();
  }

  async function depose(leader: { id: string }): Promise<void> {
    for (const id of IDS) cluster.cuts.add(`${leader.id}>${id}`).add(`${id}>${leader.id}`);
    await cluster.until('the loss', () => !cluster.node(leader.id).group.isLeader);
    await cluster.clock.advance(100);
  }

  it('gets a higher token at each leader, and a signal that fires at a transfer and at a close', async () => {
    const first = await up();
    const leads: Lead[] = [];
    for (const { group } of cluster.nodes.values()) group.lead((lead) => leads.push(lead));
    await cluster.until('the first work', () => leads.length === 1);
    watch(first.group.transferLeadership());
    await cluster.until('the second work', () => leads.length === 2);
    expect(leads.map(({ token, signal }) => `${token} ${signal.aborted}`)).to.deep.equal(['1 true', '2 false']);
    await cluster.stop((await cluster.leader()).id);
    expect(leads[1]?.signal.aborted).to.equal(true);
    expect(() => first.group.lead(1 as never)).to.throw(InvalidArgumentError);
  });

  it('is reported and repeated if it fails, but not for a lost leadership', async () => {
    const leader = await up();
    let [runs, write] = [0, (): void => undefined];
    leader.group.lead(async function schedule() {
      if (++runs < 3) throw new Error('no database');
      await new Promise<void>((resolve) => (write = resolve));
      await leader.group.write(COMMAND);
    });
    await cluster.until('the third run', () => runs === 3);
    write();
    await depose(leader);
    expect(failures).to.deep.equal(['schedule: no database', 'schedule: no database']);
  });

  it('outlives a lost leadership in onLeadership, and reports each other rejection', async () => {
    let [runs, write] = [0, (): void => undefined];
    const leader = await up((host) => {
      host.onLeadership(async function loop() {
        if (++runs === 1) throw new Error('no database');
        await new Promise<void>((resolve) => (write = resolve));
        await host.write(COMMAND);
      });
      host.onLeadership(async function late(_term, signal) {
        await ended(signal);
        throw new Error('a bug');
      });
    });
    await cluster.until('the second run', () => runs === 2);
    write();
    await depose(leader);
    expect([failures, leader.group.failure]).to.deep.equal([['loop: no database', 'late: a bug'], undefined]);
  });
});
