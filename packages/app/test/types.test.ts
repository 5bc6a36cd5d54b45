import { expect } from 'chai';
import * as v from 'valibot';
import { z } from 'zod';
import { type DeclaredClient, defineApp, effect, type HostedApp, type StateOf, Table } from '../src/index.js';

interface Order {
  readonly item: string;
  count: number;
}

const first = defineApp({
  name: 'shop',
  state: () => ({ orders: new Table<string, Order>(), byItem: new Table<[string, number], string>() }),
  input: { place: z.object({ item: z.string(), count: z.number().default(1) }), order: v.string() },
  commands: {
    place(state, order, { uuid, after, emit }) {
      const id = uuid();
      state.orders.set(id, order);
      after(1_000, 'expire', id);
      // @ts-expect-error There is no such command.
      after(1_000, 'expired', id);
      // @ts-expect-error The schema wants an item.
      after(1_000, 'place', { count: 1 });
      emit('mail', { to: order.item });
      // @ts-expect-error The effect has another input.
      emit('mail', { to: 1 });
      return id;
    },
    expire: (state, id: string) => state.orders.delete(id),
    clear: (state) => state.orders.clear(),
  },
  effects: { mail: effect<{ to: string }>() },
  queries: {
    order: (state, id) => state.orders.get(id),
    ofItem: (state, item: string) => [...state.byItem.values({ prefix: [item] })],
    today: (_state, _input, { now }) => now,
  },
});

const second = defineApp({
  ...first,
  version: 2,
  previous: first,
  state: () => ({ ...first.state(), fees: 0 }),
  migrate: (old) => ({ ...old, fees: old.orders.size }),
  commands: { ...first.commands, charge: (state, cents: number) => (state.fees += cents) },
});

type Equal<A, B> = [A] extends [B] ? ([B] extends [A] ? true : false) : false;

/** Only the compiler runs this. */
export async function typeChecks(shop: DeclaredClient<typeof second>, hosted: HostedApp<typeof second>) {
  const id = await shop.commands.place({ item: 'fig' });
  const order = await shop.queries.order(id, { level: 'local' });
  const fees = await shop.commands.charge(1, { timeout: 5 });
  const today = await shop.queries.today();
  await shop.commands.clear();
  // @ts-expect-error The input is missing.
  await shop.commands.expire();
  // @ts-expect-error The input has another type.
  await shop.commands.charge('1');
  // @ts-expect-error A query is no command.
  await shop.commands.order(id);
  for await (const ids of shop.watch.ofItem('fig')) ids satisfies string[];
  hosted.handle('mail', ({ to }, { key }) => `${to satisfies string} ${key}`);
  // @ts-expect-error There is no such effect.
  hosted.handle('sms', () => undefined);
  defineApp({
    name: 'shop',
    version: 2,
    previous: first,
    state: () => ({ fees: 0 }),
    // @ts-expect-error The migration lacks a field.
    migrate: () => ({}),
    commands: { charge: (state) => state.fees },
  });
  const checks: [
    Equal<typeof id, string>,
    Equal<typeof order, Order | undefined>,
    Equal<typeof fees, number>,
    Equal<typeof today, Date>,
    Equal<StateOf<typeof second>['fees'], number>,
  ] = [true, true, true, true, true];
  return [checks, order, fees, today];
}

describe('the types of a declared app', () => {
  it('let a version reuse the parts of the version before', () => {
    expect(Object.keys(second.commands)).to.deep.equal(['place', 'expire', 'clear', 'charge']);
    expect(second.input.place).to.equal(first.input.place);
  });
});
