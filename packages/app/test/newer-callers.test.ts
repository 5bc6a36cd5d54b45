import { unwrapResponse } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { Caller } from '../src/client/caller.js';
import { asReleased } from '../src/define-app.js';
import { defineApp, Table } from '../src/index.js';
import { decodeMessage, encodeMessage, type Request } from '../src/machine/messages.js';
import { AppCluster, ONCE } from './support/cluster.js';
import { rejection, thrown } from './support/log.js';

const first = defineApp({
  name: 'desk',
  state: () => ({ replies: [] as object[], hours: new Table<string, number>() }),
  commands: { reply: (state, { text }: { text: string }) => state.replies.push({ text }) },
  queries: { all: (state) => state.replies },
});
const second = defineApp({
  ...first,
  version: 2,
  previous: first,
  waitForVersion: true,
  commands: { reply: (state, reply: { text: string; isInternal: boolean }) => state.replies.push(reply) },
});
const REPLY = { text: 'for staff', isInternal: true };

describe('a caller with waitForVersion, in a log of calls', () => {
  it('is served only when its version is in force', async () => {
    await using cluster = new AppCluster(asReleased(first), 3);
    await cluster.start();
    await cluster.client.commands.reply({ text: 'a' }, { idempotencyKey: 'a' });
    const { commands, queries, watch } = cluster.clientOf(second);
    for (const id of ['n1', 'n2', 'n3']) {
      await cluster.makeLeader('n1');
      await cluster.clientOf(second).status();
      for (const call of [
        () => commands.reply(REPLY, { ...ONCE, idempotencyKey: 'b' }),
        () => queries.all(undefined, ONCE),
      ])
        expect((await rejection(call())).message).to.include('the caller waits for version 2');
      await cluster.replace(id, second);
    }
    await cluster.until(async () => (await cluster.client.status()).version === 2, 'version 2 is in force');
    expect(await commands.reply({ text: 'a' } as never, { idempotencyKey: 'a' })).to.equal(1);
    expect(await commands.reply(REPLY, { idempotencyKey: 'b' })).to.equal(2);
    expect((await watch.all().next()).value).to.deep.equal([{ text: 'a' }, REPLY]);
  });

  it('also waits at a build of lol that does not know the option', async () => {
    await using cluster = new AppCluster(asReleased(first), 1);
    await cluster.start();
    const third = defineApp({ ...second, version: 3, previous: second });
    const request = new Caller(third, undefined as never, {}).request('call', 'reply', REPLY);
    const { header, input } = decodeMessage<Request>(request);
    const { value } = await cluster.client.client.write(encodeMessage({ ...header, waits: undefined }, input));
    expect(thrown(() => unwrapResponse(value))).to.include({ appCode: 'VERSION_PENDING' });
    expect(await cluster.clientOf(defineApp({ ...third, waitForVersion: false })).commands.reply(REPLY)).to.equal(1);
  });
});
