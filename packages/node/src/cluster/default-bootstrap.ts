import { type DataPort, hostOf, isLoopback } from '@lolraft/transport-kit/internal';

/**
 * A cluster that only this machine can reach begins by itself, as an empty folder gives an empty database. On a
 * network, all disks may look empty while the data is elsewhere, so only `raftctl init` begins a cluster there.
 * @param addresses Those of all members.
 */
export function defaultBootstrap(addresses: readonly string[], ports: readonly DataPort[]): 'auto' | 'manual' {
  return [...addresses.map(hostOf), ...ports.flatMap(({ hosts }) => hosts)].every(isLoopback) ? 'auto' : 'manual';
}
