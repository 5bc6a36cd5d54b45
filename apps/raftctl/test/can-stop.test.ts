import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { TestCluster, testTerminal } from './support/cluster.js';

describe('raftctl can-stop and status', () => {
  it('count no voter that is down or cut off', async () => {
    await using cluster = await TestCluster.start('can-stop');
    const { id: leader } = await cluster.leaderStatus();
    const [first = '', second = ''] = cluster.ids.filter((id) => id !== leader);
    expect(await cluster.json(['status'])).to.deep.include({ healthy: true, mayFail: 1, problems: [] });
    expect(await cluster.ctl(['can-stop', leader])).to.include({ code: 0, out: `${leader} can stop` });
    expect((await cluster.ctl(['can-stop', 'n9', '--wait'])).code).to.equal(2);
    expect((await cluster.ctl(['can-stop', 'n2.2000019'])).code).to.equal(0);

    await cluster.stop(first);
    expect((await cluster.ctl(['can-stop', first])).code).to.equal(0);
    const refused = await cluster.ctl(['can-stop', second, '--wait', '--timeout', '100']);
    expect(refused.code).to.equal(1);
    expect(refused.err).to.include(`${first} is down`).and.include(`cannot count on ${first}`);
    const terminal = testTerminal();
    const waiting = cluster.ctl(['can-stop', second, '--wait'], terminal);
    await until(() => terminal.err.length > 0, 'it waits');
    const restarted = await cluster.startNode(first);
    expect((await waiting).code).to.equal(0);

    cluster.isolate(restarted);
    await until(() => restarted.group('main').status().leader === undefined, 'it has lost its leader');
    const { code, out } = await cluster.ctl(['status']);
    expect(code).to.equal(1);
    expect(out)
      .to.match(/\nnot healthy: no more nodes may fail$/)
      .and.not.include('unreachable');
    expect((await cluster.ctl(['can-stop', second])).code).to.equal(1);
  });

  it('cover all groups, unless one is named', async () => {
    await using cluster = await TestCluster.start('can-stop', 3, undefined, { groups: ['main', 'other'] });
    await until(async () => (await cluster.ctl(['can-stop', 'n1'])).code === 0, 'both groups work');
    await cluster.json(['remove', 'n3', '--group', 'other']);
    const { code, err } = await cluster.ctl(['can-stop', 'n1']);
    expect(code).to.equal(1);
    expect(err).to.include('group other has fewer than 3 voters');
    expect(JSON.parse((await cluster.ctl(['status', '--json'])).out)).to.include({ mayFail: 0 });
    expect(await cluster.json(['status', '--group', 'main'])).to.include({ healthy: true, mayFail: 1 });
    expect((await cluster.ctl(['can-stop', 'n1', '--group', 'main'])).code).to.equal(0);
  });

  it('advise an add for an endpoint that is no member, which can be repeated', async () => {
    await using cluster = await TestCluster.start('can-stop', 1);
    cluster.pointTo('n1', 'n2');
    expect((await cluster.ctl(['status'])).err).to.match(
      /not a member.*: drop it from the endpoints, or start it with an empty dir/,
    );
    await cluster.join('n2');
    expect((await cluster.ctl(['status'])).err).to.match(/n2 is not a member: drop .* "raftctl add n2 mem:n2"/);
    await cluster.json(['add', 'n2', 'mem:n2']);
    expect(await cluster.json(['add', 'n2', 'mem:n2'])).to.include({ changed: false });
    for (const other of [['mem:other'], ['mem:n2', '--learner']])
      expect((await cluster.ctl(['add', 'n2', ...other])).code).to.equal(2);
    await cluster.stop('n2');
    expect((await cluster.ctl(['status'])).out).to.match(/not healthy: writes fail without a majority$/);
  });

  it('does not wait for a cluster that is too small', async () => {
    await using cluster = await TestCluster.start('can-stop', 1);
    const { code, err } = await cluster.ctl(['can-stop', 'n1', '--wait']);
    expect(code).to.equal(1);
    expect(err).to.include('fewer than 3 voters');
  });
});
