import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { freePortRange, quickProgram } from '@lolraft/tool-process-kit';
import { mountSmallDisk } from '@lolraft/tool-storage-testkit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { type Kind, KINDS } from './runbooks/kinds.js';
import { blocksOf } from './runbooks/pages.js';
import { runShell } from './support/shell.js';

const MIB = 2 ** 20;
const DISK_MIB = 400;
const NODES = ['n1', 'n2', 'n3'];
const CLIENT = `node '${await quickProgram(new URL('runbooks/full-disk-client.js', import.meta.url))}'`;
const RESTART = 'for step in stop start ready; do for n in n1 n2 n3; do $step $n; done; done';
const AWAIT_SPACE = `for n in n1 n2 n3; do
  until (( $(df -m --output=avail "$CLUSTER/$n" | tail -1) > 320 )); do sleep 0.2; done
done`;
const commandsOf = (page: string): string => blocksOf(page, { hasShards: false }).join('\n');

/** Commands that let another file take all but so many MiB of each disk. */
const leaveFree = (mebibytes: number): string => `for n in n1 n2 n3; do
  fallocate -l $(( $(df -m --output=avail "$CLUSTER/$n" | tail -1) - ${mebibytes} ))M "$CLUSTER/$n/filler"
done`;

describe('three nodes on full disks', function () {
  this.timeout(600_000);
  let folder = '';
  const disks: { unmount(): void }[] = [];

  beforeEach(function () {
    folder = mkdtempSync(path.join(tmpdir(), 'lol-full-disk-'));
    for (const node of NODES) {
      disks.push(mountSmallDisk(path.join(folder, node), DISK_MIB) ?? this.skip());
    }
  });
  afterEach(() => {
    for (const disk of disks.splice(0)) disk.unmount();
    rmSync(folder, { recursive: true, force: true });
  });

  /** Starts the practice cluster, and runs the steps. */
  async function run(kind: Kind, steps: readonly string[], env: Record<string, string> = {}) {
    await kind.prepare?.();
    const end = `trap '[ $? = 0 ] || { df -m "$CLUSTER"/n?; tail "$CLUSTER"/n?/log; }; kill $(jobs -p); wait' EXIT`;
    const script = kind.translate([end, commandsOf('README.md'), ...steps].join('\n'));
    const port = (await freePortRange(24)) - 1;
    return runShell(script, folder, 570_000, { ...kind.env, ...env, CLUSTER: folder, PORT: String(port) });
  }

  for (const [name, env] of Object.entries({
    wal: {},
    rocksdb: { KVS_STORAGE: 'rocksdb' },
    'wal with shards': { KVS_SHARDS: '4' },
  }))
    it(`kvs on ${name} serves reads after a restart, and the runbook frees its space`, async () => {
      const large = 'head -c 16384 /dev/zero | kvs put large';
      const steps = [`${CLIENT} kvs fill`, RESTART, 'kvs get greeting', commandsOf('full-disk.md'), AWAIT_SPACE, large];
      const { code, out, err } = await run(KINDS.kvs, steps, env);
      expect(code, out + err).to.equal(0);
      expect(out.match(/^hello$/gm)).to.have.length(2);
    });

  it('a follower that lacks entries helps to elect a leader with less than half of the reserve', async () => {
    const lag = ['stop n3', 'head -c 1000000 /dev/zero | kvs put missed', 'stop n1', 'stop n2'];
    const steps = [...lag, leaveFree(100), 'start n2', 'start n3', 'ready n2', 'ready n3', 'kvs get greeting'];
    const { code, out, err } = await run(KINDS.kvs, steps);
    expect(code, out + err).to.equal(0);
    expect(out).to.match(/^hello$/m);
  });

  it('a leader that uses its reserve hands over when the others have space again', async () => {
    const steps = [leaveFree(280), `${CLIENT} kvs handover`];
    const { code, out, err } = await run(KINDS.kvs, steps);
    expect(code, out + err).to.equal(0);
  });

  it('an app in SQLite serves reads and small commands after a restart, and continues with more space', async () => {
    const enlarge = 'rm "$CLUSTER"/n?/filler; until raftctl status; do sleep 1; done';
    const steps = [leaveFree(300), `${CLIENT} sqlite fill`, RESTART, `${CLIENT} sqlite small`, enlarge];
    const { code, out, err } = await run(KINDS['app in SQLite'], steps);
    expect(code, out + err).to.equal(0);
    expect(out).to.match(/^the count is 1$/m);
  });

  for (const node of ['n1', 'n3'])
    it(`raftctl init fails if the disk of ${node} is full`, async () => {
      writeFileSync(path.join(folder, node, 'filler'), new Uint8Array(150 * MIB));
      const { code, out, err } = await run(KINDS.kvs, []);
      expect(code, out + err).to.not.equal(0);
      expect(err).to.include(`the disk of ${node} is full, so no cluster was created`);
    });
});
