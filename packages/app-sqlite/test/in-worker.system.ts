import { Watchdog } from '@lolraft/app/internal';
import { expect } from 'chai';
import { count, eq, max, relations, sql } from 'drizzle-orm';
import { type BetterSQLite3Database, drizzle } from 'drizzle-orm/better-sqlite3';
import { blob, customType, integer, sqliteTable, text } from 'drizzle-orm/sqlite-core';
import { type DeclaredNode, defineApp, start } from 'lolraft';
import { inWorker, sqlite } from '../src/index.js';
import { numbers } from './support/app.js';
import { BINDING } from './support/binding.js';
import { Cluster, failure } from './support/cluster.js';

const users = sqliteTable('users', { id: integer().primaryKey(), name: text('full_name').notNull(), image: blob() });
const posts = sqliteTable('posts', {
  id: integer().primaryKey(),
  author: integer().notNull(),
  at: integer({ mode: 'timestamp_ms' }).notNull(),
  tags: text({ mode: 'json' }).$type<string[]>(),
});
const schema = {
  users,
  posts,
  ofUsers: relations(users, ({ many }) => ({ posts: many(posts) })),
  ofPosts: relations(posts, ({ one }) => ({ user: one(users, { fields: [posts.author], references: [users.id] }) })),
};
type Db = BetterSQLite3Database<typeof schema>;

const SCHEMA = `CREATE TABLE users (id INTEGER PRIMARY KEY, full_name, image);
  CREATE TABLE posts (id INTEGER PRIMARY KEY, author, at, tags);
  INSERT INTO users VALUES (1, 'ann', x'00ff'), (2, 'bob', NULL);
  INSERT INTO posts VALUES (7, 1, 5, '["a"]')`;
const ANN = { id: 1, name: 'ann', image: Buffer.of(0, 255) };
const BOB = { id: 2, name: 'bob', image: null };
const POST = { id: 7, author: 1, at: new Date(5), tags: ['a'] };

let runs = 0;
let work: (db: Db) => unknown;
const app = defineApp({
  name: 'blog',
  state: sqlite(SCHEMA, (client) => drizzle({ client, schema })),
  commands: { change: (db) => work(db) },
  queries: {
    work(db) {
      runs++;
      return work(db);
    },
    typed: (db) => inWorker(db.select({ posts: count(), latest: max(posts.at) }).from(posts)),
  },
});

describe('inWorker', function () {
  this.timeout(120_000);
  let cluster: Cluster;
  let node: DeclaredNode<typeof app>;
  before(async () => {
    cluster = await Cluster.of(1);
    node = cluster.adopt(await start({ ...cluster.options('n1'), sqlite: BINDING, app }));
  });
  after(() => cluster[Symbol.asyncDispose]());

  function query<T>(run: (db: Db) => Promise<T>): Promise<T> {
    [work, runs] = [run, 0];
    return node.queries.work() as Promise<T>;
  }

  it('gives aggregates their field names and types', async () => {
    const totals = await node.queries.typed();
    expect(totals satisfies { posts: number; latest: Date | null }[]).to.deep.equal([{ posts: 1, latest: POST.at }]);
    // @ts-expect-error The result is not `any`.
    expect(totals[0]?.other).to.equal(undefined);
  });

  it('maps a join with timestamps, JSON and blobs', async () => {
    const rows = await query((db) =>
      inWorker(db.select().from(users).leftJoin(posts, eq(posts.author, users.id)).orderBy(users.id)),
    );
    expect(rows).to.deep.equal([
      { users: ANN, posts: POST },
      { users: BOB, posts: null },
    ]);
  });

  it('runs relational queries, all in one run of the query', async () => {
    const [many, first, none] = await query((db) =>
      Promise.all([
        inWorker(db.query.users.findMany({ with: { posts: true } })),
        inWorker(db.query.users.findFirst({ where: eq(users.name, 'bob') })),
        inWorker(db.query.users.findFirst({ where: eq(users.id, 3) })),
      ]),
    );
    expect(many.map((user) => user.posts)).to.deep.equal([[POST], []]);
    expect([first, none, runs]).to.deep.equal([BOB, undefined, 1]);
  });

  it('runs a query again that also has a synchronous statement', async () => {
    const rows = await query((db) => {
      const post = db.select().from(posts).get();
      return inWorker(db.select().from(users).where(eq(users.id, post!.author)));
    });
    expect([rows, runs]).to.deep.equal([[ANN], 2]);
  });

  it('leaves the main thread free', async () => {
    const total = sql.raw(`(${numbers(1e6)} SELECT count(*) FROM n)`).mapWith(Number);
    const order: string[] = [];
    await query((db) => {
      setImmediate(() => order.push('a turn of the event loop'));
      return inWorker(db.select({ total }).from(posts)).then(([row]) => order.push(`${row?.total} rows`));
    });
    expect(order).to.deep.equal(['a turn of the event loop', '1000000 rows']);
  });

  it("maps the rows under the limit of the query's callbacks, and reports a failure of that", async () => {
    const name = customType<{ data: string }>({
      dataType: () => 'text',
      fromDriver() {
        throw new Error(`mapped within ${Watchdog.shared.running?.subject.what}`);
      },
    });
    const names = sqliteTable('users', { name: name('full_name') });
    expect(await failure(query((db) => inWorker(db.select().from(names))))).to.include('mapped within the query work');
    expect(await query((db) => inWorker(db.select().from(posts)))).to.deep.equal([POST]);
  });

  it('refuses anything but one SELECT, and changes nothing', async () => {
    const refusals: [(db: Db) => Promise<unknown>, string][] = [
      [(db) => inWorker(db.delete(posts).returning()), 'a query cannot change the state'],
      [(db) => inWorker({ all: () => db.delete(posts).run() }), 'a query cannot change the state'],
      [(db) => inWorker(db.select().from(posts).all() as never), 'without all(), get() or sync()'],
      [() => inWorker(undefined as never), 'without all(), get() or sync()'],
      [() => inWorker({ all: () => [] }), 'inWorker with 0 statements'],
      [(db) => inWorker({ all: () => [posts, users].map((t) => db.select().from(t).all()) }), 'with 2 statements'],
    ];
    for (const [run, message] of refusals) expect(await failure(query(run))).to.include(message);
    expect(await query((db) => inWorker(db.select().from(posts)))).to.deep.equal([POST]);
  });

  it('refuses a builder that changes before its rows arrive', async () => {
    const changed = query((db) => {
      const select = db.select().from(users).$dynamic();
      const rows = inWorker(select);
      void select.leftJoin(posts, eq(posts.author, users.id));
      return rows;
    });
    expect(await failure(changed)).to.include('build a new query for each call');
  });

  it('is refused in a command', async () => {
    for (work of [(db: Db) => inWorker(db.select().from(posts)), (db: Db) => inWorker(db.delete(posts).returning())])
      expect(await failure(node.commands.change())).to.include('inWorker is not allowed: it is only for a SELECT of a');
  });
});
