import { experimental, Metadata, status, type ChannelOptions } from '@grpc/grpc-js';
import type { Destination } from '../address.js';

/** A channel option with the destination, and a signal that destroys the channel's sockets in any state. */
export const ROUTE = 'lol.route';
export interface Route extends Pick<Destination, 'host' | 'port'> {
  readonly signal: AbortSignal;
}

const SCHEME = 'lol';

/**
 * Resolves a channel to its `Route` unchanged, which grpc-js passes to `net.connect`. So Node looks up the name on
 * each dial, and the route's signal can abort a hanging connection attempt. grpc-js cannot abort one itself, and would
 * keep the process alive for minutes.
 */
class LolResolver implements experimental.Resolver {
  readonly #listener: experimental.ResolverListener;
  readonly #route: Route | undefined;
  #hasResolved = false;

  constructor(_target: experimental.GrpcUri, listener: experimental.ResolverListener, options: ChannelOptions) {
    this.#listener = listener;
    this.#route = options[ROUTE] as Route | undefined;
  }

  /** grpc-js calls this after every failure. Resolving again would cause an endless loop of immediate retries. */
  updateResolution(): void {
    if (this.#hasResolved) return;
    this.#hasResolved = true;
    process.nextTick(() => {
      const route = this.#route;
      this.#listener(
        route === undefined
          ? { ok: false, error: { code: status.INTERNAL, details: 'no route', metadata: new Metadata() } }
          : { ok: true, value: [{ addresses: [route] }] },
        {},
        null,
        '',
      );
    });
  }

  destroy(): void {}

  static getDefaultAuthority(target: experimental.GrpcUri): string {
    return target.path;
  }
}

experimental.registerResolver(SCHEME, LolResolver);

/** @param authority `host:port` */
export function targetOf(authority: string): string {
  return `${SCHEME}:${authority}`;
}
