import { testCluster } from 'lolraft/testing';
import { expect, test } from 'vitest';
import { app } from './app.ts';

test('a seat is paid for, and sold once', { timeout: 30_000 }, async () => {
  await using cluster = await testCluster(app, { sqlite: 'better-sqlite3' });
  const { signUp, topUp, book, cancel } = cluster.commands;
  for (const name of ['ann', 'bob']) await signUp({ name, passwordHash: '' });
  await expect(book({ user: 'ann', seat: 'A1' })).rejects.toMatchObject({ appCode: 'NO_MONEY' });
  await topUp({ user: 'ann' }, { idempotencyKey: 'ann/1' });
  await topUp({ user: 'ann' }, { idempotencyKey: 'ann/1' }); // A repeated click adds nothing.
  await book({ user: 'ann', seat: 'A1' });
  await expect(book({ user: 'bob', seat: 'A1' })).rejects.toMatchObject({ appCode: 'TAKEN' });
  await expect(cancel({ user: 'bob', seat: 'A1' })).rejects.toMatchObject({ appCode: 'NOT_YOURS' });
  expect(await cluster.queries.view({ user: 'ann' })).toMatchObject({ balance: 10, mine: [{ seat: 'A1' }] });
  expect(await cluster.queries.view({ user: 'bob' })).toMatchObject({ balance: 0, mine: [] });
});
