import { rejects } from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import { makeLeader, ProcessCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { jsonCodec, RaftAppClient, RaftClient, WsClientTransport } from 'lolraft';
import { describe, it } from 'mocha';
import { ROOT } from '../src/fixtures.js';
import { IDS, installRolling, RELEASED } from './support/rolling.js';

/** The groups of `fixtures/programs/rolling-groups.mjs` that take writes. */
const GROUPS = ['main', 'eu', 'us'];

/** `start` has the option `groups` since 0.4.0. */
const hasGroups = (checkout: string): boolean => existsSync(path.join(checkout, 'packages/lolraft/src/groups'));

function clientsOf({ addresses }: ProcessCluster) {
  const raft = new RaftClient({ transport: new WsClientTransport(), endpoints: addresses, timeout: 120_000 });
  const numbers = new RaftAppClient(raft, jsonCodec<number, number, null, number[]>());
  return { raft, numbers, [Symbol.asyncDispose]: () => numbers.close() };
}

const raftctl = (checkout: string, ...args: string[]) =>
  promisify(execFile)(process.execPath, [path.join(checkout, 'apps/raftctl/bin/raftctl.cjs'), ...args]);

const verify = (checkout: string, archive: string) => raftctl(checkout, 'archive', 'verify', archive);

/** The output of `raftctl status`, whatever its exit code. */
async function status(addresses: readonly string[]): Promise<string> {
  const result = await raftctl(ROOT, 'status', '--endpoints', addresses.join()).catch((error: unknown) => error);
  const { stdout, stderr } = result as { stdout: string; stderr: string };
  return stdout + stderr;
}

(RELEASED !== undefined && hasGroups(RELEASED) ? describe : describe.skip)(
  'groups with an archive on a mix of the released build and this one',
  () => {
    it('keep all writes and a deletion through a rollback, and through the loss of all disks', async () => {
      await using cluster = await new ProcessCluster().add(...IDS);
      const commandOf = installRolling(cluster, 'memory', RELEASED ?? '', 'rolling-groups.mjs');
      const archive = path.join(cluster.folder, 'archive');
      await Promise.all(IDS.map((id) => cluster.start(id, commandOf(id, 'old', archive))));

      await using clients = clientsOf(cluster);
      const { raft, numbers } = clients;
      await numbers.group('gone').write(1);
      const written = Object.fromEntries(GROUPS.map((group) => [group, [] as number[]]));
      let isOver = false;
      const write = async ([group, list]: [string, number[]]) => {
        // The delay limits the write rate, so that a restarted node can catch up on a busy machine.
        for (; !isOver; list.push(list.length))
          await Promise.all([numbers.group(group).write(list.length), setTimeout(20)]);
      };
      /** Restarts a node with a build. The node then leads `main`, and has written to the archive. */
      const deploy = async (id: string, build: string, signal: 'SIGTERM' | 'SIGKILL') => {
        await cluster.node(id).process?.stop(signal);
        await cluster.start(id, commandOf(id, build, archive));
        await makeLeader(raft, id as never);
        const goals = Object.values(written).map((list) => ({ list, length: list.length + 100 }));
        await until(() => goals.every(({ list, length }) => list.length > length), `writes go on under ${id}`);
      };
      const operate = async () => {
        await deploy('n1', 'new', 'SIGTERM');
        await deploy('n2', 'new', 'SIGKILL');
        cluster.node('n1').process?.kill('SIGUSR2');
        await until(() => /^deleted$/m.test(cluster.log('n1')), 'the group is deleted');
        await deploy('n1', 'old', 'SIGKILL');
        // The released build saves no group, so the archive proves nothing about its term.
        const isDoubted = (error: { stdout: string }): boolean => error.stdout.includes('has not saved the groups');
        await until(() => verify(ROOT, archive).then(() => false, isDoubted), 'the verification fails');
        expect(await status(cluster.addresses)).to.include('n1 leads main, and saves no other group');
        await deploy('n3', 'new', 'SIGTERM');
        await deploy('n1', 'new', 'SIGTERM');
      };
      await Promise.all([operate().finally(() => (isOver = true)), ...Object.entries(written).map(write)]);

      const expectAll = async (client: typeof numbers) => {
        for (const group of GROUPS) expect(await client.group(group).read(null), group).to.eql(written[group]);
        await rejects(client.group('gone').read(null), { code: 'GROUP_NOT_FOUND' });
      };
      const end = Date.now();
      await expectAll(numbers);
      await until(async () => {
        const { groupsAge = Infinity } = (await raft.status()).backup ?? {};
        return groupsAge < Date.now() - end;
      }, 'each group has a backup from after its last write');
      for (const id of IDS) await cluster.terminate(id);
      for (const checkout of [ROOT, RELEASED ?? '']) await verify(checkout, archive);

      for (const id of IDS) cluster.wipe(id);
      await Promise.all(IDS.map((id) => cluster.start(id, commandOf(id, 'new', archive, 'restore'))));
      await using restored = clientsOf(cluster);
      await expectAll(restored.numbers);
      console.log(`      ${Object.values(written).flat().length} writes`);
    });
  },
);
