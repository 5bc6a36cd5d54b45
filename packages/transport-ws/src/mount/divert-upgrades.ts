import { InvalidArgumentError } from '@lolraft/raft-core';
import type { EventEmitter } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { PATH } from '../address.js';

type Upgrade = [request: IncomingMessage, socket: Socket, head: Buffer];

interface UpgradingServer extends EventEmitter {
  /** Only in newer versions of Node. */
  shouldUpgradeCallback?: (request: IncomingMessage) => boolean;
}

const diverted = new WeakSet<UpgradingServer>();
const ignore = (): void => undefined;

/**
 * Takes the WebSocket upgrades to lol's path before the server's listeners see them.
 *
 * A listener for `upgrade` would not do. Other WebSocket libraries refuse every path that they do not know. And once
 * there is such a listener, requests with any `Upgrade` header, such as `h2c`, no longer reach the request handler.
 * @returns the function that ends the diversion.
 * @throws {InvalidArgumentError} if the server has a transport already.
 */
export function divertUpgrades(server: UpgradingServer, onUpgrade: (...upgrade: Upgrade) => void): () => void {
  if (diverted.has(server))
    throw new InvalidArgumentError(
      '`server` has a transport already: close that one, or run all groups on one RaftHost',
    );
  diverted.add(server);
  let isActive = true;
  const takes = (request: unknown): boolean => isActive && isForLol(request as IncomingMessage);
  const emit = server.emit.bind(server);
  const shouldUpgrade = server.shouldUpgradeCallback?.bind(server);

  const restoreEmit = override(server, 'emit', (event: string | symbol, ...args: unknown[]) => {
    if (event === 'upgrade' && takes(args[0])) {
      server.off('upgrade', ignore);
      onUpgrade(...(args as Upgrade));
      return true;
    }
    if (event === 'request' && shouldUpgrade === undefined && takes(args[0]))
      return turnIntoUpgrade(args[1] as ServerResponse) || emit(event, ...args);
    return emit(event, ...args);
  });
  const restoreCallback =
    shouldUpgrade &&
    override(server, 'shouldUpgradeCallback', (request) => {
      // The listener is left over if the parser has failed on the rest of an earlier request.
      server.off('upgrade', ignore);
      if (!takes(request)) return shouldUpgrade(request);
      // Node destroys the socket unless the event has a listener.
      server.on('upgrade', ignore);
      return true;
    });

  return () => {
    isActive = false;
    diverted.delete(server);
    server.off('upgrade', ignore);
    restoreEmit();
    restoreCallback?.();
  };
}

function isForLol({ url, headers: { upgrade, connection = '' } }: IncomingMessage): boolean {
  return url === PATH && upgrade?.toLowerCase() === 'websocket' && /(?:^|,) *upgrade *(?:,|$)/i.test(connection);
}

/**
 * Without `shouldUpgradeCallback` and a listener, Node emits an upgrade as a request. But it reads the request's flag
 * again afterwards, and then hands the socket over.
 * @returns false if the socket is still in use for an earlier response.
 */
function turnIntoUpgrade(response: ServerResponse): boolean {
  if (response.socket === null) return false;
  response.detachSocket(response.socket);
  Object.assign(response.req, { upgrade: true });
  return true;
}

/** @returns a function that restores the property, unless other code has overridden it since. */
function override<T extends object, K extends keyof T>(target: T, key: K, value: T[K]): () => void {
  const before = Object.getOwnPropertyDescriptor(target, key);
  target[key] = value;
  return () => {
    if (target[key] !== value) return;
    if (before === undefined) Reflect.deleteProperty(target, key);
    else Object.defineProperty(target, key, before);
  };
}
