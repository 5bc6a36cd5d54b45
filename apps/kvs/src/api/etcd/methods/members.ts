import { createHash } from 'node:crypto';
import { type NodeStatus, UnauthenticatedError } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import type { EtcdCall } from '../contract.js';
import { unsupported } from '../errors.js';
import type { proto } from '../wire.js';

/** A numeric id from 1 to 2^48 for a name: etcd identifies members and clusters by numbers. */
export function numericIdOf(name: string): number {
  return createHash('sha256').update(name).digest().readUIntBE(0, 6) || 1;
}

/**
 * Converts peer URLs to a member's address, with the cluster's scheme: etcd's clients know only http and https.
 * @throws {EtcdError}
 */
export function addressFrom(urls: readonly string[] | null | undefined, { membership }: NodeStatus): string {
  const [url, ...others] = urls ?? [];
  if (url === undefined || others.length > 0) throw unsupported('a member has one address');
  const [known] = membership.members;
  return known === undefined ? url : url.replace(/^https?:/, new URL(known.address).protocol);
}

/**
 * What a caller may know of the members. Patroni lists them at the gateway before it logs in, and reads only their
 * client URLs. So the access file gives just those to such a caller. etcd's users hide none of it, as before etcd 3.7.
 * @throws {RaftError}
 */
export function memberListFor(
  call: EtcdCall,
  hasUsers: boolean,
  members: proto.Member.$Properties[],
): proto.MemberListResponse.$Properties {
  try {
    if (!hasUsers) call.requireRole('read');
    return { members };
  } catch (error) {
    if (!(error instanceof UnauthenticatedError) || !call.usesGateway || call.credential !== undefined) throw error;
    return { header: null, members: members.map(({ clientURLs }) => ({ clientURLs: clientURLs ?? [] })) };
  }
}

/**
 * The URLs at which clients of etcd's API reach the members. A URL that is not configured is guessed: if each member
 * has its own machine, all are assumed to use this node's port.
 */
export class ClientUrls {
  readonly #own: () => URL;
  readonly #configured: ReadonlyMap<string, string>;

  constructor(own: () => URL, configured: ReadonlyMap<string, string>) {
    this.#own = own;
    this.#configured = configured;
  }

  list({ id: self, membership: { members } }: NodeStatus): proto.Member.$Properties[] {
    const hosts = members.map(({ address }) => new URL(address).hostname);
    const isSpread = new Set(hosts).size === members.length;
    const { protocol, port, origin } = this.#own();
    return members.map(({ id, address, role }, i) => {
      const guess = isSpread ? `${protocol}//${hosts[i] ?? ''}:${port}` : undefined;
      const url = this.#configured.get(hostOfReplica(id)) ?? guess ?? (id === self ? origin : undefined);
      return {
        ID: numericIdOf(id),
        name: id,
        peerURLs: [address],
        clientURLs: url === undefined ? [] : [url],
        isLearner: role === 'learner' || role === 'incoming',
      };
    });
  }
}
