import { isIP } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { ClosedError, UnavailableError } from '@lolraft/raft-core';
import { Backoff } from '../connection/backoff.js';
import type { CarrierListener } from '../carrier.js';
import type { TransportTimings } from '../limits.js';

/** The name is unknown, the resolver does not respond, or the name still has the address of another machine. */
const UNRESOLVED: ReadonlySet<unknown> = new Set(['ENOTFOUND', 'EAI_AGAIN', 'EAI_FAIL', 'EADDRNOTAVAIL']);

export interface ListenOptions {
  readonly host: string;
  readonly timings: TransportTimings;
  /** Fires when the transport closes. */
  readonly signal: AbortSignal;
  readonly warn: (text: string) => void;
}

/**
 * Listens as soon as the host name resolves to an address of this machine. The name of a new container often appears
 * after its process has started.
 * @returns the port.
 * @throws {UnavailableError} after `resolveTimeout`, and at once on any other failure.
 * @throws {ClosedError} if `signal` fires during the wait.
 */
export async function listenWhenResolved(
  listener: CarrierListener,
  { host, timings, signal, warn }: ListenOptions,
): Promise<number> {
  const backoff = new Backoff(timings.reconnect);
  const deadline = performance.now() + timings.resolveTimeout;
  const bound = `${String(timings.resolveTimeout / 1000)} s`;
  for (let attempt = 0; !signal.aborted; attempt++) {
    try {
      return await listener.listen();
    } catch (error) {
      if (!(error instanceof UnavailableError) || isIP(host) !== 0 || !isUnresolved(error.cause)) throw error;
      const left = deadline - performance.now();
      if (left <= 0) {
        throw new UnavailableError(
          `${error.message}. The name has not resolved to an address of this machine within ${bound}: ` +
            'correct it, or listen on an IP address and advertise the name',
          'not_applied',
          error.cause,
        );
      }
      if (attempt === 0) warn(`${error.message}. Waiting up to ${bound} for the name to resolve to this machine`);
      // The loop ends if the pause is aborted.
      await sleep(Math.min(backoff.next(), left), undefined, { signal }).catch(() => undefined);
    }
  }
  throw new ClosedError('the transport');
}

function isUnresolved(cause: unknown): boolean {
  return cause instanceof Error && 'code' in cause && UNRESOLVED.has(cause.code);
}
