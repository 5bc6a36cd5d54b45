import { invalidAddress } from '@lolraft/transport-kit/client/internal';

/** The URL path for both peers and clients, and the versioned WebSocket subprotocol. */
export const PATH = '/lol';
export const SUBPROTOCOL = 'lol.v1';

/**
 * The URL to dial for an address `ws://host:port` or `wss://host:port`.
 * @throws {InvalidArgumentError}
 */
export function parseAddress(address: string): URL {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  if (
    url === undefined ||
    (url.protocol !== 'ws:' && url.protocol !== 'wss:') ||
    (url.pathname !== '/' && url.pathname !== PATH) ||
    `${url.username}${url.password}${url.search}${url.hash}` !== ''
  )
    throw invalidAddress(address, ['ws', 'wss']);
  url.pathname = PATH;
  return url;
}
