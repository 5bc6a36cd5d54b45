import { Random } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { DAYS, RELEASE_DAYS } from './runbooks/days.js';
import { KINDS } from './runbooks/kinds.js';
import { REFERENCE, RUNBOOKS, textOf } from './runbooks/pages.js';
import { daysFor, runDays } from './runbooks/run-days.js';
import { scriptOf } from './runbooks/scripts.js';

describe('the runbooks', function () {
  this.timeout(600_000);

  it('are all named on the first page', () => {
    const linked = [...textOf('README.md').matchAll(/\]\(([\w-]+\.md)\)/g)].map(([, name]) => name);
    expect(['README.md', ...linked]).to.have.members(RUNBOOKS);
  });

  it('become no script if an address, a path or a program has no stand-in', () => {
    for (const text of [
      'raftctl status --endpoints wss://node.example',
      'raftctl status --endpoints wss://10.0.0.1:7002',
      'df /var/lib/kvs',
      'df /var/lib/shop',
      '# on each node\ndf /var/lib/other',
      'journalctl -u kvs',
    ])
      expect(() => scriptOf({ page: '', line: 0, language: 'sh', text }, {}, []), text).to.throw('nothing stands in');
  });

  // `runbooks.release.ts` runs all days on all kinds.
  it('work as printed on kvs, while a client writes', async () => {
    const variants = ['returning name', ...RELEASE_DAYS];
    const days = daysFor(KINDS.kvs).filter((name) => DAYS[name].page !== REFERENCE && !variants.includes(name));
    // `app-bugs/runbook.system.ts` runs the page of a bad command.
    const elsewhere = ['lock.md', 'bad-command.md', ...RELEASE_DAYS.map((name) => DAYS[name].page)];
    const pages = RUNBOOKS.filter((page) => !elsewhere.includes(page));
    await runDays(KINDS.kvs, days, { random: new Random(1), pages });
  });
});
