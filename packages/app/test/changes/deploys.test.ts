import { type AppError, nodeId } from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { z } from 'zod';
import { asReleased, versionOf } from '../../src/define-app.js';
import { type Context, type DeclaredApp, defineApp, type Migration, Table } from '../../src/index.js';
import type { LeaderEvaluator } from '../../src/changes/evaluator.js';
import { encodeMessage } from '../../src/machine/messages.js';
import { decodeResult } from '../../src/machine/response.js';
import { AppCluster, MINUTE, ONCE } from '../support/cluster.js';
import { rejection, thrown } from '../support/log.js';

const state = () => ({ ran: [] as string[], rows: new Table<number, object>() });
type State = ReturnType<typeof state>;
const commands = {
  add: ({ rows }: State, row: object) => rows.set(rows.size, row).size,
  later: (_: State, [name, input]: [string, object], { after }: Context<never>) =>
    after(MINUTE, name as never, ...([input] as never)),
};
const parts = {
  name: 'desk',
  state,
  commands,
  queries: { ran: ({ ran }: State) => ran, rows: ({ rows }: State) => [...rows.values()] },
};
const withMigrations = (migrations: Record<string, Migration<State>>) => defineApp({ ...parts, migrations });
const build = (...names: string[]) =>
  withMigrations(Object.fromEntries(names.map((name) => [name, ({ ran }: State) => ran.push(name)])));
const withSchema = (add: z.ZodType<object, object>) => defineApp({ ...parts, input: { add } });
const request = (type: string, name: string, input = '') =>
  encodeMessage({ type, app: 'desk', cluster: 'desk', version: 1, name }, input);

class Cluster<A extends DeclaredApp> extends AppCluster<A> {
  static async of<A extends DeclaredApp>(app: A): Promise<Cluster<A>> {
    const cluster = await new Cluster(app, 3).start();
    for (const id of cluster.ids) await cluster.ready(id);
    await cluster.makeLeader('n1');
    return cluster;
  }

  problem(id: string): string | undefined {
    return this.node(id).replica.report().buildProblem;
  }

  async ready(id: string): Promise<void> {
    await this.pass(2_000);
    await this.until(
      () => this.problem(id) === undefined,
      () => this.lines.join('\n'),
    );
  }

  async deploy(app: DeclaredApp, ids = this.ids): Promise<void> {
    for (const id of ids) {
      await this.replace(id, app);
      await this.ready(id);
    }
  }

  logged(text: string): Promise<unknown> {
    return this.until(
      () => this.lines.some((line) => line.includes(text)),
      () => this.lines.join('\n'),
    );
  }
}

describe('a deploy', () => {
  const withCommand = defineApp({ ...parts, commands: { ...commands, newer: () => 1 } });
  for (const [what, newer] of [
    ['a migration', build('a')],
    ['a command', withCommand],
  ] as const)
    it(`lets the last node with ${what} lead while it drains, and hands over when it stops`, async () => {
      await using cluster = await Cluster.of(build());
      await cluster.deploy(newer, ['n1', 'n2']);
      await cluster.makeLeader('n2');
      const drain = async (id: string) => {
        let hasHandedOver: boolean | undefined;
        const { host } = cluster.node(id);
        void host.drain().then((result) => (hasHandedOver = result));
        await cluster.until(() => hasHandedOver !== undefined, 'the drain ends');
        await cluster.pass(2_000);
        return [hasHandedOver, cluster.findLeader()?.id];
      };
      expect(await drain('n2')).to.deep.equal([true, 'n1']);
      await cluster.deploy(build(), ['n2']);
      expect(await drain('n1')).to.deep.equal([false, 'n1']);
      void cluster.node('n1').host.handOverToStop();
      await cluster.until(() => ['n2', 'n3'].includes(cluster.findLeader()?.id ?? ''), 'the transfer');
    });

  it('runs each migration once, at the first node, also after a merge and a rollback', async () => {
    await using cluster = await Cluster.of(build('initial'));
    await cluster.deploy(build('initial', 'b'), ['n3']);
    expect([cluster.findLeader()?.id, await cluster.client.queries.ran()]).to.deep.equal(['n3', ['b']]);
    await cluster.replace('n2', build('initial', 'a'));
    await cluster.logged('lacks the applied b');
    expect(cluster.problem('n2')).to.include('adds the migration a');
    for (const app of [build('initial', 'a', 'b'), build('initial'), build('initial', 'a', 'b')])
      await cluster.deploy(app);
    expect(await cluster.client.queries.ran()).to.deep.equal(['b', 'a']);
    expect((await cluster.client.status()).migrations).to.deep.equal(['initial', 'b', 'a']);
  });

  it('refuses a query on a node whose migration is pending', async () => {
    await using cluster = await Cluster.of(build());
    await cluster.replace('n2', build('a'));
    await cluster.until(() => cluster.problem('n2')?.includes('the migration a is pending'), 'n2 has the old state');
    const query = () => cluster.node('n2').replica.requests.query(request('query', 'ran')) as Uint8Array;
    expect(thrown(query).code).to.equal('UNAVAILABLE');
    await cluster.ready('n2');
    expect(decodeResult(query())).to.deep.equal(['a']);
  });

  it('migrates rows and tasks in many fragments', async () => {
    await using cluster = await Cluster.of(build());
    await cluster.client.commands.later(['add', {}]);
    const text = '😀'.repeat(10_001);
    const next = withMigrations({
      *fill({ rows }, { tasks }) {
        for (let key = 0; key < 100; key++) yield rows.set(key, { text });
        for (const task of tasks) task.drop();
      },
      number: { rows: { rows: (row, key) => ({ ...row, key }) } },
    });
    await cluster.deploy(next, ['n2']);
    for (const { replica } of cluster.running) {
      const rows = decodeResult(replica.requests.query(request('query', 'rows')) as Uint8Array);
      expect(rows).to.deep.equal(Array.from({ length: 100 }, (_, key) => ({ text, key })));
      expect(replica.machine.tasks.byId.size).to.equal(0);
    }
  });

  const failures: Record<string, Migration<State>> = {
    boom: () => JSON.parse('boom'),
    'change the state in place': (old) => ({ ...old, ran: ['copy'] }),
    'return the new row': { rows: { rows: () => undefined } },
  };
  for (const [message, bad] of Object.entries(failures))
    it(`changes nothing, and hands back, if a migration fails with "${message}"`, async () => {
      await using cluster = await Cluster.of(build());
      await cluster.replace('n2', withMigrations({ good: ({ rows }) => rows.set(7, {}), bad }));
      await cluster.logged('the migration bad has failed');
      await cluster.logged('repair the data, roll back, or correct the migration if no other cluster has applied it');
      expect(await cluster.client.commands.add({})).to.equal(1);
      await cluster.pass(500);
      expect((await cluster.client.status()).upgradeError)
        .to.include('n2: ')
        .and.include(message);
      expect(cluster.problem('n2')).to.include('the migrations good, bad have failed');
      expect(new Set(cluster.running.map(({ replica }) => replica.machine.digest)).size).to.equal(1);
      expect(thrown(() => cluster.node('n2').replica.requests.query(request('query', 'rows'))).code).to.equal(
        'UNAVAILABLE',
      );
      await cluster.deploy(build('good', 'bad'), ['n2']);
      expect(await cluster.client.queries.ran()).to.deep.equal(['good', 'bad']);
    });

  it('waits before it repeats a migration that ends its process', async () => {
    await using cluster = await Cluster.of(build());
    cluster.code.set(
      'n2',
      withMigrations({ crash: () => cluster.node('n2').replica.host?.fail?.(new Error('crash')) }),
    );
    for (let attempt = 0; attempt < 3; attempt++) {
      await cluster.restart('n2');
      await cluster.until(() => cluster.node('n2').group.failure, 'the crash');
    }
    await cluster.restart('n2');
    await cluster.logged('3 attempts of the migration crash');
    expect(await cluster.client.commands.add({})).to.equal(1);
  });

  it('names a field of state() that no migration creates', async () => {
    await using cluster = await Cluster.of(build());
    await cluster.replace('n2', defineApp({ ...parts, state: () => ({ ...state(), fee: 0 }) }));
    await cluster.logged('state() has fee');
    expect(cluster.problem('n2')).to.include('add a migration');
  });

  describe('with nested fields', () => {
    type Settings = Record<string, number>;
    type Nested = { settings: Settings };
    /** The text of `state()` is the same in all builds, as with imported defaults. `reads` names another command. */
    const nested = (defaults: Settings, reads = 'tax', migrations: Record<string, Migration<Nested>> = {}) =>
      defineApp({
        name: 'desk',
        state: () => ({ settings: { ...defaults } }),
        commands: {
          unset: (s: Nested, name: string) => Reflect.deleteProperty(s.settings, name),
          ...({ [reads]: (s: Nested) => s.settings[reads] } as object),
        },
        migrations,
      });
    const withFee = { tax: 1, fee: 2 };
    const refuses = async (cluster: Cluster<ReturnType<typeof nested>>, app: DeclaredApp, text: string) => {
      await cluster.replace('n2', app);
      await cluster.logged(text);
      expect(cluster.problem('n2')).to.be.a('string');
    };

    it('needs a migration that creates a new one', async () => {
      await using cluster = await Cluster.of(nested({ tax: 1 }));
      await cluster.client.commands.unset('other');
      await refuses(cluster, nested(withFee, 'fee'), 'settings.fee, and the stored state has not: add a migration');
      const empty = nested(withFee, 'fee', { addFee: () => undefined });
      await refuses(cluster, empty, 'state() has settings.fee, which the migration addFee does not create');
      await cluster.deploy(nested(withFee, 'fee', { addFee: (s) => void (s.settings['fee'] = 2) }));
    });

    it('needs one too if only imported modules have changed', async () => {
      await using cluster = await Cluster.of(nested({ tax: 1 }));
      await refuses(cluster, nested(withFee), 'state() has settings.fee');
    });

    it('takes a key with digits for a field too', async () => {
      await using cluster = await Cluster.of(nested({ tax: 1 }));
      await refuses(cluster, nested({ tax: 1, vat19: 19 }, 'vat19'), 'state() has settings.vat19');
    });

    it('does not take a deleted key for new', async () => {
      await using cluster = await Cluster.of(nested(withFee));
      await cluster.client.commands.unset('fee');
      await cluster.deploy(nested(withFee, 'fee'));
      await cluster.deploy(nested(withFee, 'fee', { other: () => undefined }));
    });

    it('does not refuse a build that has led for its computed keys, on any day or machine', async () => {
      await using cluster = await Cluster.of(nested({ monday: 0 }, 'first'));
      await cluster.deploy(nested({ monday: 0 }, 'second'), ['n2']);
      await cluster.deploy(nested({ tuesday: 0 }, 'first'), ['n1']);
      for (const [id, host] of Object.entries({ n1: 'ash', n2: 'elm', n3: 'oak' })) {
        await cluster.deploy(nested({ [host]: 0 }, 'second'), [id]);
        await cluster.makeLeader(id);
        expect(await cluster.client.commands.unset('other')).to.equal(true);
      }
    });

    it('says what to write for a computed key of a changed build', async () => {
      await using cluster = await Cluster.of(nested({ monday: 0 }, 'first'));
      await refuses(cluster, nested({ tuesday: 0 }, 'second'), 'remove it from state(), and let a command create it');
      await cluster.deploy(nested({}, 'second'));
    });

    /** Deploys the app like a build with 0.4.0, which neither records nor maintains a baseline. */
    async function deployAsReleased(cluster: Cluster<ReturnType<typeof nested>>, app: DeclaredApp): Promise<void> {
      Object.assign(versionOf(app).manifest, { builds: undefined });
      await cluster.deploy(app);
      const { machine } = (await cluster.leader()).replica;
      machine.meta = { ...machine.meta, hasBaseline: undefined };
    }

    it('accepts those that were added during a rollback to 0.4.0, and no later ones', async () => {
      await using cluster = await Cluster.of(nested({ tax: 1 }));
      await deployAsReleased(cluster, nested(withFee, 'fee'));
      await cluster.client.commands.unset('other');
      expect(cluster.running.some(({ replica }) => replica.machine.meta.manifest?.builds)).to.equal(true);
      await cluster.deploy(nested(withFee, 'fee'));
      expect(await cluster.client.commands.unset('tax')).to.equal(true);
      await refuses(cluster, nested({ ...withFee, limit: 3 }, 'limit'), 'state() has settings.limit, and');
    });

    it('accepts those of the first leader of a state without a baseline, and no later ones', async () => {
      const old = nested({ tax: 1 });
      // This build records no baseline, like one with 0.4.0.
      Object.assign(versionOf(old).manifest, { builds: undefined, fields: ['gone (Table)'] });
      await using cluster = await Cluster.of(old);
      await cluster.deploy(nested(withFee, 'fee'));
      expect(await cluster.client.commands.unset('tax')).to.equal(true);
      expect(cluster.findLeader()?.replica.machine.meta.manifest?.fields).to.include('gone (Table)');
      await refuses(cluster, nested({ ...withFee, limit: 3 }, 'limit'), 'state() has settings.limit, and');
    });
  });

  it('lets more migrations outrank a priority, and a stopping leader choose the latest start', async () => {
    await using cluster = await Cluster.of(build());
    await cluster.deploy(build(), ['n2', 'n3', 'n1']);
    expect(cluster.findLeader()?.id).to.equal('n3');
    await cluster.node('n3').group.changeMembership([{ type: 'prioritize', id: nodeId('n3'), priority: 5 }]);
    await cluster.deploy(build('a'), ['n2']);
    const { term } = cluster.node('n2').group.status();
    await cluster.pass(MINUTE);
    expect(cluster.node('n2').group.status()).to.include({ term, role: 'leader' });
  });

  it('makes a caller with another migration wait', async () => {
    await using cluster = await Cluster.of(build('a', 'b'));
    const { commands, queries } = cluster.clientOf(build('c'));
    expect((await rejection(commands.add({}, ONCE))).appCode).to.equal('VERSION_PENDING');
    expect((await rejection(queries.rows(undefined, ONCE))).appCode).to.equal('VERSION_PENDING');
    expect(await cluster.clientOf(build('b')).commands.add({})).to.equal(1);
  });

  it("drops only the fields that the caller's schema drops too, and hands over for a new one", async () => {
    await using cluster = await Cluster.of(withSchema(z.object({ text: z.string() })));
    const next = withSchema(z.object({ text: z.string(), internal: z.boolean() }));
    const row = { text: '', internal: true };
    await cluster.client.commands.add(row, ONCE);
    expect((await rejection(cluster.clientOf(next).commands.add(row, ONCE))).message).to.include('would drop internal');
    await cluster.deploy(next, [cluster.others(await cluster.leader())[0]!.id]);
    await cluster.clientOf(next).commands.add(row);
    expect(await cluster.client.queries.rows()).to.deep.equal([{ text: '' }, row]);
  });

  it("makes a query wait rather than drop a newer caller's field", async () => {
    const queries = { echo: (_: State, input: object) => input };
    const withQuery = (echo: z.ZodType<object, object>) => defineApp({ ...parts, queries, input: { echo } });
    await using cluster = await Cluster.of(withQuery(z.object({})));
    const newer = cluster.clientOf(withQuery(z.object({ owner: z.string() })));
    expect(await cluster.client.queries.echo({ owner: 'a' }, ONCE)).to.deep.equal({});
    expect((await rejection(newer.queries.echo({ owner: 'a' }, ONCE))).message).to.include('would drop owner');
  });

  it('brings a newer caller to its build, although an old one has started later and has a priority', async () => {
    const next = defineApp({ ...parts, commands: { ...commands, other: commands.add } });
    await using cluster = await Cluster.of(build());
    await cluster.node('n1').group.changeMembership([{ type: 'prioritize', id: nodeId('n1'), priority: 5 }]);
    await cluster.deploy(next, ['n2']);
    await cluster.deploy(build(), ['n3']);
    const caller = cluster.clientOf(next);
    const call = () =>
      caller.commands.other({}, ONCE).catch((error: unknown) => {
        if ((error as AppError).appCode !== 'VERSION_PENDING') throw error;
        return undefined;
      });
    expect(await cluster.until(call, 'the newer build leads', 10_000)).to.equal(1);
    const { term } = cluster.node('n2').group.status();
    await cluster.pass(MINUTE / 2);
    expect(cluster.node('n2').group.status()).to.include({ term, role: 'leader' });
    await cluster.pass(MINUTE);
    expect(cluster.findLeader()?.id).to.equal('n2');
    await cluster.deploy(next, ['n1']);
    await cluster.until(() => cluster.findLeader()?.id === 'n1', 'the priority counts again');
  });

  it('keeps the timers of a newer build until that leads again', async () => {
    const next = defineApp({ ...parts, commands: { ...commands, other: commands.add } });
    await using cluster = await Cluster.of(next);
    for (const name of ['other', 'add']) await cluster.client.commands.later([name, { name }]);
    await cluster.client.commands.later(['add', {}]);
    await cluster.deploy(withSchema(z.strictObject({})));
    await cluster.pass(MINUTE);
    expect((await cluster.leader()).replica.report()).to.deep.include({
      timers: 2,
      waitingTasks: ['timer other', 'timer add'],
    });
    await cluster.deploy(next);
    expect(await cluster.client.queries.rows()).to.deep.equal([{}, { name: 'other' }, { name: 'add' }]);
  });

  it("keeps a timer's new field across a rollback, and still checks the fields of state()", async () => {
    const old = defineApp({ ...withSchema(z.object({})), state: () => ({ ...state(), gone: 0 }) });
    const next = defineApp({
      ...withSchema(z.object({ note: z.string() })),
      migrations: { note: (each) => delete each['gone'] },
    });
    await using cluster = await Cluster.of(old);
    await cluster.deploy(next, ['n2']);
    for (const input of [{ note: 'new' }, { note: 'new', junk: 1 }])
      await cluster.client.commands.later(['add', input]);
    await cluster.deploy(old, ['n2']);
    await cluster.client.commands.later(['add', { junk: 1 }]);
    await cluster.pass(2 * MINUTE);
    expect(await cluster.client.queries.rows()).to.deep.equal([{}]);
    await cluster.replace('n2', defineApp({ ...build(), state: () => ({ ...state(), total: 0 }) }));
    await cluster.logged('state() has total');
    await cluster.deploy(next, ['n2']);
    expect(await cluster.client.queries.rows()).to.deep.equal([{}, { note: 'new' }, { note: 'new' }]);
  });

  it("runs an older build's timer without a removed field, also after a rollback", async () => {
    await using cluster = await Cluster.of(build('a'));
    await cluster.client.commands.later(['add', { removed: 1 }]);
    await cluster.deploy(build('a', 'b', 'c'), ['n2']);
    await cluster.deploy(defineApp({ ...build('a', 'b'), input: { add: z.object({}) } }), ['n2']);
    await cluster.pass(MINUTE);
    expect(await cluster.client.queries.rows()).to.deep.equal([{}]);
  });

  it('keeps the field that a migration has given a timer across a rollback', async () => {
    const old = withSchema(z.object({}));
    await using cluster = await Cluster.of(old);
    await cluster.client.commands.later(['add', {}]);
    const next = withMigrations({
      memo(_, { tasks }) {
        for (const task of tasks) task.rewrite({ input: { memo: 1 } });
      },
    });
    for (const app of [next, old]) await cluster.deploy(app, ['n2']);
    await cluster.pass(MINUTE);
    await cluster.deploy(next, ['n2']);
    expect(await cluster.client.queries.rows()).to.deep.equal([{ memo: 1 }]);
  });

  it('tries each voter only once for a command that no build has', async () => {
    await using cluster = await Cluster.of(build());
    const client = cluster.clientOf(defineApp({ ...build(), commands: { gone: () => 0 } }));
    const { term } = cluster.node('n1').group.status();
    for (let calls = 0; calls < 8; calls++) {
      await rejection(client.commands.gone(undefined, ONCE));
      await cluster.pass(20_000);
    }
    expect(cluster.node('n1').group.status().term).to.equal(term + 2);
  });

  it('runs no command on the state that keep rejects', async () => {
    await using cluster = await Cluster.of(build());
    await cluster.pass(1_000);
    const { replica } = cluster.node('n1');
    // This opens the session, so that the next call follows at once.
    await cluster.client.commands.add({});
    const tree = replica.machine.state.tables.get('rows')!;
    tree.put('damage', '{}');
    (replica.app.entryEvaluator as LeaderEvaluator).drop();
    await cluster.client.client.keepState(nodeId('n2'));
    expect(await cluster.client.commands.add({})).to.equal(2);
  });

  it('makes a new field wait while the cluster still logs calls', async () => {
    await using cluster = await Cluster.of(asReleased(withSchema(z.object({}))));
    const { commands } = cluster.clientOf(withSchema(z.object({ note: z.string() })));
    expect((await rejection(commands.add({ note: '' }, ONCE))).appCode).to.equal('VERSION_PENDING');
  });

  it('follows a log of calls by the move of 0.4.0, whose next build has neither previous nor version', async () => {
    const previous = defineApp({ ...parts, version: 3 });
    await using cluster = await Cluster.of(asReleased(previous));
    await cluster.client.commands.add({});
    await cluster.deploy(defineApp({ ...previous, replicate: 'changes', previous }));
    await cluster.until(() => cluster.running.every(({ replica }) => replica.machine.mode === 'changes'), 'the switch');
    expect(await cluster.client.commands.add({})).to.equal(2);
    await cluster.deploy(build('a'));
    expect([await cluster.client.commands.add({}), await cluster.client.queries.ran()]).to.deep.equal([3, ['a']]);
  });

  it('keeps the version of its first build, and runs its named migrations', async () => {
    await using cluster = await Cluster.of(defineApp({ ...parts, version: 3 }));
    for (const version of [1, 4]) {
      cluster.lines.length = 0;
      await cluster.replace('n2', defineApp({ ...build('a'), version }));
      await cluster.logged('write version: 3');
    }
    await cluster.deploy(defineApp({ ...build('a'), version: 3 }));
    expect(await cluster.client.queries.ran()).to.deep.equal(['a']);
    expect(await cluster.client.status()).to.deep.include({ version: 3, migrations: ['a'] });
  });

  it('runs neither a retry in flight nor a call of an unknown session', async () => {
    await using cluster = await Cluster.of(build());
    await cluster.pass(1_000);
    const { group } = cluster.node('n1');
    const { session } = await group.session('open');
    const add = async (id: number, sequence: number) => {
      const { value } = await group.write(request('call', 'add', '{}'), { session: id, sequence, window: sequence });
      return decodeResult(unwrapResponse(value));
    };
    const calls = [
      add(session, 1),
      add(session, 1),
      rejection(add(session + 1, 1)).then(({ code }) => code),
      add(session, 2),
    ];
    expect(await Promise.all(calls)).to.deep.equal([1, 1, 'SESSION_EXPIRED', 2]);
  });
});
