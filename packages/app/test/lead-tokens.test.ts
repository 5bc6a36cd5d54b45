import { expect } from 'chai';
import { asReleased } from '../src/define-app.js';
import { defineApp } from '../src/index.js';
import { tokenOfTerm } from '../src/machine/lead-tokens.js';
import { AppCluster } from './support/cluster.js';
import { START, TestLog } from './support/log.js';

const counter = () =>
  defineApp({ name: 'counter', state: () => ({ count: 0 }), commands: { add: (state) => ++state.count }, queries: {} });
const RESTORED = 2 ** 32;
const DAY = 86_400_000;

for (const [kind, app] of Object.entries({ changes: counter(), calls: asReleased(counter()) }))
  describe(`the token of lead, with a log of ${kind}`, () => {
    const tokenOf = (log: TestLog, term: number) => tokenOfTerm(log.machine.meta, term);

    it('continues at the date of the first skip, also after a replay and from a snapshot', async () => {
      const log = new TestLog(app);
      expect([tokenOf(log, 7), tokenOf(log, RESTORED)]).to.deep.equal([7, undefined]);
      for (log.date of [START, START + DAY]) log.operate({ type: 'skipTokens', term: RESTORED });
      expect(log.call('add')).to.equal(1);
      for (const each of [log, log.replay(app), await log.restore(app)]) {
        expect(tokenOf(each, RESTORED + 3)).to.equal(START * 1_000 + 3);
        expect(tokenOf(each, 2 * RESTORED), 'the next restore').to.equal(undefined);
      }
    });

    it('gets its skip from the first leader of a restored cluster, for all members', async () => {
      await using old = await new AppCluster(app, 1).start();
      await old.client.commands.add();
      const tokens: number[] = [];
      await using cluster = new AppCluster(app, 3, (node) => node.lead(({ token }) => tokens.push(token)));
      cluster.restore = await old.save();
      await cluster.start();
      await cluster.until(() => tokens.length === 1, 'the first token');
      const first = await cluster.leader();
      const skip = tokens[0]! - first.group.status().term;
      expect(tokens[0]).to.be.within(START * 1_000, cluster.date * 1_000);
      await cluster.shutDown(first.id);
      await cluster.until(() => tokens.length === 2, 'the second token');
      expect(tokens[1]).to.equal((await cluster.leader()).group.status().term + skip);
    });

    it('rises by the gap of the terms if the clock is behind', () => {
      const log = new TestLog(app);
      log.operate({ type: 'skipTokens', term: RESTORED });
      log.date -= DAY;
      log.operate({ type: 'skipTokens', term: 2 * RESTORED });
      expect(tokenOf(log, 2 * RESTORED)).to.equal(START * 1_000 + RESTORED);
    });
  });
