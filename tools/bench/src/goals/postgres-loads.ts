// The loads of PostgreSQL. Each call is one prepared statement, so it takes one round trip, as a command of lol does.
import { BenchError } from '../errors.js';
import { CUSTOMERS, customerOf, orderOf, TAX_RATE } from './apps/orders.js';
import { SHOP_SCHEMA, UPDATE_ORDER } from './apps/shop-schema.js';
import { rowOf } from './apps/strings.js';
import type { PostgresLoad } from './postgres.js';

const UPSERT = 'INSERT INTO rows VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = excluded.value';

export const upserts: PostgresLoad = async (pool) => {
  await pool.query('CREATE TABLE rows (key text PRIMARY KEY, value text NOT NULL)');
  return (n) => {
    const { key, value } = rowOf(n);
    return pool.query({ name: 'put', text: UPSERT, values: [key, value] });
  };
};

const PLACED = `placed AS (
  INSERT INTO orders
  SELECT $1::int, id, $3::text, $4::int, $5::int, 'open', name || ', ' || city,
    round($4::int * $5::int * (1 - discount) * (1 + ${TAX_RATE})), $6::bigint
  FROM customers WHERE id = $2
  ${UPDATE_ORDER} RETURNING total
)`;

const PLACE_ORDER = {
  row: `WITH ${PLACED}, counted AS (UPDATE counters SET orders_placed = orders_placed + 1) SELECT total FROM placed`,
  sequence: `WITH ${PLACED} SELECT total, nextval('orders_placed') FROM placed`,
};

/**
 * The shop's command. The counter's row stays locked until a standby has confirmed the commit, so those transactions
 * commit one at a time. A sequence avoids that, but is not part of the transaction.
 */
export function orders(counter: keyof typeof PLACE_ORDER): PostgresLoad {
  return async (pool) => {
    await pool.query(`${SHOP_SCHEMA} CREATE SEQUENCE orders_placed`);
    const customers = Array.from({ length: CUSTOMERS }, (_, id) => ({ id, ...customerOf(id) }));
    await pool.query('INSERT INTO customers SELECT * FROM json_populate_recordset(NULL::customers, $1)', [
      JSON.stringify(customers),
    ]);
    await pool.query('ANALYZE');
    return async (n) => {
      const { id, customer, product, quantity, price } = orderOf(n);
      const values = [id, customer, product, quantity, price, Date.now()];
      const { rowCount } = await pool.query({ name: 'order', text: PLACE_ORDER[counter], values });
      if (rowCount !== 1) throw new BenchError('LOAD_FAILED', `PostgreSQL has no customer ${customer}`);
    };
  };
}
