import { proto } from '../codec/generated.js';
import type { KindName } from '../protocol/kinds.js';
import { sessionHex } from '../protocol/session-id.js';
import { kindOf } from './kinds.js';

/** Limits on the state that the clients of one namespace may create. Sizes are in UTF-8 bytes. */
export interface Quotas {
  /** Open sessions. */
  readonly sessions: number;
  /** Objects that have holders or waiters. */
  readonly objects: number;
  /** Waiters, across all objects. */
  readonly waiters: number;
  /** Request records, across all sessions. */
  readonly requests: number;
  /** Request records of one session. */
  readonly sessionRequests: number;
  readonly nameBytes: number;
  /** The size of a candidate's value. */
  readonly valueBytes: number;
  readonly ownerBytes: number;
}

/** A namespace's quotas and current usage. */
export interface NamespaceView {
  readonly quotas: Quotas;
  /** Whether the namespace has custom quotas. */
  readonly isOwn: boolean;
  readonly sessions: number;
  readonly objects: number;
  readonly waiters: number;
  readonly requests: number;
}

export interface ObjectView {
  readonly name: string;
  readonly kind: KindName;
  /** The number of permits or parties; 1 for other kinds. */
  readonly size: number;
  readonly holds: number;
  readonly waiters: number;
}

/** A holder or waiter of an object. */
export interface StakeView {
  readonly session: string;
  readonly owner: string;
  /** 0 while it waits. */
  readonly token: number;
  /** Defined only for a read-write lock. */
  readonly mode: 'read' | 'write' | undefined;
  readonly weight: number;
  /** The candidate's value, in an election. */
  readonly value: Uint8Array;
  /** Whether this barrier party is waiting for the others to leave. */
  readonly isLeaving: boolean;
}

export interface ObjectDetails {
  readonly object: ObjectView;
  readonly holders: readonly StakeView[];
  readonly waiting: readonly StakeView[];
}

export interface SessionView {
  readonly session: string;
  readonly owner: string;
  /** Milliseconds. */
  readonly ttl: number;
}

/** The leader of an election. */
export interface Leader {
  readonly session: string;
  readonly owner: string;
  readonly token: number;
  readonly value: Uint8Array;
}

type Scalar = number | string | boolean | Uint8Array;

/**
 * The scalar fields of a decoded message. They are always present, although the generated types make them optional.
 */
type Scalars<T> = {
  readonly [K in keyof T as NonNullable<T[K]> extends Scalar ? K : never]-?: NonNullable<T[K]>;
};

function scalars<T extends object>(message: T): Scalars<T> {
  return message as unknown as Scalars<T>;
}

export function objectView(message: proto.ObjectState.$Properties): ObjectView {
  const { name, kind, size, holds, waiters } = scalars(message);
  return { name, kind: kindOf(kind), size, holds, waiters };
}

export function stakeView(message: proto.Stake.$Properties): StakeView {
  const { session, owner, token, mode, weight, value, leaving } = scalars(message);
  return {
    session: sessionHex(session),
    owner,
    token,
    mode: mode === proto.Mode.READ ? 'read' : mode === proto.Mode.WRITE ? 'write' : undefined,
    weight,
    value,
    isLeaving: leaving,
  };
}

export function sessionView(message: proto.SessionState.$Properties): SessionView {
  const { session, owner, ttl } = scalars(message);
  return { session: sessionHex(session), owner, ttl };
}

export function leaderOf(stake: proto.Stake.$Properties | null | undefined): Leader | undefined {
  if (!stake) return undefined;
  const { session, owner, token, value } = stakeView(stake);
  return { session, owner, token, value };
}

export function quotasView(message: proto.Quotas.$Properties): Quotas {
  const { sessions, objects, waiters, requests, sessionRequests, nameBytes, valueBytes, ownerBytes } = scalars(message);
  return { sessions, objects, waiters, requests, sessionRequests, nameBytes, valueBytes, ownerBytes };
}

export function namespaceView(message: proto.NamespaceResponse.$Properties): NamespaceView {
  const { own, sessions, objects, waiters, requests } = scalars(message);
  return { quotas: quotasView(message.quotas ?? {}), isOwn: own, sessions, objects, waiters, requests };
}
