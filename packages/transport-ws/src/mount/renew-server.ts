/**
 * Renews the node's certificate on the user's server. Otherwise the node would report the new expiry while its port has
 * the old.
 *
 * 1. A certificate of the server is the node's once a transport on that server has had it. That outlasts the transport:
 *    the next one may begin with older or newer options.
 * 2. A reload replaces that certificate and its key, and adds the new authorities. All else on the server stays.
 * 3. A reload that changes nothing, as at each start, leaves the server alone.
 */
import type { ClientTlsOptions } from '@lolraft/transport-kit';
import { certificatesIn } from '@lolraft/transport-kit/internal';
import type { Server } from 'node:net';
import { type SecureContextOptions, Server as TlsServer } from 'node:tls';

const pemsOf = (source: unknown): string[] => certificatesIn(source as ClientTlsOptions['ca']).map(String);
const isSame = (a: unknown, b: unknown): boolean => pemsOf(a).join() === pemsOf(b).join();

/** Node keeps the options of the context on the server, and resets each one that is not passed again. */
const optionsOf = (server: Server): SecureContextOptions => Object.fromEntries(Object.entries(server));

/** A server may have a certificate and a key for each algorithm. Returns -1 if it lacks the certificate of `tls`. */
const positionOf = (server: Server, tls: ClientTlsOptions): number =>
  [optionsOf(server).cert ?? []].flat().findIndex((each) => pemsOf(each)[0] === pemsOf(tls.cert)[0]);

/** For each server, the last options of a transport whose certificate it was seen to serve. */
const servedOptions = new WeakMap<Server, ClientTlsOptions>();

/** Whether the server has kept another certificate although that of the transport has changed. */
export function hasMissedRenewal(server: Server, previous: ClientTlsOptions, next: ClientTlsOptions): boolean {
  return !isSame(previous.cert, next.cert) && positionOf(server, next) < 0;
}

/** Records that the certificate of a transport's `tls` is the node's, if the server serves it. */
export function trackCertificate(server: Server, tls: ClientTlsOptions): void {
  if (positionOf(server, tls) >= 0) servedOptions.set(server, tls);
}

/** Replaces the node's certificate on the server with that of `next`. Does nothing if the server has only others. */
export function renewServer(server: Server, previous: ClientTlsOptions, next: ClientTlsOptions): void {
  // The user may have given the server that certificate since the last reload.
  trackCertificate(server, previous);
  const served = servedOptions.get(server);
  // A valid key follows from its certificate, so the keys need no comparison.
  if (served !== undefined && !(isSame(served.cert, next.cert) && isSame(served.ca, next.ca)))
    replaceCertificate(server, served, next);
  trackCertificate(server, next);
}

function replaceCertificate(server: Server, served: ClientTlsOptions, next: ClientTlsOptions): void {
  const { cert, key, passphrase, ca } = next;
  const position = positionOf(server, served);
  if (!(server instanceof TlsServer) || cert === undefined || key === undefined || position < 0) return;
  const present = optionsOf(server);
  const [certs, keys] = [[present.cert ?? []].flat(), [present.key ?? []].flat()];
  const servedKey = Buffer.from(served.key ?? '');
  const keyPosition = keys.findIndex((each) =>
    servedKey.equals(Buffer.from(typeof each === 'object' && 'pem' in each ? each.pem : each)),
  );
  const trusted = pemsOf(present.ca);
  server.setSecureContext({
    ...present,
    ticketKeys: server.getTicketKeys(),
    cert: certs.with(position, Buffer.from(cert)),
    // The server may have the same key in another encoding.
    key: keys.with(keyPosition < 0 ? position : keyPosition, { pem: Buffer.from(key), passphrase }),
    ca: present.ca && [present.ca, pemsOf(ca).filter((each) => !trusted.includes(each))].flat(),
  });
}
