import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import type { AppliedCommand } from '../../../src/ports/app.js';
import type { AppHost } from '../../../src/ports/app-host.js';
import type { SnapshotNode } from '../../support/snapshot-cluster.js';
import { bytes, SumApp } from '../../support/sum-app.js';
import {
  appOf,
  cluster,
  down,
  end,
  isHealthy,
  readLocally,
  restart,
  start,
  sums,
  up,
} from '../../support/sum-cluster.js';

const SAME = { byMajority: false };
const isSeven = ({ payload }: AppliedCommand): boolean => new TextDecoder().decode(payload) === '7';

/** It cannot add 7, and knows that. */
class FailingApp extends SumApp {
  ledTerms: AbortSignal[] = [];

  constructor() {
    super(SAME);
    Object.assign(this.comparison, { hasFailed: isSeven });
  }

  override apply(commands: readonly AppliedCommand[]): Promise<Uint8Array[]> {
    return super.apply(commands.map((command) => (isSeven(command) ? { ...command, payload: bytes('0') } : command)));
  }

  attachToHost(host: AppHost): void {
    host.onLeadership((_term, signal) => void this.ledTerms.push(signal));
  }
}

const write = (node: SnapshotNode, text: string): Promise<string> => end(node.group.write(bytes(text)));
const works = (node: SnapshotNode): boolean => (node.app as FailingApp).ledTerms.some(({ aborted }) => !aborted);

async function keep(target: SnapshotNode): Promise<void> {
  const { handlers, group } = await cluster.leader();
  const request = { type: 'transferLeadership', group: group.id, target: target.id, keep: true } as const;
  expect(await end(handlers?.onCall(request, { signal: new AbortController().signal } as never))).to.equal('done');
  await cluster.clock.advance(15_000);
}

/** The leader acknowledges a write that some followers fail to apply, and crashes before its report. */
async function crashAfterFailure(failing: number): Promise<[SnapshotNode, SnapshotNode, SnapshotNode]> {
  const [leader, ...followers] = await up('abc', SAME);
  for (const node of followers.slice(0, failing)) await restart(node, new FailingApp());
  await cluster.clock.advance(5_000);
  await cluster.write(leader, '7');
  await cluster.until('the failure', () => followers.slice(0, failing).every((node) => !isHealthy(node)), 10);
  await cluster.stop(leader.id);
  return [leader, ...followers] as [SnapshotNode, SnapshotNode, SnapshotNode];
}

async function soleNode(): Promise<SnapshotNode> {
  const [node] = await up('a', SAME);
  await restart(node, new FailingApp());
  await cluster.write(await cluster.leader(), '1');
  expect(await write(node, '7')).not.to.equal('done');
  return node;
}

describe('rule 23: a replica that could not apply an entry', () => {
  afterEach(down);

  it('serves nothing before any report, and is repaired once a majority confirms the leader', async () => {
    const [leader, odd] = await up('abc', SAME);
    await restart(odd!, new FailingApp());
    await cluster.clock.advance(5_000);
    await cluster.write(leader, '7');
    await cluster.until('the failure', () => !isHealthy(odd!), 10);
    expect(odd!.group.status().divergence?.message).to.include('could not apply entry');
    expect(await readLocally(odd!)).to.equal('UNAVAILABLE');
    await cluster.clock.advance(5_000);
    expect([await readLocally(odd!), sums()]).to.deep.equal(['done', [7, 7, 7]]);
  });

  it('still names the entry once a report has stopped it, and does not advise to keep the leader', async () => {
    const [leader, ...followers] = await up('abc', SAME);
    for (const node of followers) await restart(node, new FailingApp());
    await cluster.clock.advance(5_000);
    await cluster.write(leader, '7');
    await cluster.clock.advance(5_000);
    for (const { group } of followers)
      expect(group.status().divergence?.message)
        .to.match(/could not apply entry \d+.*No majority confirms.*keeping this one loses it/)
        .and.not.include('keep the state of the leader');
  });

  it('leaves the leadership to a voter that has applied it', async () => {
    const [, odd, right] = await crashAfterFailure(1);
    await cluster.clock.advance(10_000);
    expect(await cluster.leader()).to.equal(right);
    expect([await write(right, '1'), appOf(right).sum, await readLocally(odd)]).to.deep.equal([
      'done',
      8,
      'UNAVAILABLE',
    ]);
  });

  it('leads without serving, and yields to the former leader when that returns', async () => {
    const [former, ...others] = await crashAfterFailure(2);
    await cluster.clock.advance(15_000);
    const leader = await cluster.leader();
    expect([await write(leader, '1'), await readLocally(leader), works(leader)]).to.deep.equal([
      'UNAVAILABLE',
      'UNAVAILABLE',
      false,
    ]);
    await start(former.id, SAME);
    await cluster.clock.advance(15_000);
    expect(await cluster.leader()).to.equal(former);
    expect(await write(former, '1')).to.equal('done');
    await keep(former);
    expect([sums(), others.every(isHealthy)]).to.deep.equal([[8, 8, 8], true]);
  });

  it('serves again if it is kept, although all voters that run have failed', async () => {
    const [, kept, other] = await crashAfterFailure(2);
    await cluster.clock.advance(15_000);
    await keep(kept);
    const leader = await cluster.leader();
    expect([await write(leader, '1'), await readLocally(kept), await readLocally(other), works(leader)]).to.deep.equal([
      'done',
      'done',
      'done',
      true,
    ]);
  });

  it('stays stopped as a sole node, also after a restart, until it is kept', async () => {
    const node = await soleNode();
    node.group.tuneCompaction({ entries: 1 });
    await cluster.clock.advance(15_000);
    expect([await readLocally(node), works(node)]).to.deep.equal(['UNAVAILABLE', false]);
    expect(await end(node.group.takeSnapshot())).not.to.equal('done');
    await restart(node, new FailingApp());
    await cluster.clock.advance(15_000);
    expect(await readLocally(node)).to.equal('UNAVAILABLE');
    await keep(node);
    await restart(node, new FailingApp());
    await cluster.clock.advance(15_000);
    expect([await write(node, '1'), appOf(node).sum, isHealthy(node)]).to.deep.equal(['done', 2, true]);
  });

  it('only raises the alarm if repair is switched off', async () => {
    const node = await soleNode();
    await end(node.group.tune(new Map([['consensus.repair', false]])));
    await cluster.clock.advance(5_000);
    expect([await write(node, '1'), node.group.status().divergence?.repairing]).to.deep.equal(['done', false]);
  });
});
