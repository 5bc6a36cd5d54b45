import { BenchError } from '../errors.js';

/** Replaces `start` in a user's module. An imported server would otherwise open its real data folder and ports. */
export function start(): never {
  throw new BenchError(
    'INVALID_MODULE',
    'it calls start(), or imports a file that does. The benchmark starts the nodes: move the app to a file of its own.',
  );
}
