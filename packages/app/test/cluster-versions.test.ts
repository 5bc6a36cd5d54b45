// The rules of docs/reference/versions.md for declared apps.
import { RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { defineApp, effect } from '../src/index.js';
import { AppCluster, HOUR } from './support/cluster.js';

const plain = defineApp({
  name: 'counter',
  state: () => ({ count: 0 }),
  commands: {
    add: (state) => ++state.count,
    later: (_state, _input: undefined, { after }): string => after(HOUR, 'add'),
  },
});
type Cluster = AppCluster<typeof plain>;

const add = ({ client }: Cluster): Promise<unknown> => client.commands.add();
const USES = {
  'a command': { app: plain, use: add },
  'a timer': { app: plain, use: ({ client }: Cluster) => client.commands.later() },
  'an idempotency key': {
    app: plain,
    use: ({ client }: Cluster) => client.commands.add(undefined, { idempotencyKey: 'a', timeout: 2_000 }),
  },
  effects: { app: defineApp({ ...plain, effects: { mail: effect<string>() } }), use: add },
  changes: { app: defineApp({ ...plain, replicate: 'changes' }), use: add },
};
/** The fields that the first entry of that build lacks. */
const CREATORS = { 'this build': [], '0.2.0': ['plansInputKeys'], '0.1.0': ['plansInputKeys', 'state'] } as const;
const THIRD_MEMBER = ['runs', 'is down', 'supports 7', 'supports 6'] as const;

/** The version at the end, for each state of the third member. */
const RULES: [creator: keyof typeof CREATORS, use: keyof typeof USES, isRestored: boolean, versions: number[]][] = [
  ['this build', 'a command', false, [1, 1, 1, 1]],
  ['this build', 'a timer', false, [8, 1, 7, 1]],
  ['this build', 'effects', false, [8, 1, 7, 1]],
  ['this build', 'an idempotency key', false, [10, 10, 7, 1]],
  ['this build', 'changes', false, [9, 9, 1, 1]],
  ['0.2.0', 'a timer', false, [7, 1, 7, 1]],
  ['0.2.0', 'an idempotency key', false, [7, 7, 7, 1]],
  ['0.1.0', 'a timer', false, [1, 1, 1, 1]],
  ['0.1.0', 'an idempotency key', false, [7, 1, 7, 1]],
  ['this build', 'a command', true, [7, 7, 7]],
  ['this build', 'a timer', true, [8, 8, 7]],
  ['this build', 'changes', true, [9, 9, 7]],
];

describe('the cluster version of a declared app', () => {
  for (const [creator, name, isRestored, versions] of RULES) {
    const situation = `with ${name}${isRestored ? ' and a restore' : ''}, if ${creator} has created the cluster`;
    for (const [i, version] of versions.entries())
      it(`is ${version} ${situation}, and a member ${THIRD_MEMBER[i]}`, async () => {
        const { app, use } = USES[name] as { app: unknown; use: typeof add };
        await using cluster = new AppCluster(app as typeof plain, 3);
        if (isRestored) {
          await using source = await new AppCluster(app as typeof plain, 1).start();
          await use(source);
          await source.pass(10_000);
          cluster.restore = await source.save();
        }
        const third = THIRD_MEMBER[i];
        if (third === 'supports 7' || third === 'supports 6')
          cluster.builds.set('n3', { min: 1, max: third === 'supports 7' ? 7 : 6 });
        if (third === 'is down') await cluster.recordMembers();
        await cluster.start(third === 'is down' ? ['n1', 'n2'] : undefined);
        if (creator !== 'this build') cluster.beginWithout(...CREATORS[creator]);
        await cluster.makeLeader('n1');
        // A use is refused if its raise fails.
        await use(cluster).catch((error: unknown) => expect(error).to.be.instanceOf(RaftError));
        await cluster.pass(10_000);
        expect((await cluster.leader()).group.status().clusterVersion).to.equal(version);
      });
  }
});
