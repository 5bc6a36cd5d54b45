import { createHash } from 'node:crypto';
import type { NodeStatus } from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { unsupported } from './errors.js';
import type { proto } from './wire.js';

/** Between 1 and 2^48: etcd has numbers where we have names. */
export function numberOf(name: string): number {
  return createHash('sha256').update(name).digest().readUIntBE(0, 6) || 1;
}

/**
 * The address that a member is to have, from what etcd's clients send: they know only http and https.
 * @throws {EtcdError}
 */
export function addressFrom(urls: readonly string[] | null | undefined, { membership }: NodeStatus): string {
  const [url, ...others] = urls ?? [];
  if (url === undefined || others.length > 0) throw unsupported('a member has one address');
  const [known] = membership.members;
  return known === undefined ? url : url.replace(/^https?:/, new URL(known.address).protocol);
}

/**
 * Where clients of etcd's API reach the members. What was not said is guessed from the own address: if every member has a machine of its
 * own, they have the same port.
 */
export class ClientUrls {
  readonly #own: () => URL;
  readonly #given: ReadonlyMap<string, string>;

  constructor(own: () => URL, given: ReadonlyMap<string, string>) {
    this.#own = own;
    this.#given = given;
  }

  list({ id: self, membership: { members } }: NodeStatus): proto.Member.$Properties[] {
    const hosts = members.map(({ address }) => new URL(address).hostname);
    const isSpread = new Set(hosts).size === members.length;
    const { protocol, port, origin } = this.#own();
    return members.map(({ id, address, role }, i) => {
      const guess = isSpread ? `${protocol}//${hosts[i] ?? ''}:${port}` : undefined;
      const url = this.#given.get(hostOfReplica(id)) ?? guess ?? (id === self ? origin : undefined);
      return {
        ID: numberOf(id),
        name: id,
        peerURLs: [address],
        clientURLs: url === undefined ? [] : [url],
        isLearner: role === 'learner' || role === 'incoming',
      };
    });
  }
}
