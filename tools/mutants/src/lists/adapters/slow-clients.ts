import { mutantsOf, type Mutant } from '../../mutant.js';

const client = mutantsOf('packages/raft-client/src');

/** Faults of a client on a slow link, and of the calls that it sends with a handshake. */
export const SLOW_CLIENTS: readonly Mutant[] = [
  client(
    'transfer-counts-as-a-stall',
    'a call is sent once',
    'connections/stall-detector',
    'this.#lastTransferAt = now;',
    'this.#lastTransferAt = 0;',
  ),
  client(
    'pongs-count-as-a-transfer',
    'a stuck node is left',
    'connections/stall-detector',
    'this.#samplesWithBytes >= TRANSFER_SAMPLES',
    'this.#samplesWithBytes >= 1',
  ),
  client(
    'stalled-call-stays-with-a-former-leader',
    'a cut-off leader is left',
    'leader/leader-search',
    'status.term > this.#leaderTerm',
    'status.term < this.#leaderTerm',
  ),
  client(
    'early-session-precedes-the-cluster-check',
    'no effect on another cluster',
    'identity',
    "({ request }) => request.type === 'status'",
    '() => true',
  ),
  client(
    'early-session-is-forwarded',
    'one session for a client',
    'leader/leader-search',
    'forwarded: true',
    'forwarded: false',
  ),
  client(
    'unused-early-session-stays-open',
    'one session for a client',
    'leader/leader-search',
    '    link?.dropEarly();\n',
    '',
  ),
];
