import { InvalidArgumentError } from '@lolraft/raft-core';

export interface ListenAddress {
  readonly host: string;
  /** 0 picks a free port. */
  readonly port: number;
}

const LOOPBACK = '127.0.0.1';

/**
 * Parses `host:port`, `[::1]:port`, or a bare port. A bare port means loopback, so remote access must be explicit.
 * @throws {InvalidArgumentError}
 */
export function listenAddress(text: string): ListenAddress {
  const [, bracketed, plain, digits = ''] = /^(?:\[([0-9a-fA-F:.]+)\]:|([^\s:/[\]]+):)?(\d{1,5})$/.exec(text) ?? [];
  const port = Number(digits);
  if (digits === '' || port > 65_535)
    throw new InvalidArgumentError(`the address for http must be host:port or a port, not ${JSON.stringify(text)}`);
  return { host: bracketed ?? plain ?? LOOPBACK, port };
}

/** The URL at which this machine reaches a server that listens on the address. */
export function localUrl({ host, port }: ListenAddress, isTls: boolean): string {
  const reached = host === '0.0.0.0' ? LOOPBACK : host === '::' ? '::1' : host;
  return `${isTls ? 'https' : 'http'}://${reached.includes(':') ? `[${reached}]` : reached}:${port}`;
}
