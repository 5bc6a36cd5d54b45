import { proto } from '@lolraft/lock-client';
import { DEFAULT_LIST, DEFAULT_NAMESPACE, sessionHex } from '@lolraft/lock-client/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { Quotas, SessionId, Want } from '../../machine/index.js';

/** Whether a message has this field. */
export function isPresent<T>(field: T | null | undefined): field is T {
  return field !== null && field !== undefined;
}

// Converts protocol requests to the state machine's types. The machine's codecs validate the values.

export function sessionOf(id: Uint8Array): SessionId {
  return sessionHex(id) as SessionId;
}

export function namespaceOf(namespace: string): string {
  return namespace === '' ? DEFAULT_NAMESPACE : namespace;
}

export function limitOf(limit: number): number {
  return limit === 0 ? DEFAULT_LIST : limit;
}

/** Copies the bytes, because they may be a view of an entire frame. */
const copy = (value: Uint8Array | null | undefined): Uint8Array => Uint8Array.from(value ?? []);

/** @throws {InvalidArgumentError} if the kind, or the mode of a read-write lock, is missing. */
export function wantOf(message: proto.Want.$Properties | null | undefined): Want {
  const { mutex, rwlock, semaphore, election, barrier } = message ?? {};
  if (isPresent(mutex)) return { kind: 'mutex' };
  if (isPresent(rwlock)) {
    if (rwlock.mode === proto.Mode.READ) return { kind: 'rwlock', mode: 'read' };
    if (rwlock.mode === proto.Mode.WRITE) return { kind: 'rwlock', mode: 'write' };
    throw new InvalidArgumentError('a read-write lock needs a mode: read or write');
  }
  if (isPresent(semaphore))
    return { kind: 'semaphore', permits: semaphore.permits ?? 0, weight: semaphore.weight ?? 0 };
  if (isPresent(election)) return { kind: 'election', value: copy(election.value) };
  if (isPresent(barrier)) return { kind: 'barrier', parties: barrier.parties ?? 0 };
  throw new InvalidArgumentError('specify what to acquire: a mutex, rwlock, semaphore, election or barrier');
}

export function quotasOf(message: proto.Quotas.$Properties): Quotas {
  return {
    sessions: message.sessions ?? 0,
    objects: message.objects ?? 0,
    waiters: message.waiters ?? 0,
    requests: message.requests ?? 0,
    sessionRequests: message.sessionRequests ?? 0,
    nameBytes: message.nameBytes ?? 0,
    valueBytes: message.valueBytes ?? 0,
    ownerBytes: message.ownerBytes ?? 0,
  };
}
