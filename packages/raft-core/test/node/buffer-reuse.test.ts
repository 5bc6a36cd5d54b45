import { Buffer } from 'node:buffer';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import type { MemberChange } from '../../src/model/membership.js';
import { nodeId } from '../../src/model/ids.js';
import type { AppliedCommand } from '../../src/ports/app.js';
import { ListApp, watch } from '../support/snapshot-cluster.js';
import { alone, cluster, endAll, NEVER } from '../support/snapshot-trial.js';

const decoder = new TextDecoder();
const text = (bytes: Uint8Array): string => decoder.decode(bytes);

// A Node `Buffer` is a `Uint8Array` whose `slice` is a view.
describe('J1: a buffer that the caller reuses as soon as its call has returned', () => {
  afterEach(endAll);

  it('a write commits the original payload', async () => {
    const { cluster: only, node } = await alone();
    const buffer = Buffer.from('one');
    const write = watch(node.group.write(buffer));
    buffer.write('TWO');
    await only.until('it is applied', () => write.ending !== 'open');
    expect(write.ending).to.equal('done');
    expect(node.app.state.map((line) => line.slice(line.indexOf(':') + 1))).to.deep.equal(['one']);
  });

  it('a queued read and a slow query see the original payload', async () => {
    let respond: (() => void) | undefined;
    const app = Object.assign(new ListApp(), {
      query: async (request: Uint8Array) => {
        await new Promise<void>((resolve) => (respond = resolve));
        return Buffer.from(text(request));
      },
    });
    const { cluster: only, node, write } = await alone({}, { app });
    for (const ahead of [1, 0]) {
      const buffer = Buffer.from('alice');
      const level = { type: 'local', minIndex: node.group.status().lastIndex + ahead } as const;
      const read = node.group.read(buffer, { level });
      buffer.write('carol');
      if (ahead > 0) await write('x');
      await only.until('the app is called', () => respond !== undefined);
      respond?.();
      respond = undefined;
      expect(text((await read).value)).to.equal('alice');
    }
  });

  it('a membership change uses the original changes', async () => {
    const all = cluster(['a', 'b', 'c'], { compaction: NEVER });
    for (const id of ['a', 'b', 'c']) await all.start(id);
    const leader = await all.leader();
    const change = { type: 'add', id: nodeId('d'), address: 'mem:d', role: 'voter' };
    const changes = [change as MemberChange];
    const call = watch(leader.group.changeMembership(changes));
    // It waits until d has caught up.
    Object.assign(change, { address: 'mem:elsewhere', role: 'learner' });
    changes.length = 0;
    await all.join('d');
    await all.until('d votes', () => call.ending !== 'open');
    expect(call.ending).to.equal('done');
    const members = leader.group.status().membership.members;
    expect(members.find(({ id }) => id === 'd')).to.include({ address: 'mem:d', role: 'voter' });
  });

  it('C1: a retried command gets its original response although the app has reused its buffer', async () => {
    const response = Buffer.alloc(1);
    let count = 0;
    const app = new ListApp();
    const apply = app.apply.bind(app);
    app.apply = async (commands: readonly AppliedCommand[]) => {
      await apply(commands);
      return commands.map(() => {
        response.writeUInt8(++count);
        return response;
      });
    };
    const { cluster: only, node } = await alone({}, { app });
    const ended = async <T>(call: Promise<T>): Promise<T> => {
      const watched = watch(call);
      await only.until('the call ends', () => watched.ending !== 'open');
      return call;
    };
    const { session } = await ended(node.group.session('open'));
    const write = (sequence: number, window: number) =>
      ended(node.group.write(new Uint8Array([sequence]), { session, sequence, window }));
    await write(1, 1);
    await write(2, 2);
    const again = await write(1, 1);
    expect([...again.value]).to.deep.equal([1]);
    // The caller owns this buffer: the next retry gets another copy.
    again.value[0] = 9;
    expect([...(await write(1, 1)).value]).to.deep.equal([1]);
  });
});
