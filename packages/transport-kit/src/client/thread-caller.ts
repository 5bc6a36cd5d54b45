import { InvalidArgumentError } from '@lolraft/raft-core';
import type { ThreadCaller } from '@lolraft/raft-core/internal';
import type { Carrier } from '../carrier.js';
import { credentials, identifiesMembers, type TlsOptions } from '../security/tls.js';

/** See `CarrierCall.timeout`. */
const TIMEOUT = 3_000;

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
