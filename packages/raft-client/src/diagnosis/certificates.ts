// The advice for a refused connection.
import { hostOfReplica, type Failure, hasReason, readFailure } from '@lolraft/raft-core/client/internal';
import { byCommand, byHand, type Remedy } from './remedy.js';

/** The most characters of a reason that a note quotes, because a peer chooses part of it. */
const MAX_REASON = 300;

/** The end of the note of a node whose reload has failed. */
export const UNUSABLE_FILES = 'correct the files before the node restarts';

export function reissueRemedy(node: string, flags = ''): Remedy {
  // An endpoint stands for a node whose id is unknown.
  const id = node.includes(':') ? 'ID' : hostOfReplica(node);
  return byCommand(
    `raftctl cert create-node ${id}${flags}`,
    'run',
    ' in the folder of ca.key, and copy both files to the node',
  );
}

/** @param caller The node that has dialled `target`. Undefined for a client. */
export function refusalRemedy(refusal: Failure, caller: string | undefined, target: string): Remedy {
  const failure = readFailure(refusal);
  const node = failure.facts?.node ?? caller;
  if (hasReason(failure, 'CERTIFICATE_REVOKED', 'CERTIFICATE_EXPIRED') && node !== undefined)
    return reissueRemedy(node);
  if (hasReason(failure, 'SERVER_CERTIFICATE_EXPIRED')) return reissueRemedy(target);
  if (hasReason(failure, 'HOST_NOT_IN_CERTIFICATE')) return reissueRemedy(target, ' --host HOST');
  if (hasReason(failure, 'ACCESS_DENIED'))
    return byHand(`give ${caller ?? 'the caller'} the role read (docs/security.md)`);
  return byHand(
    'with TLS, check that both sides trust the same CA (--tls-ca), and that their certificates are signed by it, ' +
      'and name their ids and hosts (docs/security.md). Check that no other program or transport uses that address',
  );
}

/** The note of a node whose dials fail. */
export function formatDialNote(node: string, failures: ReadonlyMap<string, Failure> = new Map()): string | undefined {
  const [first] = failures;
  if (first === undefined) return undefined;
  const [peer, failure] = first;
  const peers = [...failures.keys()].join(', ');
  const { advice } = refusalRemedy(failure, node, peer);
  return `new connections to ${peers} fail on a certificate (${failure.message.slice(0, MAX_REASON)}): ${advice}`;
}
