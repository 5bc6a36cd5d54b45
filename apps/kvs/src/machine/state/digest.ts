import { createHash } from 'node:crypto';
import { FIRST_REVISION } from '../users/users.js';
import type { KeyRecord } from '../history/records.js';
import type { Store } from './store.js';

/** The SHA-256 of the store's contents, in hexadecimal. It is equal on members that have applied the same commands. */
export function digest(store: Store): string {
  const hash = createHash('sha256');
  const text = (value: string): void => void hash.update(`${value.length}:`).update(value, 'latin1');
  const numbers = (...values: number[]): void => void hash.update(`${values.join(',')};`);
  const record = (one: KeyRecord | undefined): void => {
    if (one === undefined) return void hash.update('-');
    text(one.key);
    numbers(one.createRevision, one.modRevision, one.version, one.lease, one.value.length);
    hash.update(one.value);
  };
  const { revision, compactRevision, moveRevision, retention, size, bytes, history } = store;
  numbers(
    revision,
    compactRevision,
    moveRevision,
    retention.revisions,
    retention.bytes,
    size,
    bytes,
    history.size,
    history.bytes,
  );
  for (const one of store.records()) record(one);
  for (const change of history.since(0)) {
    numbers(change.revision);
    text(change.key);
    record(change.record);
    record(change.previous);
  }
  for (const [guard, token] of store.guards.entries()) hash.update(`${guard.length}:${guard}${token};`);
  for (const [id, { ttl, epoch }] of store.leases.after(0)) {
    numbers(id, ttl, epoch);
    for (const key of store.leases.keysOf(id)) text(Buffer.from(key).toString('latin1'));
  }
  for (const [, { alias, wasUsed, endedAt }] of store.leases.aliases.entries())
    hash.update(`${alias},${wasUsed},${endedAt};`);
  const { checkpoints } = store.leases;
  for (const [id, deadline] of checkpoints.entries()) numbers(id, deadline, checkpoints.clock);
  const { users } = store;
  if (users.revision > FIRST_REVISION) {
    hash.update(JSON.stringify([users.revision, users.secret, users.roles.toArray(), users.users.toArray()]));
  }
  return hash.digest('hex');
}
