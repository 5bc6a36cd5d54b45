// Released builds send only a sentence where this build also sends a field. These patterns read those sentences, and
// apply only if the field is absent. Never add one for a new message: give that a reason.
import type { AnyReason, Failure, ReasonFacts } from './reason.js';

/** The first match counts, so a message comes before those that it may quote. Named groups are facts. */
const REASONS: readonly (readonly [AnyReason, RegExp])[] = [
  ['NOT_INITIALIZED', /(?<node>[\w-]+) has no cluster yet[,.] /],
  ['NOT_INITIALIZED', /\[NOT_INITIALIZED\]/],
  ['NO_CLUSTER', /has no cluster yet/],
  ['STARTING', /\bthe (host|node) is starting$/],
  ['OTHER_CLUSTER', /to cluster (?<cluster>[0-9a-f]{32})$/],
  ['NOT_LOST', /it is not lost/],
  ['UNKNOWN_CHANGE', /there is no change of the map like/],
  ['PLANNED_CLOSE', /^(closing|the address has changed)$/],
  ['HANDSHAKE_ABANDONED', /^closed before its handshake was complete: the connection broke$/],
  ['CERTIFICATE_REVOKED', /the certificate of (?<node>\S+) is revoked/],
  // They quote Node and OpenSSL, which has these words for the server's certificate, and others for the caller's.
  ['SERVER_CERTIFICATE_EXPIRED', /(^|: )certificate has expired/],
  ['CERTIFICATE_EXPIRED', /cert\w*[ _](has[ _])?expired/i],
  ['HOST_NOT_IN_CERTIFICATE', /does not match certificate's altnames/],
  ['UNKNOWN_CA', /self.signed certificate|unable to (verify the first|get (local )?issuer) certificate/],
  ['CONNECTION_REFUSED', /ECONNREFUSED/],
  ['ACCESS_DENIED', /token|needs the role/],
];

/** The reason that this build would send with a message of a released one. */
export function readReleasedFailure(message: string): Failure {
  for (const [reason, pattern] of REASONS) {
    const match = pattern.exec(message);
    if (match === null) continue;
    return { message, reason, facts: { ...match.groups, ...(reason === 'NOT_INITIALIZED' && readRefusal(message)) } };
  }
  return { message };
}

function readRefusal(waiting: string): ReasonFacts {
  const [, peer, message = ''] = /It cannot ask (\S+): (.*)/.exec(waiting) ?? [];
  return peer === undefined ? {} : { peer, refusal: { message } };
}

/** Whether a released transport reports a failed dial of its own, and not an incoming connection. */
export function isReleasedDial(text: string): boolean {
  return text.startsWith('dialling');
}

export interface ReleasedCheck {
  readonly kind: 'certificate' | 'files' | 'quota' | 'expiry' | 'check';
  readonly severity: 'error' | 'warning';
  /** With `certificate`: the peers that the node cannot dial. */
  readonly peers?: string[];
  /** With `quota`: the state of the store, its size, and what to do. */
  readonly text?: string;
  readonly detail?: string;
  readonly advice?: string;
}

const QUOTA = /^(the store is (?:(full, and refuses puts)|nearly full)) \(([^)]*)\): ([^;]*)$/;

/** Classifies the text of a failed check of a released node. */
export function readReleasedCheck(note: string): ReleasedCheck {
  const peers = /^new connections to (.+?) fail on a certificate/.exec(note)?.[1]?.split(', ');
  if (peers !== undefined) return { kind: 'certificate', severity: 'error', peers };
  if (note.endsWith('correct the files before the node restarts')) return { kind: 'files', severity: 'warning' };
  if (/ expire[sd] at \d/.test(note)) return { kind: 'expiry', severity: 'warning' };
  const [, text, full, detail = '', advice = ''] = QUOTA.exec(note) ?? [];
  if (text === undefined) return { kind: 'check', severity: 'warning' };
  return { kind: 'quota', severity: full === undefined ? 'warning' : 'error', text, detail, advice };
}
