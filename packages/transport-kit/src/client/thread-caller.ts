import type { ConnectionOptions } from 'node:tls';
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { ThreadCaller, ThreadMethod } from '@lolraft/raft-core/internal';
import type { Carrier } from '../carrier.js';
import { credentials, identifiesMembers, type TlsOptions } from '../security/tls.js';

/** Milliseconds after which the sending thread closes its connection. */
const TIMEOUT = 3_000;

export interface CarrierCall extends ThreadMethod {
  readonly credential: string | undefined;
  /** The settings of `dialTls` as plain data, because a secure context cannot be posted to a thread. */
  readonly tls: ConnectionOptions;
  readonly timeout: number;
}

/** See `Transport.threadCaller`. */
export function threadCallerOf(carrier: Pick<Carrier, 'prepareCall'>, own: TlsOptions | undefined): ThreadCaller {
  return (address, method, token) => {
    const tls = { ...(own && credentials(own)), ...(own?.servername !== undefined && { servername: own.servername }) };
    // A member has all rights by its certificate, and a token would take precedence.
    const credential = identifiesMembers(own) ? undefined : token;
    try {
      const call = carrier.prepareCall?.(address, { ...method, credential, tls, timeout: TIMEOUT });
      return call && { ...call, address };
    } catch (error) {
      // Configurations from older builds may have invalid addresses.
      if (error instanceof InvalidArgumentError) return undefined;
      throw error;
    }
  };
}
