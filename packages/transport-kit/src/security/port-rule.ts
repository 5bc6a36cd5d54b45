// The rule for every port that serves data: that of a transport, etcd's port, and the JSON APIs.
//
// 1. The rule asks nothing of a port that listens and is advertised only on loopback, or that has `insecure`.
// 2. Any other port needs TLS.
// 3. If nodes connect to it, it must check their certificates: a peer can read and change everything.
// 4. With an access policy, that decides who may call. Its line `anonymous` is consent to callers without a credential.
// 5. Without one, each caller needs a certificate. That takes an authority of the port's own, because anyone can get a
//    certificate from Node's built-in ones.
//
// The rule reads only settings. It reads no replicated state, such as etcd's users, which is unknown at the start and
// can change. Nor does it read the lines of the access policy, so no edit of that file can break it.
import { InvalidArgumentError } from '@lolraft/raft-core';
import { NEEDS_CERTIFICATE } from './gate.js';
import { isLoopback } from './loopback.js';
import type { TlsOptions } from './tls.js';

/** The settings of a port that serves data. */
export interface DataPort {
  /** The port's name in messages, such as `etcd's port`. */
  readonly name: string;
  /** The host on which the port listens, and the one that it advertises. */
  readonly hosts: readonly string[];
  /** The TLS options; undefined without TLS. Of `ca`, only its presence counts. */
  readonly tls: { readonly ca?: unknown; readonly require?: TlsOptions['require'] | undefined } | undefined;
  readonly hasPolicy: boolean;
  readonly acceptsPeers: boolean;
  readonly insecure: boolean;
  /** What the user calls these settings, for messages. */
  readonly optionNames: Readonly<Record<'tls' | 'authority' | 'policy' | 'insecure', string>>;
}

export type PortAccess =
  /** The settings suffice as they are. */
  | { readonly type: 'allowed' }
  /** The port must refuse each caller that has no certificate of its authority. */
  | { readonly type: 'needsCertificate' }
  /** The port must serve no data. `problem` names the ways out. */
  | { readonly type: 'refused'; readonly problem: string };

/** The settings would open a port to strangers. */
export class InsecurePortError extends InvalidArgumentError {}

/** Applies the rule for ports, which the top of this file states. */
export function portAccess(port: DataPort): PortAccess {
  return accessOf(port, 'keep it on loopback');
}

/** @param localRemedy how to do without TLS and credentials. */
function accessOf(port: DataPort, localRemedy: string): PortAccess {
  const { name, hosts, tls, hasPolicy, acceptsPeers, insecure, optionNames } = port;
  const host = hosts.find((each) => !isLoopback(each));
  if (host === undefined || insecure) return { type: 'allowed' };
  const refused = (risk: string, remedy: string): PortAccess => ({
    type: 'refused',
    problem:
      `${name} is open beyond loopback (${host}), and ${risk}. ${remedy} (docs/security.md), or ${localRemedy}, ` +
      `or set ${optionNames.insecure} if something else protects the network`,
  });
  const credentials = `${optionNames.policy} or ${optionNames.authority}`;
  const addresses = acceptsPeers ? ', and use wss: or grpcs: addresses' : '';
  if (tls === undefined && hasPolicy)
    return refused('tokens would reach it in plain text', `Set ${optionNames.tls}${addresses}`);
  if (tls === undefined)
    return refused('anyone could read and change its data', `Set ${optionNames.tls}, with ${credentials}${addresses}`);
  if (acceptsPeers && tls.require === 'nobody')
    return refused('anyone could act as a node', "Require certificates of 'peers' instead of 'nobody'");
  if (hasPolicy) return { type: 'allowed' };
  if (tls.ca === undefined) return refused('it cannot tell its callers from strangers', `Set ${credentials}`);
  return { type: 'needsCertificate' };
}

/** Headers that HTTP proxies add to a request. */
const PROXY_HEADERS = ['forwarded', 'via', 'x-forwarded-for', 'x-forwarded-host', 'x-forwarded-proto', 'x-real-ip'];

/**
 * Says what shows that a request came through a proxy, if anything does. A proxy on the node's machine connects over
 * loopback, but its callers may be anywhere.
 */
export function proxyOrigin(headerOf: (name: string) => unknown): string | undefined {
  const header = PROXY_HEADERS.find((name) => headerOf(name) !== undefined);
  return header && `a proxy has set ${header}`;
}

/** Why the port must refuse one caller, for which the rule holds as if the port listened at the caller's `origin`. */
export function callerProblem(port: DataPort, origin: string, hasCertificate: boolean): string | undefined {
  const access = accessOf(
    { ...port, name: `for this caller, ${port.name}`, hosts: [origin] },
    'call it directly on its machine',
  );
  if (access.type === 'refused') return access.problem;
  if (access.type === 'allowed' || hasCertificate) return undefined;
  return (
    `this caller is beyond loopback (${origin}), and ${NEEDS_CERTIFICATE}. A proxy that ends TLS passes on no ` +
    `certificate: set ${port.optionNames.policy}, and use tokens there`
  );
}

/** @throws {InsecurePortError} if the rule refuses one of the ports. */
export function checkPorts(ports: readonly DataPort[]): void {
  for (const access of ports.map(portAccess))
    if (access.type === 'refused') throw new InsecurePortError(access.problem);
}
