import type { ClientTlsOptions } from '@lolraft/transport-kit';
import { certificatesIn } from '@lolraft/transport-kit/internal';
import type { Server } from 'node:net';
import { type SecureContextOptions, Server as TlsServer } from 'node:tls';

const pemsOf = (source: unknown): string[] => certificatesIn(source as ClientTlsOptions['ca']).map(String);
const isSame = (a: unknown, b: unknown): boolean => pemsOf(a).join() === pemsOf(b).join();

/** The last reload of each server. A server can outlive its transport, and the next one may begin with old options. */
const lastReloads = new WeakMap<Server, ClientTlsOptions>();

/**
 * Gives the user's server the new certificate, if it serves the node's previous one. Otherwise the node would report
 * the new expiry while its port has the old. The server keeps its authorities, and gets the new ones too. A reload that
 * changes nothing, as at each start, leaves the server alone.
 */
export function renewServer(server: Server, previous: ClientTlsOptions, next: ClientTlsOptions): void {
  const { cert, key, passphrase, ca } = next;
  if (!(server instanceof TlsServer) || cert === undefined || key === undefined) return;
  // Node keeps the options of the context on the server, and resets each one that is not passed again.
  const present = Object.fromEntries(Object.entries(server)) as SecureContextOptions;
  // A server may have a certificate and a key for each algorithm.
  const [certs, keys] = [[present.cert ?? []].flat(), [present.key ?? []].flat()];
  const leaves = certs.map((each) => pemsOf(each)[0]);
  const served = [previous, lastReloads.get(server)].find((each) => each && leaves.includes(pemsOf(each.cert)[0]));
  if (served === undefined || (isSame(served.cert, cert) && isSame(served.ca, ca))) return;
  const position = leaves.indexOf(pemsOf(served.cert)[0]);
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
  lastReloads.set(server, next);
}
