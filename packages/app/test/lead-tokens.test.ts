import { mock } from 'node:test';
import { expect } from 'chai';
import { asReleased } from '../src/define-app.js';
import { defineApp } from '../src/index.js';
import { AppCluster } from './support/cluster.js';

const counter = () =>
  defineApp({ name: 'counter', state: () => ({ count: 0 }), commands: { add: (state) => ++state.count }, queries: {} });

for (const [kind, app] of Object.entries({ changes: counter(), calls: asReleased(counter()) }))
  describe(`the token of lead, with a log of ${kind}`, () => {
    it('gets its skip from the first leader of a restored cluster, for all members and backups', async () => {
      await using old = await new AppCluster(app, 1).start();
      await old.client.commands.add();
      const tokens: number[] = [];
      await using cluster = new AppCluster(app, 3, (node) => node.lead(({ token }) => tokens.push(token)));
      cluster.restore = await old.save();
      const before = Date.now();
      await cluster.start();
      await cluster.until(() => tokens.length === 1, 'the first token');
      const first = await cluster.leader();
      const skip = tokens[0]! - first.group.status().term;
      expect(tokens[0]).to.be.within(before * 1_000, Date.now() * 1_000);
      await cluster.shutDown(first.id);
      await cluster.until(() => tokens.length === 2, 'the second token');
      expect(tokens[1]).to.equal((await cluster.leader()).group.status().term + skip);

      await using next = new AppCluster(app, 1, (node) => node.lead(({ token }) => tokens.push(token)));
      next.restore = await cluster.save();
      const behind = mock.method(Date, 'now', () => before - 60_000);
      try {
        await next.start();
        await next.until(() => tokens.length === 3, 'the third token');
      } finally {
        behind.mock.restore();
      }
      expect(tokens[2], 'with a clock that is behind').to.be.above(tokens[1]!);
    });
  });
