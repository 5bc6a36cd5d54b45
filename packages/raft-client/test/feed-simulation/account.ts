import assert from 'node:assert/strict';
import { text } from 'node:stream/consumers';
import { AppError, type FeedItem, jsonCodec, typedApp } from '@lolraft/raft-core';

export interface Booking {
  /** The booking's id, which is unique in a run. */
  readonly id: number;
  readonly amount: number;
}

/** What a feed must yield for a command. */
export type Applied = Omit<FeedItem<Booking>, 'position'>;

/** The one query gives the number of commands that the app has got. */
export const codec = jsonCodec<Booking, null, null, number>();

/**
 * An account that refuses some bookings, depending on its state. It records each command in `applied`, which all
 * replicas share. That list owes nothing to the code of the feed.
 */
export function accountApp(applied: Applied[]) {
  let state = { commands: 0, balance: 0 };
  return typedApp<Booking, null, null, number>(
    {
      apply(command, { index }) {
        const balance = state.balance + command.amount;
        const refusal = refusalOf(balance);
        const record = { index, command, refusal };
        assert.deepEqual((applied[state.commands] ??= record), record);
        state = { commands: state.commands + 1, balance: refusal === undefined ? balance : state.balance };
        if (refusal !== undefined) throw new AppError(refusal.appCode, 'refused', { outcome: refusal.outcome });
        return null;
      },
      query: () => state.commands,
      snapshot() {
        const bytes = Buffer.from(JSON.stringify(state));
        return { read: () => [bytes] };
      },
      async install(snapshot) {
        state = snapshot ? (JSON.parse(await text(snapshot.read())) as typeof state) : { commands: 0, balance: 0 };
      },
    },
    codec,
  );
}

function refusalOf(balance: number): Applied['refusal'] {
  if (balance < 0) return { appCode: 'OVERDRAWN', outcome: 'not_applied' };
  return balance > 10 ? { appCode: 'TOO_RICH', outcome: 'unknown' } : undefined;
}
