import { integer, sqliteTable, text } from 'drizzle-orm/sqlite-core';

export const users = sqliteTable('users', {
  name: text().primaryKey(),
  passwordHash: text().notNull(),
  balance: integer().notNull().default(0),
});
export const bookings = sqliteTable('bookings', {
  seat: text().primaryKey(),
  user: text().notNull(),
});
