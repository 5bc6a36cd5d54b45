import { spawnSync } from 'node:child_process';
import { expect } from 'chai';
import { after, afterEach, before, beforeEach, describe, it } from 'mocha';
import { openingOf, statedOutput } from './support/pages/opening.js';
import { blocksOf } from './support/pages/pages.js';
import { ReaderProject } from './support/pages/reader-project.js';

/** Pages that start what they need, and state their results in `# prints` comments. */
const SELF_CONTAINED = [
  'docs/apps.md',
  'docs/background.md',
  'docs/testing.md',
  'docs/reference/old-data.md',
  'apps/kvs/README.md',
  'docs/operations.md',
  'docs/sharding.md',
  'docs/reference/sharding.md',
  'packages/sharding/README.md',
  'apps/lock/README.md',
];

describe('the opening of a page', function () {
  this.timeout(300_000);
  let project: ReaderProject;

  describe('in an empty project', () => {
    beforeEach(() => {
      project = new ReaderProject();
    });
    afterEach(() => project.remove());

    it('fails the test if a command fails, or prints something else', async () => {
      for (const script of ['false\necho a # prints "a"', 'echo 1 # prints "2"', 'true # prints "2", keeps running']) {
        const [{ status }] = await Promise.allSettled([project.run(script)]);
        expect(status, script).to.equal('rejected');
      }
    });

    it('docs/membership.md adds a voter, and removes it', async () => {
      expect((await project.follow('docs/membership.md')).match(/^n\d .*voter/gm)).to.have.length(4);
      expect(await project.run('raftctl members --as-file')).not.to.include('"n4"');
    });

    for (const page of SELF_CONTAINED)
      it(`${page} prints what it states`, async () => {
        expect(openingOf(page).flatMap(({ text }) => statedOutput(text))).to.have.length.above(0);
        await project.follow(page);
      });

    it('docs/etcd.md serves etcdctl, whose locks have rising tokens', async function () {
      if (spawnSync('etcdctl', ['version']).error !== undefined) {
        console.log('      skipped: etcdctl must be installed');
        this.skip();
      }
      expect(await project.follow('docs/etcd.md')).to.include('OK\ngreeting\nhello\n');
      const lock = blocksOf('docs/etcd.md').filter(({ text }) => text.includes(' lock '));
      const tokenOf = async (): Promise<number> =>
        Number(/^token (\d+)$/m.exec(await project.follow('docs/etcd.md', lock))?.[1]);
      const first = await tokenOf();
      expect(await tokenOf()).to.be.above(first);
    });
  });

  describe('with the cluster of docs/lock.md', () => {
    before(async () => {
      project = new ReaderProject();
      await project.follow('docs/lock.md');
      await project.run(
        'for port in 8001 8002 8003; do until curl -sf 127.0.0.1:$port/readyz; do sleep 0.1; done; done',
      );
    });
    after(() => project.remove());

    // `upgrade.release.ts` runs the same command on a cluster below that version.
    it('docs/upgrade.md shows the version, and repeats a raise without effect', async () => {
      expect(await project.follow('docs/upgrade.md')).to.match(
        /has version 11\b.*at least version 11; groups raised now: 0/s,
      );
    });

    it('docs/lock.md takes locks, and elects a leader', async () => {
      const [, ...blocks] = blocksOf('docs/lock.md').filter(({ language }) => language !== 'text');
      await project.follow('docs/lock.md', blocks);
    });

    it('docs/reference/lock.md holds and releases a lock', async () => {
      expect(await project.follow('docs/reference/lock.md'))
        .to.include('"current":true')
        .and.include('"left":0')
        .and.not.include('"code"');
    });
  });

  describe('with the cluster of docs/kvs.md', () => {
    before(async () => {
      project = new ReaderProject();
      await project.follow('docs/kvs.md');
      await project.run('until raftctl status; do sleep 0.1; done');
    });
    after(() => project.remove());

    it('docs/metrics.md reads a metric of each node', async () => {
      expect((await project.follow('docs/metrics.md')).match(/lol_raft_has_leader.* 1$/gm)).to.have.length(3);
    });

    it('docs/tuning.md changes a setting', async () => {
      expect(await project.follow('docs/tuning.md')).to.match(/^compaction\.entries +50000\b/m);
    });

    it('apps/raftctl/README.md transfers leadership', async () => {
      expect(await project.follow('apps/raftctl/README.md')).to.match(/\bn2 .* leader /);
    });
  });
});
