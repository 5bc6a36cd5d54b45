import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KINDS } from './runbooks/kinds.js';
import { CLIENT, RESTART, useSmallDisks } from './runbooks/small-disks.js';

const MIB = 2 ** 20;

/** Commands that let another file take all but so many MiB of each disk. */
const leaveFree = (mebibytes: number): string => `for n in n1 n2 n3; do
  fallocate -l $(( $(df -m --output=avail "$CLUSTER/$n" | tail -1) - ${mebibytes} ))M "$CLUSTER/$n/filler"
done`;

describe('three nodes on full disks', function () {
  this.timeout(600_000);
  const { run, folderOf } = useSmallDisks();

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
      writeFileSync(path.join(folderOf(node), 'filler'), new Uint8Array(150 * MIB));
      const { code, out, err } = await run(KINDS.kvs, []);
      expect(code, out + err).to.not.equal(0);
      expect(err).to.include(`the disk of ${node} is full, so no cluster was created`);
    });
});
