import { generateKeyPairSync, randomBytes, sign, type KeyObject } from 'node:crypto';

/** A certificate with its key, as PEM. */
export interface Certificate {
  readonly cert: string;
  readonly key: string;
}

// The subset of DER (X.690) that a certificate (RFC 5280) needs.
function der(tag: number, ...parts: readonly Uint8Array[]): Buffer {
  const body = Buffer.concat(parts);
  const { length } = body;
  const size = length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.from([tag, ...size]), body]);
}
const sequence = (...parts: readonly Uint8Array[]): Buffer => der(0x30, ...parts);
const oid = (...bytes: readonly number[]): Buffer => der(0x06, Buffer.from(bytes));
const bits = (bytes: Uint8Array): Buffer => der(0x03, Buffer.from([0]), bytes);
const time = (date: Date): Buffer =>
  der(0x18, Buffer.from(`${date.toISOString().slice(0, 19).replaceAll(/[-:T]/g, '')}Z`));
const name = (commonName: string): Buffer =>
  sequence(der(0x31, sequence(oid(0x55, 0x04, 0x03), der(0x0c, Buffer.from(commonName)))));

const ECDSA_SHA256 = sequence(oid(0x2a, 0x86, 0x48, 0xce, 0x3d, 0x04, 0x03, 0x02));
const TRUE = der(0x01, Buffer.from([0xff]));
const DAY = 86_400_000;

function extensions(isAuthority: boolean, uris: readonly string[], ip: string): Buffer {
  const constraints = sequence(oid(0x55, 0x1d, 0x13), TRUE, der(0x04, isAuthority ? sequence(TRUE) : sequence()));
  const names = sequence(
    der(0x87, Buffer.from(ip.split('.').map(Number))),
    der(0x82, Buffer.from('localhost')),
    ...uris.map((uri) => der(0x86, Buffer.from(uri))),
  );
  return der(0xa3, sequence(constraints, sequence(oid(0x55, 0x1d, 0x11), der(0x04, names))));
}

/** A certificate authority for tests. Signs certificates for 127.0.0.1 and localhost. */
export class Authority implements Certificate {
  readonly cert: string;
  readonly key: string;
  readonly #name: string;
  readonly #signer: KeyObject;

  /**
   * @param days Validity from now on.
   * @param issuer Makes this an intermediate authority.
   */
  constructor(commonName: string, days = 1, issuer?: Authority) {
    this.#name = commonName;
    const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    this.#signer = privateKey;
    this.key = pemOf(privateKey);
    this.cert = (issuer ?? this).#sign(commonName, publicKey, true, days, []);
  }

  /**
   * Issues a node certificate with the URI that transports expect: `lol://node/<id>`.
   * @param days Validity from now on. A negative value gives an expired certificate.
   * @param validFrom Default: ten days ago. A node that was removed needs a date after that removal.
   */
  issue(node: string, days = 1, validFrom?: Date): Certificate {
    return this.issueFor(node, days, [`lol://node/${node}`], validFrom);
  }

  /** Issues a certificate for any subject, with `uris` as additional alternative names. */
  issueFor(commonName: string, days = 1, uris: readonly string[] = [], validFrom?: Date): Certificate {
    const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    return { cert: this.#sign(commonName, publicKey, false, days, uris, validFrom), key: pemOf(privateKey) };
  }

  /** Like `issue`, for a node that has this IPv4 address instead of 127.0.0.1. @internal */
  issueForHost(node: string, ip: string, days: number): Certificate {
    const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const cert = this.#sign(node, publicKey, false, days, [`lol://node/${node}`], undefined, ip);
    return { cert, key: pemOf(privateKey) };
  }

  /** Like `issueFor`, with an RSA key. @internal */
  issueRsa(commonName: string): Certificate {
    const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    return { cert: this.#sign(commonName, publicKey, false, 1, []), key: pemOf(privateKey) };
  }

  #sign(
    subject: string,
    key: KeyObject,
    isAuthority: boolean,
    days: number,
    uris: readonly string[],
    validFrom?: Date,
    ip = '127.0.0.1',
  ): string {
    const now = Date.now();
    const body = sequence(
      der(0xa0, der(0x02, Buffer.from([2]))),
      der(0x02, Buffer.concat([Buffer.from([1]), randomBytes(15)])),
      ECDSA_SHA256,
      name(this.#name),
      sequence(time(validFrom ?? new Date(now - 10 * DAY)), time(new Date(now + days * DAY))),
      name(subject),
      key.export({ type: 'spki', format: 'der' }),
      extensions(isAuthority, uris, ip),
    );
    const certificate = sequence(body, ECDSA_SHA256, bits(sign('sha256', body, this.#signer)));
    const lines = certificate.toString('base64').match(/.{1,64}/g) ?? [];
    return `-----BEGIN CERTIFICATE-----\n${lines.join('\n')}\n-----END CERTIFICATE-----\n`;
  }
}

function pemOf(key: KeyObject): string {
  return key.export({ type: 'pkcs8', format: 'pem' });
}
