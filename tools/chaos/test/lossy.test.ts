import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { UsageError } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { checkLinkReport } from '../src/links/lossy-network.js';
import { checkNetworkIsUnused } from '../src/links/namespaces.js';
import { parseOptions } from '../src/options.js';

describe('a run over lossy links', () => {
  it('takes a transport, and no other mode', () => {
    expect(parseOptions(['--lossy', 'grpc'])).to.include({ lossy: 'grpc' });
    for (const args of ['--lossy tcp', '--lossy ws --shards 2', '--lossy ws --expensive ws'])
      expect(() => parseOptions(args.split(' ')), args).to.throw(UsageError, '--lossy');
  });

  it('fails if a link has not lost or not delayed packets', () => {
    const report = { id: 'n1', packets: 1_000, lost: 9, roundTrip: 19 };
    checkLinkReport(report);
    for (const lost of [0, NaN]) expect(() => checkLinkReport({ ...report, lost })).to.throw('has lost none');
    expect(() => checkLinkReport({ ...report, roundTrip: 1 })).to.throw('only 1 ms');
  });

  it('refuses a network namespace that it has not created', () => {
    expect(checkNetworkIsUnused).to.throw('needs a new network namespace');
  });

  it('names the programs that are missing', () => {
    const main = fileURLToPath(new URL('../src/main.js', import.meta.url));
    const { status, stdout } = spawnSync(process.execPath, [main, '--lossy', 'ws'], { env: {}, encoding: 'utf8' });
    expect(stdout).to.match(/not on the PATH: .*nft.*vde-wirefilter/);
    expect(status).to.equal(2);
  });
});
