// Resolves the names of pods to loopback addresses. The processes of pods preload this module.
import dns from 'node:dns';
import { isIP } from 'node:net';

/** @param network The first three numbers of a loopback address. */
export function addressOf(network: string, ordinal: string): string {
  return `${network}.${Number(ordinal) + 1}`;
}

/** Refuses all other names, so that a wrong one reaches no name server. @returns a function that undoes it. */
export function resolvePods(network: string, domain: string): () => void {
  const { lookup } = dns;
  const replacement = (host: string, ...rest: unknown[]): void => {
    const [, ordinal = '', suffix] = /^[^.]+-(\d+)\.(.+)$/.exec(host) ?? [];
    if (suffix !== domain && isIP(host) === 0) throw new Error(`${host} is no name of a pod`);
    Reflect.apply(lookup, dns, [suffix === domain ? addressOf(network, ordinal) : host, ...rest]);
  };
  Object.assign(dns, { lookup: replacement });
  return () => void Object.assign(dns, { lookup });
}

const { POD_NETWORK, POD_DOMAIN } = process.env;
if (POD_NETWORK !== undefined && POD_DOMAIN !== undefined) resolvePods(POD_NETWORK, POD_DOMAIN);
