import { readSync, writeSync } from 'node:fs';
import process from 'node:process';
import { KvsClient, StaleTokenError } from '@lolraft/kvs-client';
import { LockClient } from '@lolraft/lock-client';
import { WsClientTransport } from '@lolraft/transport-ws';

export interface AccountSettings {
  readonly locks: readonly string[];
  readonly store: readonly string[];
  /** The session's TTL, in milliseconds. */
  readonly ttl: number;
  readonly lock: string;
  readonly key: string;
  /** What is added to the number under the key. */
  readonly add: number;
  readonly isGuarded: boolean;
}

export type AccountEvent =
  /** The process has read the balance and checked that it still holds the lock. It is about to write. */
  | { readonly type: 'looked'; readonly isHeld: boolean; readonly token: number; readonly balance: number }
  /** The write is in flight. */
  | { readonly type: 'sent'; readonly hasHeardOfLoss: boolean }
  | { readonly type: 'written' }
  | { readonly type: 'refused'; readonly code: string; readonly token: number; readonly newest: number }
  | { readonly type: 'after'; readonly isHeld: boolean };

const settings = JSON.parse(process.argv[2] ?? '{}') as AccountSettings;
const emit = (event: AccountEvent): void => void writeSync(1, `${JSON.stringify(event)}\n`);

/** Blocks until a line arrives on stdin. */
function blockUntilInput(): void {
  const cell = new Int32Array(new SharedArrayBuffer(4));
  for (;;) {
    try {
      readSync(0, new Uint8Array(16));
      return;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
    }
    Atomics.wait(cell, 0, 0, 5);
  }
}

const transport = new WsClientTransport();
await using locks = new LockClient({ transport, endpoints: settings.locks, ttl: settings.ttl });
await using store = new KvsClient({ transport, endpoints: settings.store, timeout: 30_000 });

await using lock = await locks.acquire(settings.lock);
let hasHeardOfLoss = false;
lock.signal.addEventListener('abort', () => (hasHeardOfLoss = true));
const balance = Number(new TextDecoder().decode((await store.get(settings.key))?.value));
const { isHeld, token } = lock;
emit({ type: 'looked', isHeld, token, balance });

// The worst moment for a pause: between the check and the write. It blocks the process like a long GC pause.
blockUntilInput();

const written = store.put(settings.key, String(balance + settings.add), {
  ...(settings.isGuarded ? { guard: { name: settings.lock, token } } : {}),
});
emit({ type: 'sent', hasHeardOfLoss });
try {
  await written;
  emit({ type: 'written' });
} catch (error) {
  if (!(error instanceof StaleTokenError)) throw error;
  emit({ type: 'refused', code: error.code, token: error.token, newest: error.newest });
}
emit({ type: 'after', isHeld: lock.isHeld });
