import { isIP } from 'node:net';

/** The security warnings for a listener's configuration, if any. */
export function exposureOf(setup: {
  readonly host: string;
  readonly tls: boolean;
  /** Whether peers must present certificates. */
  readonly verifies: boolean;
  readonly policy: boolean;
}): readonly string[] {
  if (isLoopback(setup.host)) return [];
  const problems: string[] = [];
  const where = `listening on ${setup.host}, beyond this machine,`;
  if (!setup.tls)
    problems.push(`${where} without TLS: anyone who reaches the port can act as a node, and read what is sent`);
  else if (!setup.verifies)
    problems.push(`${where} without requiring node certificates: anyone who reaches the port can act as a node`);
  if (!setup.policy) problems.push(`${where} without an access policy: anyone who reaches the port has full access`);
  return problems;
}

/** Whether the host is reachable only from this machine. */
export function isLoopback(host: string): boolean {
  if (isIP(host) === 4) return host.startsWith('127.');
  return host === '::1' || host === 'localhost';
}
