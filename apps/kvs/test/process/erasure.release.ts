import { execFile, spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { encodeCommand } from '@lolraft/kvs-client/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { output } from '../support/call.js';
import { del, put } from '../support/requests.js';
import { Fleet } from './support/fleet.js';

const RAFTCTL = fileURLToPath(new URL('../../bin/raftctl.cjs', import.meta.resolve('@lolraft/raftctl')));
const TEXT = 'zprivatetext';

describe('raftctl compact and kvs', function () {
  this.timeout(120_000);

  it('erases keys and values that the history has dropped', async () => {
    await using fleet = await Fleet.bootstrap(['n1']);
    const { address, dataDir } = fleet.node('n1');
    const copies = (): string => spawnSync('grep', ['-rl', TEXT, dataDir]).stdout.toString();
    const client = fleet.client('n1');
    for (const each of [put('kept', 'public'.repeat(9000)), put(TEXT, TEXT), put('z', TEXT.repeat(200))])
      await client.write(encodeCommand(each));
    await client.takeSnapshot(address);
    await client.write(encodeCommand(del('z', '{')));
    await client.close();
    await output(['compact', '--endpoints', address]);
    expect(copies()).to.include('.values');
    const { stdout } = await promisify(execFile)(process.execPath, [RAFTCTL, 'compact', '--endpoints', address]);
    expect([stdout, copies()]).to.deep.equal(['n1: compacted and erased\n', '']);
    await fleet.terminate('n1');
    await fleet.start('n1');
    expect(await output(['get', 'kept', '--endpoints', address])).to.include('public'.repeat(9000));
  });
});
