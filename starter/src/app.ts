// The rules. Each command is one transaction, which the leader runs.
import { migrations, sqlite } from '@lolraft/app-sqlite';
import { and, eq, sql } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/better-sqlite3';
import { AppError, defineApp } from 'lolraft';
import { z } from 'zod';
import { bookings, users } from './schema.ts';

const SEATS = ['A', 'B', 'C', 'D', 'E'].flatMap((row) => [1, 2, 3, 4, 5, 6].map((number) => `${row}${number}`));
const PRICE = 10;
const state = sqlite(migrations(new URL('../drizzle', import.meta.url)), (client) => drizzle({ client }));
const Account = z.strictObject({ name: z.string(), passwordHash: z.string() });
const User = z.strictObject({ user: z.string() });
const Booking = z.strictObject({ user: z.string(), seat: z.string() });

function addToWallet(db: ReturnType<typeof state>, user: string, amount: number) {
  const balance = sql`${users.balance} + ${amount}`;
  const row = db.update(users).set({ balance }).where(eq(users.name, user)).returning().get();
  if (row.balance < 0) throw new AppError('NO_MONEY', 'Your wallet is empty. Add money first.');
}

export const app = defineApp({
  name: 'seats',
  state,
  input: { signUp: Account, topUp: User, book: Booking, cancel: Booking },
  commands: {
    signUp: (db, user) => db.insert(users).values(user).onConflictDoNothing().run().changes === 1,
    topUp: (db, { user }) => addToWallet(db, user, 20),
    book(db, { user, seat }) {
      if (!SEATS.includes(seat)) throw new AppError('NO_SEAT', 'There is no such seat.');
      const row = db.insert(bookings).values({ user, seat });
      const { changes } = row.onConflictDoNothing().run();
      if (changes === 0) throw new AppError('TAKEN', `${seat} is taken.`);
      addToWallet(db, user, -PRICE); // If this throws, the seat stays free.
    },
    cancel(db, { user, seat }) {
      const own = and(eq(bookings.seat, seat), eq(bookings.user, user));
      const { changes } = db.delete(bookings).where(own).run();
      if (changes === 0) throw new AppError('NOT_YOURS', `${seat} is not yours.`);
      addToWallet(db, user, PRICE);
    },
  },
  queries: {
    passwordHash: (db, name: string) => db.select().from(users).where(eq(users.name, name)).get()?.passwordHash,
    // All that one user may see. It does not say who has the other seats.
    view(db, { user }: { user: string }) {
      const all = db.select().from(bookings).orderBy(bookings.seat).all();
      return {
        price: PRICE,
        seats: SEATS.map((seat) => ({ seat, taken: all.some((row) => row.seat === seat) })),
        mine: all.filter((row) => row.user === user),
        balance: db.select().from(users).where(eq(users.name, user)).get()?.balance ?? 0,
      };
    },
  },
});
