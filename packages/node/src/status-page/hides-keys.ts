import { type DataPort, isLoopback } from '@lolraft/transport-kit/internal';
import { listenAddress } from '../http/address.js';

/**
 * Whether the status page must show no keys, because not all who can open it may read data.
 * @param httpListen Where the page is served.
 */
export function hidesKeys(ports: readonly DataPort[], httpListen: string | undefined): boolean {
  const pageHosts = httpListen === undefined ? [] : [listenAddress(httpListen).host];
  return ports.some(
    ({ hosts, tls, hasPolicy, insecure }) =>
      hasPolicy || tls?.require === 'everybody' || !(insecure || [...hosts, ...pageHosts].every(isLoopback)),
  );
}
