import type { MemberOption } from '@lolraft/raft-core';
import { isLoopback, parseListen } from '@lolraft/transport-kit';

export function defaultBootstrap(members: readonly MemberOption[], listens: readonly string[]): 'auto' | 'manual' {
  const hosts = [
    ...members.map(({ address }) => URL.parse(address)?.hostname.replace(/^\[|\]$/g, '') ?? ''),
    ...listens.map((each) => parseListen(each).host),
  ];
  return hosts.every(isLoopback) ? 'auto' : 'manual';
}
