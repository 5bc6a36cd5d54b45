import { followGuide } from './support/guide.js';

/** The guide's calls name no item, so all have one shard key. */
const V1 = `
import { shardApp } from '@lolraft/sharding/declared';
import { AppError, defineApp, effect, Table } from 'lolraft';

const v1 = defineApp({
  name: 'shop',
  state: () => ({ stock: new Table(), orders: new Table() }),
  effects: { ship: effect() },
  commands: {
    order({ stock, orders }, count, { uuid, after }) {
      stock.set('hat', (stock.get('hat') ?? 10) - count);
      if (stock.get('hat') < 0) throw new AppError('SOLD_OUT', 'too few are left');
      const id = uuid();
      orders.set(['hat', id], count);
      after(15 * 60_000, 'expire', id);
      return id;
    },
    pay({ orders }, id, { emit }) {
      const count = orders.get(['hat', id]);
      orders.delete(['hat', id]);
      emit('ship', { id });
      return count * 100;
    },
    expire({ stock, orders }, id) {
      stock.set('hat', stock.get('hat') + (orders.get(['hat', id]) ?? 0));
      orders.delete(['hat', id]);
    },
  },
  queries: { stock: ({ stock }) => stock.get('hat') ?? 10 },
});
const item = () => 'hat';
const keys = { order: item, pay: item, expire: item, stock: item };
`;

const V2 = `${V1}
const v2 = defineApp({
  ...v1,
  state: () => ({ ...v1.state(), revenue: new Table() }),
  migrations: { addRevenue: (state) => void (state.revenue = new Table()) },
  commands: {
    ...v1.commands,
    pay(state, id, context) {
      const price = v1.commands.pay(state, id, context) + 30;
      state.revenue.set('hat', (state.revenue.get('hat') ?? 0) + price);
      return price;
    },
  },
});
`;

describe('the guide', function () {
  this.timeout(600_000);

  it('works for a sharded app, with only the app changed', async () => {
    await followGuide([
      `${V1}export const shop = shardApp(v1, keys);\n`,
      `${V2}export const shop = shardApp(v2, keys);\n`,
    ]);
  });
});
