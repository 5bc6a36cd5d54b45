// The X.509 library needs this polyfill before it loads.
import 'reflect-metadata';
import { KeyObject, webcrypto } from 'node:crypto';
import { isIP } from 'node:net';
import { InvalidArgumentError } from '@lolraft/raft-core';
import * as x509 from '@peculiar/x509';

export interface Subject {
  readonly name: string;
  /** The alternative names of the certificate. Only a node has them. */
  readonly node?: { readonly uri: string; readonly hosts: readonly string[] };
  readonly notBefore: Date;
  readonly notAfter: Date;
}

export interface Issuer {
  /** The issuer's certificate, as PEM. */
  readonly cert: string;
  readonly key: KeyObject;
}

/** Creates a key and its certificate, as PEM. Without an issuer, it is that of a new authority. */
export async function sign(subject: Subject, issuer?: Issuer): Promise<{ cert: string; key: string }> {
  const keys = await webcrypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, true, ['sign', 'verify']);
  const authority = issuer && new x509.X509Certificate(issuer.cert);
  const name = [{ CN: [subject.name] }];
  const usage = issuer ? x509.KeyUsageFlags.digitalSignature : x509.KeyUsageFlags.keyCertSign;
  const signingKey = issuer ? await importKey(issuer.key) : keys.privateKey;
  const certificate = await x509.X509CertificateGenerator.create({
    subject: name,
    issuer: authority?.subjectName ?? name,
    notBefore: subject.notBefore,
    notAfter: subject.notAfter,
    publicKey: keys.publicKey,
    signingKey,
    signingAlgorithm: { name: signingKey.algorithm.name, hash: 'SHA-256' },
    extensions: [
      new x509.BasicConstraintsExtension(issuer === undefined, undefined, true),
      new x509.KeyUsagesExtension(usage, true),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
      ...(authority ? leafExtensions(subject, authority) : []),
    ],
  });
  const key = KeyObject.from(keys.privateKey).export({ type: 'pkcs8', format: 'pem' });
  // A node that trusts only the root needs the intermediate authority too.
  const chain = authority && authority.subject !== authority.issuer ? [certificate, authority] : [certificate];
  return { cert: chain.map((each) => `${each.toString('pem').trimEnd()}\n`).join(''), key };
}

function leafExtensions({ node }: Subject, authority: x509.X509Certificate): x509.Extension[] {
  const { clientAuth, serverAuth } = x509.ExtendedKeyUsage;
  const keyId = authority.getExtension(x509.SubjectKeyIdentifierExtension)?.keyId;
  const hosts = node?.hosts.map((value): x509.JsonGeneralName => ({ type: isIP(value) === 0 ? 'dns' : 'ip', value }));
  return [
    new x509.ExtendedKeyUsageExtension(node ? [serverAuth, clientAuth] : [clientAuth]),
    ...(keyId === undefined ? [] : [new x509.AuthorityKeyIdentifierExtension(keyId)]),
    ...(node ? [new x509.SubjectAlternativeNameExtension([{ type: 'url', value: node.uri }, ...(hosts ?? [])])] : []),
  ];
}

/** Imports the authority's key, which another program may have made. @throws {InvalidArgumentError} */
function importKey(key: KeyObject): Promise<webcrypto.CryptoKey> {
  const type = key.asymmetricKeyType;
  if (type !== 'ec' && type !== 'rsa')
    throw new InvalidArgumentError(`ca.key must be an ECDSA or RSA key, not ${String(type)}`);
  const jwk = key.export({ format: 'jwk' });
  const algorithm =
    jwk.crv === undefined ? { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-256' } : { name: 'ECDSA', namedCurve: jwk.crv };
  return webcrypto.subtle.importKey('jwk', jwk, algorithm, false, ['sign']);
}
