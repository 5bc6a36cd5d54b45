import { type MemberChange, nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Hosts, RELEASED, type StartOptions } from '../support/hosts.js';
import { mapApp } from '../support/map-app.js';

const THREE = ['h1', 'h2', 'h3'];
const add = (id: string, role: 'voter' | 'learner' = 'voter'): MemberChange => ({
  type: 'add',
  id: nodeId(id),
  address: `mem:${id}`,
  role,
});

/** Starts the hosts without shards. h1 is the only initial member, and makes these changes. */
async function grow(hosts: Hosts, ids: readonly string[], changes: readonly MemberChange[]): Promise<void> {
  await hosts.start(ids, { withoutShards: true });
  const main = hosts.replica('h1', 'main')!;
  await hosts.until(() => main.status().role === 'leader' && main.status().appliedIndex > 0, 'h1 leads');
  await main.changeMembership(changes);
}

async function restart(hosts: Hosts, ids: readonly string[], options: StartOptions = {}): Promise<void> {
  for (const id of ids) {
    await hosts.stop(id);
    await hosts.start([id], options);
  }
}

/** Collects what the hosts wait for. */
function errorLog(): { onTrouble: (what: string, error: unknown) => void; has: (text: string) => boolean } {
  const lines = new Set<string>();
  return {
    onTrouble: (_, error) => void lines.add(String(error)),
    has: (text) => [...lines].some((line) => line.includes(text)),
  };
}

describe('the conversion of a service without shards', function () {
  this.timeout(120_000);

  it('waits for the last voter, and begins the directory and the map from the present voters', async () => {
    const { onTrouble, has } = errorLog();
    await using hosts = new Hosts(['h1'], { cuts: () => ['m'], onTrouble });
    await grow(hosts, THREE, [add('h2'), add('h3')]);
    await restart(hosts, ['h1', 'h2']);
    await hosts.until(
      () => has('h3 still runs without shards') || hosts.replica('h1', 'directory'),
      'a host waits for h3',
    );
    for (const id of THREE) expect(hosts.replica(id, 'directory'), id).to.equal(undefined);
    expect(hosts.duties('h2')?.monitor().placement.groups(), 'what h2 needs to be ready').to.deep.equal(['main']);
    await hosts.until(() => hosts.duties('h1')?.conversionProblem?.includes('h3 still runs'), 'h1 has a note');
    await hosts.until(
      async () => (await hosts.admin.conversionProblem())?.includes('h3 still runs'),
      'an admin sees it',
    );
    await hosts.start(['h4']);
    expect(hosts.duties('h4')?.monitor().placement.groups(), 'h4 is no member').to.equal(undefined);
    await hosts.stop('h4');
    await restart(hosts, ['h3']);
    const { groups } = await hosts.untilMap('is cut', ({ shards }) => shards.length === 2);
    expect(Object.values(groups).map((group) => group.hosts)).to.deep.equal([THREE, THREE, THREE]);
    expect(hosts.duties('h1')?.conversionProblem).to.equal(undefined);
  });

  it('shows on the status page what it waits for, and stores nothing while the app refuses', async () => {
    const { onTrouble, has } = errorLog();
    let obstacle: string | undefined;
    await using hosts = new Hosts(['h1'], { cuts: () => ['m'], onTrouble, conversionObstacle: () => obstacle });
    await grow(hosts, THREE, [add('h2'), add('h3')]);
    await restart(hosts, ['h1']);
    await hosts.stop('h2');
    const report = await hosts.duties('h1')?.statusSource()(new AbortController().signal);
    expect(report?.members.map(({ state }) => state)).to.deep.equal(['up', 'down', 'up']);
    expect(report?.problems.map(({ text }) => text)).to.include('h3 still runs without shards');
    obstacle = 'keys are protected';
    await hosts.start(['h2']);
    await restart(hosts, ['h3']);
    await hosts.until(() => has('keys are protected'), 'the app has refused');
    for (const id of THREE) expect(hosts.replica(id, 'directory'), id).to.equal(undefined);
    obstacle = undefined;
    await hosts.untilMap('is cut', ({ shards }) => shards.length === 2);
  });

  it('cancels the moves of a map that already exists, if the app refuses', async () => {
    const app: StartOptions['app'] = () => Object.assign(mapApp(), { exportKeys: () => expect.fail('protected') });
    await using hosts = new Hosts(['h1'], { app, cuts: () => ['secret1', 'secret2'] });
    await hosts.start(['h1']);
    await hosts.untilMap('has a move', ({ moves }) => moves.length > 0);
    await restart(hosts, ['h1'], { conversionObstacle: () => 'keys are protected' });
    await hosts.untilMap('has no key', (map) => !JSON.stringify(map).includes('secret'));
  });

  it('needs no initial member, and does not split while a learner runs without shards', async () => {
    const { onTrouble, has } = errorLog();
    await using hosts = new Hosts(['h1'], { cuts: () => ['m'], onTrouble, endpoints: ['mem:h1'] });
    const removal = { type: 'remove', id: nodeId('h1') } as const;
    await grow(hosts, [...THREE, 'h4'], [add('h2'), add('h3'), add('h4', 'learner'), removal]);
    await hosts.stop('h1');
    await restart(hosts, ['h2', 'h3']);
    const isCutting = async (): Promise<boolean> => (await hosts.admin.map()).shards.length > 1;
    await hosts.until(async () => has('h4 still runs without shards') || (await isCutting()), 'the cut waits for h4');
    expect(await isCutting()).to.equal(false);
    await hosts.until(async () => {
      const report = await hosts.duties('h2')?.statusSource()(new AbortController().signal);
      return report?.problems.some(({ text }) => text === 'the conversion to shards waits for h4');
    }, 'the page names h4');
    await restart(hosts, ['h4']);
    const { groups } = await hosts.untilMap('is cut', ({ shards }) => shards.length === 2);
    expect(groups['directory']?.hosts).to.deep.equal(['h2', 'h3']);
  });

  for (const automatic of [false, true])
    it(`removes a drained learner ${automatic ? 'by itself' : 'with the plan'}, and can return there`, async () => {
      await using hosts = new Hosts(['h1'], { policy: { automatic, balanceAfter: 600_000 }, replicas: 1 });
      const { admin } = hosts;
      await grow(hosts, ['h1', 'h2'], [add('h2', 'learner')]);
      await restart(hosts, ['h1', 'h2']);
      await admin.founded();
      await hosts.untilHealthy(1, (health) => health.hosts[1]?.learnerOf.includes('main') === true);
      expect(await admin.forget('h2').catch(String)).to.include('h2 is a learner of group main');
      await admin.drain('h2');
      if (!automatic) {
        const plan = await admin.plan();
        expect(plan).to.deep.equal([{ group: 'main', from: 'h2', hosts: ['h1'], reason: 'host leaves' }]);
        await admin.apply(plan);
      }
      await hosts.until(() => hosts.replica('h2', 'main') === undefined, 'h2 has deleted its replica');
      expect(hosts.replica('h1', 'main')?.status().membership.members).to.have.lengthOf(1);
      await admin.configure({ automatic: false });
      await admin.drain('h2', false);
      await hosts.place('main', ['h2']);
      expect((await admin.map()).groups['main']?.hosts).to.deep.equal(['h2']);
    });

  it('does not happen on a sharded host that has only the first group, while the directory is down', async () => {
    await using hosts = new Hosts(['h1']);
    // A released build leaves no note, which would prevent the conversion by itself.
    await hosts.start(['h1', 'h2'], { build: RELEASED });
    await hosts.split('m', ['h1']);
    await hosts.untilMap('has moved the keys', ({ moves }) => moves.length === 0);
    await hosts.place('main', ['h2']);
    await hosts.stop('h1', 'h2');
    let attempts = 0;
    const prepare: StartOptions['prepare'] = (host) => {
      const main = host.group('main');
      const status = main.status.bind(main);
      main.status = () => {
        attempts++;
        return status();
      };
    };
    await hosts.start(['h2'], { prepare });
    const directory = (): unknown => hosts.replica('h2', 'directory');
    await hosts.until(() => attempts > 40 || hosts.hasNote('h2') || directory(), 'h2 has had its chances');
    expect(directory()).to.equal(undefined);
  });
});
