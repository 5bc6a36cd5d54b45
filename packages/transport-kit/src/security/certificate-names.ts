import type { PeerCertificate } from 'node:tls';

/** The supported kinds of subject alternative names. */
const KINDS: ReadonlySet<string> = new Set(['URI', 'DNS', 'email']);

/** One subject alternative name in Node's format, which quotes an ambiguous value as a JSON string. */
const ALTERNATIVE = /([A-Za-z ]+):("(?:[^"\\]|\\.)*"|[^,]*)(?:, |$)/y;

/**
 * The names in a certificate: `CN:alice`, `URI:lol://node/n1`, `DNS:n1.example`. Does not check whether the
 * certificate is trusted.
 */
export function namesOf(certificate: PeerCertificate): readonly string[] {
  const names: string[] = [];
  // Despite the types, the subject may be missing, or CN may be an array, which is ambiguous.
  const { CN: common }: { CN?: unknown } = (certificate as Partial<PeerCertificate>).subject ?? {};
  if (typeof common === 'string' && common !== '') names.push(`CN:${common}`);
  const text = certificate.subjectaltname ?? '';
  ALTERNATIVE.lastIndex = 0;
  for (let match = ALTERNATIVE.exec(text); match !== null; match = ALTERNATIVE.exec(text)) {
    const [, kind = '', name = ''] = match;
    if (KINDS.has(kind)) names.push(`${kind}:${name.startsWith('"') ? unquote(name) : name}`);
    if (ALTERNATIVE.lastIndex >= text.length) break;
  }
  return names;
}

function unquote(text: string): string {
  try {
    return String(JSON.parse(text));
  } catch {
    // A malformed name matches nothing.
    return '';
  }
}

/** Whether a certificate has expired or is not yet valid. A connection can outlive its certificate. */
export function isOutOfDate({ valid_from: from, valid_to: to }: PeerCertificate, now: number): boolean {
  const [begins, ends] = [Date.parse(from), Date.parse(to)];
  return !(begins <= now && now <= ends);
}
