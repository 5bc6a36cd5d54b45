import type { ClientTlsOptions } from '@lolraft/transport-kit';
import { certificatesIn } from '@lolraft/transport-kit/internal';
import type { Server } from 'node:net';
import { type SecureContextOptions, Server as TlsServer } from 'node:tls';

const pemsOf = (source: unknown): string[] => certificatesIn(source as ClientTlsOptions['ca']).map(String);

/**
 * Gives the user's server the new certificate, if it serves the node's previous one. Otherwise the node would report
 * the new expiry while its port has the old. The server keeps its authorities, and gets the new ones too.
 */
export function renewServer(server: Server, previous: ClientTlsOptions, next: ClientTlsOptions): void {
  const { cert, key, passphrase, ca } = next;
  if (!(server instanceof TlsServer) || cert === undefined || key === undefined) return;
  // Node keeps the options of the context on the server, and resets each one that is not passed again.
  const present = Object.fromEntries(Object.entries(server)) as SecureContextOptions;
  // A server may have a certificate and a key for each algorithm, in the same order.
  const position = [present.cert].flat().findIndex((each) => pemsOf(each)[0] === pemsOf(previous.cert)[0]);
  if (position < 0) return;
  server.setSecureContext({
    ...present,
    ticketKeys: server.getTicketKeys(),
    cert: [present.cert ?? []].flat().with(position, Buffer.from(cert)),
    key: [present.key ?? []].flat().with(position, { pem: Buffer.from(key), passphrase }),
    ca: present.ca && [...new Set([...pemsOf(present.ca), ...pemsOf(ca)])],
  });
}
