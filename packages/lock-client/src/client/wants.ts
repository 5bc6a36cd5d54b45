import { proto } from '../codec/generated.js';

/** The type of access requested, and how it combines with the session's other requests for the same object. */
export interface Want {
  readonly message: proto.Want.$Properties;
  /** The mode of the local gate. `free` never needs one, and a `party` always does. */
  readonly within: 'alone' | 'shared' | 'free' | 'party';
}

export const MUTEX: Want = { message: { mutex: {} }, within: 'alone' };
export const READ: Want = { message: { rwlock: { mode: proto.Mode.READ } }, within: 'shared' };
export const WRITE: Want = { message: { rwlock: { mode: proto.Mode.WRITE } }, within: 'alone' };

export function permitsWant(permits: number, weight: number): Want {
  return { message: { semaphore: { permits, weight } }, within: 'free' };
}

export function electionWant(value: Uint8Array): Want {
  return { message: { election: { value } }, within: 'alone' };
}

export function barrierWant(parties: number): Want {
  return { message: { barrier: { parties } }, within: 'party' };
}
