import { expect } from 'chai';
import { type Payer, TOP_UP } from '../support/payer.js';
import { median } from './levelling.js';

/** Milliseconds without any acknowledged write: an election, the starter's timeout of 5 s, and a retry. */
const MAX_PAUSE = 10_000;
const MINUTE = 60_000;

export type Writer = Pick<Payer, 'name' | 'acknowledgedAt' | 'requested'>;

/** The starter's tables. */
export interface Rows {
  readonly users: readonly { readonly name: string; readonly balance: number }[];
  readonly bookings: readonly unknown[];
}

/**
 * Returns the dates of the acknowledged writes that the rows lack. A user's writes are sequential, so the balance says
 * which those are.
 * @throws if one was acknowledged before `safeBefore`, or if the rows have something that was never requested.
 */
export function checkWrites(writers: readonly Writer[], { users, bookings }: Rows, safeBefore: number): number[] {
  expect(
    users.map(({ name }) => name),
    'users',
  ).to.have.members(writers.map(({ name }) => name));
  expect(bookings, 'bookings that were never requested').to.deep.equal([]);
  return writers.flatMap(({ name, acknowledgedAt, requested }) => {
    const stored = users.find((user) => user.name === name)!.balance / TOP_UP;
    if (!Number.isInteger(stored) || stored < 0 || stored > requested)
      expect.fail(`${name} has ${stored} writes, but requested ${requested}`);
    const lost = acknowledgedAt.slice(stored);
    const [oldest = Infinity] = lost;
    if (oldest < safeBefore)
      expect.fail(`${name} has lost ${lost.length} writes, from ${new Date(oldest).toISOString()} on`);
    return lost;
  });
}

/**
 * Returns the longest pause between two dates, in milliseconds.
 * @throws if that is too long, or if a minute has less than a third of the usual writes.
 */
export function checkProgress(writers: readonly Writer[], from: number, to: number): number {
  const dates = writers.flatMap(({ acknowledgedAt }) => acknowledgedAt).filter((date) => date >= from && date < to);
  dates.sort((a, b) => a - b);
  const pause = [...dates, to].reduce((longest, date, i) => Math.max(longest, date - (dates[i - 1] ?? from)), 0);
  expect(pause, 'milliseconds without a write').to.be.at.most(MAX_PAUSE);
  const counts = Array.from(
    { length: Math.floor((to - from) / MINUTE) },
    (_, minute) => dates.filter((date) => Math.floor((date - from) / MINUTE) === minute).length,
  );
  for (const [minute, count] of counts.entries())
    expect(count, `writes in minute ${minute + 1}`).to.be.at.least(median(counts) / 3);
  return pause;
}
