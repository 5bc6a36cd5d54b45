import { type DeclaredApp, defineApp, Table } from '@lolraft/app';
import {
  Caller,
  combineReports,
  decodeResult,
  limitStatuses,
  Replica,
  ShardReplica,
  Workers,
} from '@lolraft/app/internal';
import { type AppHost, type RaftApp, systemClock } from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import fc from 'fast-check';
import {
  hostShardedApp,
  shardApp,
  type ShardedApp,
  type ShardedAppClient,
  type ShardKeys,
} from '../../src/declared/index.js';
import type { KeyRange } from '../../src/index.js';
import { ALL_KEYS, holdsKey } from '../../src/keys/key-range.js';
import { bank1, rejection, sharded1, version2 } from './support/bank.js';

/** One replica without Raft: each write is prepared and applied at once. */
class Group {
  readonly shard: ShardReplica;
  readonly #caller: Caller<undefined>;
  held: KeyRange[];
  #index = 0;

  constructor(app: DeclaredApp, held: KeyRange[] = [ALL_KEYS]) {
    this.held = held;
    this.#caller = new Caller(app, undefined as never, {});
    this.shard = new ShardReplica(app, {
      log: () => undefined,
      workers: new Workers(app),
      serves: (key) => this.held.some((range) => holdsKey(range, key)),
      held: () => this.held,
    });
  }

  get machine() {
    return this.shard.replica.machine;
  }

  request(name: string, input: unknown, key?: string, idempotencyKey?: string): Uint8Array {
    return this.#caller.request('call', name, input, key, idempotencyKey);
  }

  append(payload: Uint8Array, app: RaftApp = this.shard.app): unknown {
    const [response] = app.apply([{ index: ++this.#index, term: 1, time: 0, payload }]) as Uint8Array[];
    return decodeResult(unwrapResponse(response!));
  }

  call<I extends { owner: string }>(name: string, input: I, idempotencyKey?: string): unknown {
    return this.append(this.shard.app.prepareEntry!(this.request(name, input, input.owner, idempotencyKey)));
  }

  operate(operation: Parameters<Replica['entries']['own']>[0]): void {
    this.append(this.shard.replica.entries.own(operation));
  }

  query(name: string, owner: string): unknown {
    return decodeResult(this.shard.app.query(this.#caller.request('query', name, owner, owner)) as Uint8Array);
  }

  piece(range = ALL_KEYS): Uint8Array {
    return this.shard.exportKeys(range, Infinity).bytes;
  }

  /** Begins a term that lasts, in which the leader's own work does not run. */
  lead(): void {
    const host: Partial<AppHost> = {
      clock: systemClock(),
      onLeadership: (work) => work(1, new AbortController().signal),
      describeMembers: () => new Promise(() => undefined),
    };
    this.shard.app.attachToHost!(host as AppHost);
  }
}

/** A group with the code of version 2, in which version 1 is in force. */
function upgrading(app: DeclaredApp, source: Group): Group {
  const group = new Group(app, []);
  group.shard.importKeys({ from: '', to: 'a' }, source.piece({ from: '', to: 'a' }));
  return group;
}

describe('a group of a declared app', () => {
  it('exports whole keys in their order, and an import replaces exactly its range', () => {
    const key = fc.string({ unit: fc.constantFrom('\0', '\x01', 'a', 's', 't', '\uffff'), minLength: 1, maxLength: 3 });
    const writes = fc.array(fc.tuple(key, fc.constantFrom('deposit', 'note', 'promise')), { minLength: 1 });
    fc.assert(
      fc.property(writes, writes, fc.oneof(key, fc.constant('')), fc.option(key), (here, there, from, end) => {
        const range = { from, to: end ?? undefined };
        const [source, target] = [here, there].map((calls, side) => {
          const group = new Group(bank1);
          for (const [owner, name] of calls)
            group.call(name, { owner, amount: side + 1, id: side, value: side, delay: 1 });
          return group;
        }) as [Group, Group];
        const owners = [...new Set([...here, ...there].map(([owner]) => owner))].sort();
        const dataOf = (group: Group, owner: string): unknown[] => [
          group.query('balance', owner),
          group.query('notes', owner),
          group.machine.tasks.byId.valuesArray().flatMap((task) => (task.key === owner ? task.id : [])),
        ];
        const expected = owners.map((owner) => dataOf(holdsKey(range, owner) ? source : target, owner));

        const starts: string[] = [];
        for (let at: string | undefined = from; at !== undefined; ) {
          const { bytes, next }: { bytes: Uint8Array; next?: string | undefined } = source.shard.exportKeys(
            { ...range, from: at },
            0,
          );
          target.shard.importKeys({ from: at, to: next ?? range.to }, bytes);
          if (next !== undefined) starts.push(next);
          at = next;
        }
        const moved = owners.filter((owner) => holdsKey(range, owner) && here.some(([each]) => each === owner));
        expect(starts).to.deep.equal(moved.slice(1));
        expect(owners.map((owner) => dataOf(target, owner))).to.deep.equal(expected);
      }),
      { numRuns: 60 },
    );
  });

  it('moves the results and errors of idempotency keys with their shard key, through a migration', () => {
    const source = new Group(bank1);
    const deposit = (group: Group, owner: string, amount: number, key: string) =>
      group.call('deposit', { owner, amount }, key);
    expect([deposit(source, 'fig', 1, 'a'), deposit(source, 'pear', 2, 'a')]).to.deep.equal([1, 2]);
    expect(() => deposit(source, 'fig', -2, 'b')).to.throw('fig has too little');
    const target = new Group(version2().app);
    deposit(target, 'pear', 5, 'c');
    const range = { from: '', to: 'm' };
    // Older builds refuse this format.
    expect([source.piece(range)[2], source.piece({ from: 'q' })[2]]).to.deep.equal([4, 4]);
    target.shard.importKeys(range, source.piece(range));
    source.shard.importKeys(range, undefined);
    expect([deposit(target, 'fig', 1, 'a'), deposit(target, 'fig', 1, 'd')]).to.deep.equal([1, 2]);
    expect(() => deposit(target, 'fig', -2, 'b')).to.throw('fig has too little');
    expect(source.machine.tasks.results.bytesOf('fig')).to.equal(0);
  });

  it('keeps the remaining time of an idempotency key in a move and a join, whatever the log times', () => {
    const MINUTE = 60_000;
    const deposit = (group: Group, owner: string, minutes: number) => {
      group.shard.replica.entries.attach({ logTime: () => minutes * MINUTE } as AppHost);
      return group.call('deposit', { owner, amount: 1 }, 'a');
    };
    const [source, target, joined] = [new Group(bank1), new Group(bank1), new Group(bank1)];
    deposit(source, 'fig', 500);
    deposit(target, 'pear', 0);
    const range = { from: '', to: 'm' };
    target.shard.importKeys(range, source.piece(range), { index: 1, time: 200 * MINUTE, exportTime: 520 * MINUTE });
    joined.shard.joinKeys(target.piece());
    expect([239, 240].map((time) => deposit(target, 'fig', time))).to.deep.equal([1, 2]);
    expect([900, 939, 940].map((time) => deposit(joined, 'fig', time))).to.deep.equal([1, 1, 2]);
  });

  it('moves keys between groups below and at cluster version 10', () => {
    const [old, raised] = [new Group(bank1), new Group(bank1)];
    const deposit = (group: Group, owner: string) => group.call('deposit', { owner, amount: 1 }, 'a');
    old.operate({ type: 'init' });
    deposit(old, 'fig');
    // As 0.4.0 has stored it below that version.
    old.machine.meta = { ...old.machine.meta, keyClock: undefined };
    deposit(raised, 'pear');
    const range = { from: '', to: 'm' };
    expect([old.piece(range)[2], old.piece({ from: 'q' })[2]]).to.deep.equal([2, 1]);
    raised.shard.importKeys(range, old.piece(range));
    expect(deposit(raised, 'fig')).to.equal(1);
    raised.shard.replica.entries.attach({ logTime: () => Date.now() + 3_600_000 } as AppHost);
    expect(deposit(raised, 'fig')).to.equal(2);
  });

  it('keeps the idempotency keys of a shard key small enough to move, apart from its timers', () => {
    const group = new Group(bank1);
    const owner = 'fig'.repeat(80);
    expect(() => {
      for (let i = 0; i < 1_000; i++) group.call('deposit', { owner, amount: 0 }, `key ${i}`);
    }).to.throw('use more shard keys');
    expect(group.piece().length).to.be.within(200 * 1024, 257 * 1024);
    expect(group.call('promise', { owner, delay: 1 })).to.be.a('string');
    expect(group.call('deposit', { owner: 'pear', amount: 1 }, 'key 0')).to.equal(1);
  });

  it('queues only the tasks of keys that it serves', () => {
    const source = new Group(bank1);
    source.call('promise', { owner: 'fig', delay: 1 });
    const target = new Group(bank1, []);
    target.shard.importKeys(ALL_KEYS, source.piece());
    const timers = [target.machine.tasks.size('timer')];
    for (const held of [[ALL_KEYS], []]) {
      target.held = held;
      target.shard.servingChanged([ALL_KEYS]);
      timers.push(target.machine.tasks.size('timer'));
    }
    expect(timers).to.deep.equal([0, 1, 0]);
  });

  it('keeps the later date and the higher sequence of tasks at an import, whichever side has them', () => {
    for (const [here, there] of [
      [1, 2],
      [2, 1],
    ] as const) {
      const [target, source] = [here, there].map((value) => {
        const group = new Group(bank1);
        group.call('deposit', { owner: 'fig', amount: 1 });
        group.machine.meta = { ...group.machine.meta, now: 1_000 * value, sequence: value };
        return group;
      }) as [Group, Group];
      target.shard.importKeys(ALL_KEYS, source.piece());
      expect(target.machine.meta).to.include({ now: 2_000, sequence: 2 });
    }
  });

  it('keeps a piece of a newer version out of the log, also if the leader has that code', () => {
    const old = new Group(bank1);
    old.call('deposit', { owner: 'fig', amount: 1 });
    const { app } = version2();
    const source = new Group(app);
    source.call('deposit', { owner: 'fig', amount: 1 });
    expect(() => upgrading(app, old).shard.checkImport(source.piece())).to.throw('wait until all members');
  });

  it('refuses the same write for its size, whether it has counted the key all along or has imported it', () => {
    const source = new Group(bank1);
    const fill = (group: Group, first: number): number => {
      for (let id = first; id < 200; id++) {
        try {
          group.call('note', { owner: 'fig', id: id - 1, value: 'é'.repeat(5_000) });
          group.call('note', { owner: 'fig', id, value: 'x' });
        } catch (error) {
          expect(error).to.include({ appCode: 'KEY_TOO_LARGE' });
          return id;
        }
      }
      throw new Error('the key has taken 2 MB');
    };
    const last = fill(source, 0);
    expect(source.piece().length).to.be.within(1_000_000, 1024 * 1024);
    const target = new Group(bank1);
    target.call('note', { owner: 'fig', id: 0, value: 'x'.repeat(10_000) });
    target.shard.importKeys(ALL_KEYS, source.piece());
    expect(fill(target, last)).to.equal(last);
  });

  it('shortens the error messages of a key if they would not fit in a piece', () => {
    const source = new Group(bank1);
    for (let id = 0; id < 400; id++) source.call('send', { owner: 'fig', id });
    for (const { id, due } of [...source.machine.tasks.values()])
      source.operate({ type: 'settle', key: 'fig', id, due, error: '€'.repeat(2_000) });
    expect(source.piece().length).to.be.below(384 * 1024);
    const target = new Group(bank1);
    target.shard.importKeys(ALL_KEYS, source.piece());
    expect([...target.machine.tasks.values()].filter(({ error }) => error?.startsWith('€€'))).to.have.length(400);
  });

  it('gives up an upgrade if keys arrive after the trial of its migration', () => {
    const source = new Group(bank1);
    source.call('deposit', { owner: 'fig', amount: 13 });
    const { app } = version2((owner, balance) => {
      if (balance === 13) throw new Error('unlucky');
      return [owner, { cents: 100 * balance }];
    });
    const target = upgrading(app, source);
    const { manifest } = target.machine.latest;
    target.operate({ type: 'pause', target: manifest });
    target.machine.calls.tryMigration(target.machine.latest);
    target.shard.importKeys(ALL_KEYS, source.piece());
    target.operate({ type: 'upgrade', target: manifest });
    expect(target.machine.meta).to.include({ pausedFor: undefined });
    expect(target.machine.meta.manifest?.version).to.equal(1);
  });

  it('keeps a piece out of the log if its migration fails, or makes a key too large', () => {
    const source = new Group(bank1);
    for (const owner of ['fig', 'kiwi', 'lime', 'pear']) source.call('deposit', { owner, amount: 1 });
    const { app } = version2((owner, cents) => {
      if (owner === 'lime') void Promise.reject(new Error('no limes'));
      if (owner === 'fig') throw new Error('no figs');
      return [owner, { cents, padding: owner === 'kiwi' ? 'x'.repeat(2 ** 20) : '' }];
    });
    const target = new Group(app);
    target.call('deposit', { owner: 'apple', amount: 1 });
    const check = (from: string) => () => target.shard.checkImport(source.piece({ from }));
    expect(check('pear')).to.throw('wait for a new leader');
    target.lead();
    expect(check('fig')).to.throw('cannot migrate to version 2: no figs');
    expect(check('kiwi')).to.throw('the limit is 1 MiB');
    expect(check('lime')).to.throw('created a promise');
    expect(check('pear')).not.to.throw();
  });

  it('keeps a piece out of the log while its timers wait for a command that the new version lacks', () => {
    const source = new Group(bank1);
    const timer = source.call('promise', { owner: 'fig', delay: 1_000 });
    const commands = { note: () => undefined };
    const target = new Group(defineApp({ ...bank1, version: 2, previous: bank1, commands }));
    target.call('note', { owner: 'apple', id: 1, value: 1 });
    target.lead();
    expect(() => target.shard.checkImport(source.piece())).to.throw('timers wait for the command deposit');
    source.call('cancel', { owner: 'fig', timer });
    expect(() => target.shard.checkImport(source.piece())).not.to.throw();
  });

  it('passes the rows that arrive from an older version through migrateRows', () => {
    const source = new Group(bank1);
    source.call('deposit', { owner: 'fig', amount: 3 });
    const target = new Group(
      defineApp({ ...bank1, version: 2, previous: bank1, migrateRows: { balances: (n) => 100 * n } }),
    );
    target.call('deposit', { owner: 'apple', amount: 1 });
    target.shard.importKeys(ALL_KEYS, source.piece());
    expect(target.machine.state.tables.get('balances')?.get('fig')?.text).to.equal('300');
  });

  it('fails a migration that gives a row another shard key', () => {
    const source = new Group(bank1);
    source.call('deposit', { owner: 'fig', amount: 1 });
    const target = upgrading(version2((_, cents) => ['kiwi', { cents }]).app, source);
    target.shard.importKeys(ALL_KEYS, source.piece());
    expect(() => target.machine.calls.tryMigration(target.machine.latest)).to.throw('rows must keep their shard key');
  });

  it('applies no command that was prepared before its key arrived', () => {
    const group = new Group(bank1, []);
    const entry = group.shard.app.prepareEntry!(group.request('deposit', { owner: 'fig', amount: 1 }, 'fig'));
    expect(group.shard.keysOfCommand(entry)).to.equal('fig');
    expect(() => group.append(entry)).to.throw('the version of the app has just changed');
  });

  it('refuses calls without a key, and data that was written without shards', async () => {
    const group = new Group(bank1);
    const request = group.request('promise', { owner: 'fig', delay: 1 });
    expect(() => group.shard.app.prepareEntry!(request)).to.throw('pass the result of shardApp to connect');

    const plain = new Replica(bank1, { log: () => undefined, workers: new Workers<DeclaredApp>(bank1) });
    const entry = plain.requests.prepare(request);
    group.append(entry, plain.app);
    expect(() => group.shard.keysOfCommand(entry)).to.throw('written without shards');
    const read = (): AsyncIterable<Uint8Array> => plain.machine.snapshot().read() as AsyncIterable<Uint8Array>;
    const error = await rejection(Promise.resolve(group.shard.app.install({ index: 1, term: 1, time: 0, read })));
    expect(error.message).to.contain('written without shards');
  });
});

describe('shardApp', () => {
  it('refuses a state that has something else than empty tables', () => {
    const shard = (state: () => object) => () =>
      shardApp(defineApp({ name: 'x', state, commands: { run: () => 1 } }), { run: () => 'key' });
    expect(shard(() => ({ rows: new Table(), total: 0 }))).to.throw('state.total is not a Table');
    expect(shard(() => ({ rows: new Table([['a', 1]]) }))).to.throw('state.rows begins with rows');
  });

  it('needs a key for each command and query, and for nothing else', () => {
    const { deposit, ...rest } = sharded1.keys;
    // @ts-expect-error A key is missing.
    expect(() => shardApp(bank1, rest)).to.throw('the shard key of deposit');
    // @ts-expect-error There is no such command.
    expect(() => shardApp(bank1, { ...sharded1.keys, withdraw: deposit })).to.throw('no command or query withdraw');
  });
});

/** Only the compiler runs this. */
export async function typeChecks(client: ShardedAppClient<typeof bank1>): Promise<void> {
  (await client.commands.deposit({ owner: 'fig', amount: 1 })) satisfies number;
  for await (const balance of client.watch.balance('fig')) balance satisfies number | undefined;
  // @ts-expect-error The input has another type.
  await client.queries.balance(1);
  // @ts-expect-error A shard key is a string.
  shardApp(bank1, { ...sharded1.keys, deposit: ({ amount }) => amount });
}

describe('the log of calls on shards', () => {
  const app = defineApp({
    name: 'notes',
    state: () => ({ notes: new Table<string, number>() }),
    commands: { add: (state, owner: string) => void state.notes.set(owner, 1) },
  });
  const keys = { add: (owner: string) => owner };
  const generic = <A extends DeclaredApp>(each: A, its: ShardKeys<A>): ShardedApp<A> => shardApp(each, its);

  it('cannot be replaced by a log of changes', () => {
    const changes = defineApp({ ...app, replicate: 'changes' });
    expect(() => shardApp(changes, keys)).to.throw('cannot run on shards, which log calls');
    expect(() => hostShardedApp({ ...generic(app, keys), app: changes })).to.throw('cannot run on shards');
  });

  it('lets a caller wait for its version in each group', () => {
    const next = defineApp({ ...app, version: 2, previous: app, waitForVersion: true });
    const request = new Group(next).request('add', 'ann', 'ann');
    const [older, newer] = [new Group(app), new Group(next)];
    expect(() => older.append(older.shard.app.prepareEntry!(request))).to.throw('waits for version 2');
    newer.append(newer.shard.app.prepareEntry!(request));
    expect([older, newer].map(({ machine }) => machine.state.tables.get('notes')?.size)).to.deep.equal([0, 1]);
  });
});

describe('the limits of a shard key', () => {
  type Input = { owner: string; id: number; length: number };
  const app = defineApp({
    name: 'sizes',
    state: () => ({ rows: new Table<[string, number], string>() }),
    commands: {
      put: ({ rows }, { owner, id, length }: Input) => void rows.set([owner, id], 'x'.repeat(length)),
      echo: (_, { length }: Input) => 'x'.repeat(length),
      nothing: (_, _text: string) => undefined,
      later: (_, { length }: Input, { after }) => after(60_000, 'nothing', 'x'.repeat(length)),
      cancel: (_, { timer }: { owner: string; timer: string }, { cancel }) => void cancel(timer),
    },
  });
  /** As a host reports them, beside an empty group. */
  const problems = ({ shard }: Group): string[] =>
    limitStatuses(combineReports([shard.replica.report(), new Group(app).shard.replica.report()]))
      .filter(({ problem }) => problem !== undefined)
      .map(({ name, isFull }) => `${name} ${isFull ? 'full' : 'near'}`);

  for (const [name, command, length, code] of [
    ['shardKeyRows', 'put', 8_000, 'KEY_TOO_LARGE'],
    ['shardKeyTasks', 'later', 2_000, 'KEY_TOO_LARGE'],
    ['shardKeyIdempotency', 'echo', 2_000, 'TOO_MANY_KEYS'],
  ] as const)
    it(`warn of ${name} before a command is refused`, () => {
      const group = new Group(app);
      const seen = new Set<string>();
      const fill = (): void => {
        for (let id = 0; id < 1_000; id++) {
          group.call(command, { owner: 'ann', id, length }, `key ${id}`);
          seen.add(problems(group).join());
        }
      };
      expect(fill).to.throw().with.property('appCode', code);
      expect([...seen]).to.deep.equal(['', `${name} near`, `${name} full`]);
      expect(problems(group)).to.deep.equal([`${name} full`]);
    });

  it('end their warning when the key shrinks', () => {
    const group = new Group(app);
    group.call('put', { owner: 'ann', id: 0, length: 900_000 });
    const timer = group.call('later', { owner: 'ann', length: 220_000 });
    expect(problems(group)).to.have.members(['shardKeyRows near', 'shardKeyTasks near']);
    group.call('put', { owner: 'ann', id: 0, length: 1 });
    group.call('cancel', { owner: 'ann', timer });
    expect(problems(group)).to.deep.equal([]);
  });
});
