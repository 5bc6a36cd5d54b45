import { existsSync, mkdirSync, readdirSync, realpathSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { freePort, type ProcessNode, ServerProcess, until } from '@lolraft/tool-process-kit';
import { copyDirectory, Processes } from '../support/processes.js';
import { PROGRAM } from '../../support/program.js';

/** Writes by which one state is newer than another. */
const SOME = 5;

/** Restores an older copy of a follower's directory, and leaves the node stopped. */
async function putBackOldCopy(processes: Processes): Promise<ProcessNode> {
  const { cluster, writes, folder } = processes;
  await writes.many(SOME, 1);
  const victim = await processes.follower();
  const directory = path.join(folder, victim.id);
  rmSync(`${directory}.later`, { recursive: true, force: true });
  await cluster.kill(victim.id);
  copyDirectory(directory, `${directory}.backup`);
  await cluster.launch(victim.id);
  await writes.many(SOME, 1);
  await processes.caughtUp(victim);
  await cluster.kill(victim.id);
  renameSync(directory, `${directory}.later`);
  renameSync(`${directory}.backup`, directory);
  return victim;
}

describe('a node whose directory was put back from an old copy', function () {
  this.timeout(300_000);
  let processes: Processes;
  before(async () => {
    processes = await Processes.start();
  });
  after(() => processes[Symbol.asyncDispose]());

  /** Copies that were put aside. */
  const oldCopies = (): string[] => readdirSync(processes.folder).filter((name) => name.includes('.old-copy-'));

  it('rejoins with an empty directory, catches up, regains its vote, and keeps the copy aside', async () => {
    const { cluster, writes } = processes;
    const victim = await putBackOldCopy(processes);
    const before = (await processes.client.status()).membership.members.find(({ id }) => id === victim.id)?.store;
    await cluster.launch(victim.id);
    await until(async () => {
      const { membership } = await processes.client.status();
      const seat = membership.members.find(({ id }) => id === victim.id);
      return seat?.role === 'voter' && seat.store !== undefined && seat.store !== before;
    }, 'it votes with another directory');
    await writes.many(SOME, 1);
    await processes.caughtUp(victim);
    await processes.check();
    expect(oldCopies()).to.deep.equal([`${victim.id}.old-copy-1`]);
    // The same command finds the node as it is now.
    await cluster.kill(victim.id);
    await cluster.launch(victim.id);
    await writes.many(SOME, 1);
    await processes.caughtUp(victim);
    await processes.check();
  });

  it('continues a replacement that has already begun', async () => {
    const { cluster, writes } = processes;
    const victim = await putBackOldCopy(processes);
    // As long as a member is connected, it is not lost.
    await until(async () => {
      const { peers } = await processes.client.status();
      return peers.some(({ id, connected }) => id === victim.id && !connected);
    }, 'the leader knows that it is gone');
    const replaced = processes.client.changeMembership([{ type: 'renew', id: nodeId(victim.id) }]);
    const seat = async () => (await processes.client.status()).membership.members.find(({ id }) => id === victim.id);
    await until(async () => (await seat())?.role === 'learner', 'the replacement has begun');
    await cluster.launch(victim.id);
    await replaced;
    expect((await seat())?.role).to.equal('voter');
    await writes.many(SOME, 1);
    await processes.caughtUp(victim);
    await processes.check();
  });

  /** Starts a node with its usual flags, and a preload that kills it at a step of the replacement. */
  async function dieInReplacement({ id }: ProcessNode, after: 'move' | 'store'): Promise<void> {
    const { cluster } = processes;
    const [node, ...args] = cluster.commandOf(id);
    const preload = new URL(`../support/die-in-replacement.js?after=${after}`, import.meta.url).href;
    const dying = await cluster.launch(id, [node, '--import', preload, ...args]);
    expect((await dying.exited).signal).to.equal('SIGKILL');
  }

  it('gets its vote back on the disk behind a symbolic link, though it is killed at each step', async () => {
    const { cluster, writes, folder } = processes;
    const victim = await putBackOldCopy(processes);
    const seat = async () => (await processes.client.status()).membership.members.find(({ id }) => id === victim.id);
    const before = (await seat())?.store;
    const [link, disk] = [path.join(folder, victim.id), path.join(realpathSync(folder), 'disk')];
    mkdirSync(disk);
    renameSync(link, path.join(disk, 'data'));
    symlinkSync(path.join(disk, 'data'), link);

    await dieInReplacement(victim, 'move');
    await dieInReplacement(victim, 'store');
    const leader = await processes.leader();
    await cluster.kill(leader.id);
    await cluster.launch(leader.id);
    await cluster.launch(victim.id);
    const votes = () => seat().then((each) => each?.role === 'voter' && each.store !== before);
    await until(votes, 'it votes again', 30_000);
    expect((await seat())?.store).to.not.be.oneOf([undefined, before]);
    await until(() => !existsSync(path.join(disk, 'data.old-copy-1', 'REPLACING')), 'the replacement is finished');
    expect(readdirSync(disk)).to.have.members(['data', 'data.old-copy-1']);
    expect(realpathSync(link)).to.equal(path.join(disk, 'data'));
    await writes.many(SOME, 1);
    await processes.caughtUp(victim);
    await processes.check();

    await cluster.kill(victim.id);
    rmSync(link);
    renameSync(path.join(disk, 'data'), link);
    await cluster.launch(victim.id);
  });

  it('exits, and changes nothing, if its log is behind a symbolic link', async () => {
    const { cluster, folder } = processes;
    const victim = await putBackOldCopy(processes);
    const directory = path.join(folder, victim.id);
    const before = oldCopies();
    renameSync(path.join(directory, 'log'), path.join(folder, 'log-disk'));
    symlinkSync(path.join(folder, 'log-disk'), path.join(directory, 'log'));
    const process = await cluster.launch(victim.id);
    await until(() => process.exit !== undefined || oldCopies().length > before.length, 'it ends or goes on');
    expect(oldCopies()).to.deep.equal(before);
    expect(await process.exited).to.deep.equal({ code: 1, signal: null });

    rmSync(directory, { recursive: true });
    renameSync(`${directory}.later`, directory);
    await cluster.launch(victim.id);
  });

  it('exits, and changes nothing, if the original runs', async () => {
    const { cluster, writes, folder } = processes;
    const victim = await putBackOldCopy(processes);
    const directory = path.join(folder, victim.id);
    renameSync(directory, `${directory}.twin`);
    renameSync(`${directory}.later`, directory);
    await cluster.launch(victim.id);
    await processes.caughtUp(victim);
    const args = [
      ...[PROGRAM, 'serve', '--id', victim.id, '--members', cluster.members],
      ...['--listen', `127.0.0.1:${await freePort()}`, '--data-dir', `${directory}.twin`],
    ];
    const twin = await ServerProcess.start('twin', process.execPath, args, `${directory}.twin.log`);
    await until(() => twin.exit !== undefined, 'it ends', 60_000).finally(() => {
      twin.kill('SIGKILL');
    });
    expect(await twin.exited).to.deep.equal({ code: 1, signal: null });
    expect(twin.logTail(1)[0]).to.match(/^kvs: this data directory .* is a copy: another process/);
    expect(existsSync(`${directory}.twin`), 'it is where it was').to.equal(true);
    await writes.many(SOME, 1);
    await processes.caughtUp(victim);
    await processes.check();
  });

  it('exits, and changes nothing, if another member does not respond', async () => {
    const { cluster, folder } = processes;
    const victim = await putBackOldCopy(processes);
    const before = oldCopies();
    await cluster.kill((await processes.follower()).id);
    const process = await cluster.launch(victim.id);
    expect(await process.exited).to.deep.equal({ code: 1, signal: null });
    expect(process.logTail(1)[0]).to.match(/^kvs: this data directory .* is an old copy/);
    expect(existsSync(path.join(folder, victim.id)), 'it is where it was').to.equal(true);
    expect(oldCopies()).to.deep.equal(before);
  });
});
