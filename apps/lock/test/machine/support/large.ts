import type { Want } from '../../../src/index.js';
import { World } from './world.js';

export const WAITERS_OF_EACH = 5;

const mutex: Want = { kind: 'mutex' };

/**
 * Each session holds its own mutex and waits for five contended ones. An extra session holds the contended mutexes, of
 * which there is one per ten sessions.
 */
export function fill(sessions: number): World {
  const world = new World();
  const objects = sessions / 10;
  for (let n = 0; n <= sessions; n++) world.open(n);
  for (let i = 0; i < objects; i++) world.acquire(0, 1 + i, `m${i}`, mutex);
  for (let n = 1; n <= sessions; n++) {
    world.acquire(n, 1, `own ${n}`, mutex);
    for (let i = 0; i < WAITERS_OF_EACH; i++) world.acquire(n, 10 + i, `m${(n * 7 + i * 131 + 1) % objects}`, mutex);
  }
  return world;
}
