// The SQL of the shop that SQLite and PostgreSQL share.

export const SHOP_SCHEMA = `
  CREATE TABLE customers (
    id INTEGER PRIMARY KEY, name TEXT NOT NULL, email TEXT NOT NULL, city TEXT NOT NULL, discount FLOAT NOT NULL
  );
  CREATE TABLE orders (
    id INTEGER PRIMARY KEY, customer INTEGER NOT NULL, product TEXT NOT NULL, quantity INTEGER NOT NULL,
    price INTEGER NOT NULL, status TEXT NOT NULL, ship_to TEXT NOT NULL, total INTEGER NOT NULL,
    placed_at BIGINT NOT NULL
  );
  CREATE INDEX orders_by_customer ON orders (customer, id, total, placed_at);
  CREATE TABLE counters (id INTEGER PRIMARY KEY, orders_placed BIGINT NOT NULL);
  INSERT INTO counters VALUES (1, 0);
`;

/** The end of an INSERT into `orders`, which overwrites an order with the same id. */
export const UPDATE_ORDER = `ON CONFLICT (id) DO UPDATE SET ${[
  'customer',
  'product',
  'quantity',
  'price',
  'status',
  'ship_to',
  'total',
  'placed_at',
]
  .map((column) => `${column} = excluded.${column}`)
  .join(', ')}`;
