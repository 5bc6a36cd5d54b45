// The advice for a refused connection. Statuses and errors carry its reason only as text.
import { hostOfReplica } from '@lolraft/raft-core/client/internal';
import { byCommand, byHand, type Remedy } from './remedy.js';

/** Characters. A peer chooses part of a reason. */
const MAX_REASON = 300;

/** The end of the note of a node whose reload has failed. Other builds read it. */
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
export function refusalRemedy(reason: string, caller: string | undefined, target: string): Remedy {
  const [, revoked] = /the certificate of (\S+) is revoked/.exec(reason) ?? [];
  // OpenSSL has these words for the server's certificate. Any others come from the server, and mean the caller's.
  const expired = /(^|: )certificate has expired/.test(reason) ? target : caller;
  const node = revoked ?? (/cert\w*[ _](has[ _])?expired/i.test(reason) ? expired : undefined);
  if (node !== undefined) return reissueRemedy(node);
  if (/does not match certificate's altnames/.test(reason)) return reissueRemedy(target, ' --host HOST');
  if (/token|needs the role/.test(reason))
    return byHand(`give ${caller ?? 'the caller'} the role read (docs/security.md)`);
  return byHand(
    'with TLS, check that both sides trust the same CA (--tls-ca), and that their certificates are signed by it, ' +
      'and name their ids and hosts (docs/security.md). Check that no other program or transport uses that address',
  );
}

/** The note of a node whose dials fail. Other builds read it, so its beginning is part of the protocol. */
export function formatDialNote(node: string, failures: ReadonlyMap<string, string> = new Map()): string | undefined {
  const [first] = failures;
  if (first === undefined) return undefined;
  const [peer, reason] = first;
  const peers = [...failures.keys()].join(', ');
  const { advice } = refusalRemedy(reason, node, peer);
  return `new connections to ${peers} fail on a certificate (${reason.slice(0, MAX_REASON)}): ${advice}`;
}

/** The peers in such a note. Undefined for any other note. */
export function parseDialNote(note: string): string[] | undefined {
  return /^new connections to (.+?) fail on a certificate/.exec(note)?.[1]?.split(', ');
}
