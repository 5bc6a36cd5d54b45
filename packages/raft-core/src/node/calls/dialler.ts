import { ClosedError, UnavailableError } from '../../model/errors.js';
import type { Clock, Timer } from '../../ports/clock.js';
import type { ClientConnection, ClientTransport } from '../../ports/transport.js';
import type { EarlyCall } from '../../ports/client-dial.js';

/** Milliseconds after which a dial is slow, and its caller may try something else. */
export const SLOW_DIAL_MS = 2_000;
/** Milliseconds in which a node must respond to a survey, including the dial. With TLS, that is four round trips. */
export const SURVEY_TIMEOUT_MS = 4_000;
/** Milliseconds for which slow dials go on without a caller. So a caller with a short timeout succeeds next time. */
const LINGER_MS = 10_000;
/** @limit Concurrent dials of one address. The oldest goes on, and the second oldest gives way to a new one. */
const MAX_DIALS_PER_ADDRESS = 3;

/** A dial has had no result yet, and goes on. */
export class SlowDialError extends UnavailableError {
  /** Milliseconds since the oldest dial of the address began. */
  readonly elapsed: number;

  constructor(address: string, elapsed: number) {
    super(noResponse(address, SLOW_DIAL_MS), 'not_applied');
    this.name = 'UnavailableError';
    this.elapsed = elapsed;
  }
}

export interface DiallerOptions {
  readonly transport: ClientTransport;
  readonly clock: Clock;
  /** Milliseconds after which a dial is aborted. If undefined, slow dials go on. */
  readonly connectTimeout: number | undefined;
  /** Names the owner in a `ClosedError`. */
  readonly owner: string;
  /** Takes over a connection that has opened while no caller was waiting. */
  readonly onLate: (address: string, connection: ClientConnection) => void;
}

interface Waiter {
  resolve(connection: ClientConnection): void;
  reject(error: unknown): void;
}

/** The pending dials of one address. The first result ends all of them. */
interface Target {
  readonly address: string;
  readonly since: number;
  /** Oldest first. */
  readonly dials: AbortController[];
  waiter?: Waiter | undefined;
  timer?: Timer;
}

/**
 * Dials nodes. A slow dial cannot be told from one whose packets were dropped. So it goes on, and each further request
 * begins another dial beside it, which reaches a node that is back.
 */
export class Dialler {
  readonly #options: DiallerOptions;
  readonly #targets = new Map<string, Target>();
  #isClosed = false;

  constructor(options: DiallerOptions) {
    this.#options = options;
  }

  /**
   * Settles even if the transport hangs. It replaces a pending call for the address, which fails.
   * @throws {SlowDialError} after `SLOW_DIAL_MS`, unless `connectTimeout` is set. Call again to keep waiting.
   * @throws what the transport throws.
   */
  connect(address: string, early: readonly EarlyCall[] = []): Promise<ClientConnection> {
    const { clock, owner, connectTimeout = SLOW_DIAL_MS } = this.#options;
    if (this.#isClosed) return Promise.reject(new ClosedError(owner));
    const target = this.#targets.get(address) ?? { address, since: clock.now(), dials: [] };
    this.#targets.set(address, target);
    return new Promise((resolve, reject) => {
      target.waiter?.reject(new UnavailableError(`${address} is being dialled again`, 'not_applied'));
      target.waiter = { resolve, reject };
      target.timer?.cancel();
      target.timer = clock.setTimer(connectTimeout, () => this.#timeOut(target));
      if (target.dials.length >= MAX_DIALS_PER_ADDRESS) target.dials.splice(1, 1)[0]?.abort();
      void this.#dial(target, early);
    });
  }

  async #dial(target: Target, early: readonly EarlyCall[]): Promise<void> {
    const { transport, onLate } = this.#options;
    const dial = new AbortController();
    const { signal } = dial;
    target.dials.push(dial);
    let connection: ClientConnection;
    try {
      const options = { signal, isBounded: true, ...(transport.sendsEarly === true && { early }) };
      connection = await transport.connect(target.address, options);
    } catch (error) {
      if (!signal.aborted) this.#end(target, dial)?.reject(error);
      return;
    }
    // No call depends on the connection of an aborted dial, so a failure to close it does not matter.
    if (signal.aborted) return connection.close().catch(() => undefined);
    const waiter = this.#end(target, dial);
    if (waiter === undefined) onLate(target.address, connection);
    else waiter.resolve(connection);
  }

  #timeOut(target: Target): void {
    const { clock, connectTimeout } = this.#options;
    if (connectTimeout !== undefined) {
      this.#end(target)?.reject(new UnavailableError(noResponse(target.address, connectTimeout), 'not_applied'));
      return;
    }
    target.waiter?.reject(new SlowDialError(target.address, clock.now() - target.since));
    target.waiter = undefined;
    target.timer = clock.setTimer(LINGER_MS, () => this.#end(target));
  }

  /** Aborts all dials except `finished`. @returns the waiter, which the caller must settle. */
  #end(target: Target, finished?: AbortController): Waiter | undefined {
    this.#targets.delete(target.address);
    target.timer?.cancel();
    for (const dial of target.dials) if (dial !== finished) dial.abort();
    return target.waiter;
  }

  /** Aborts all dials, and refuses further ones. */
  close(): void {
    this.#isClosed = true;
    for (const target of this.#targets.values()) this.#end(target)?.reject(new ClosedError(this.#options.owner));
  }
}

function noResponse(address: string, milliseconds: number): string {
  return `${address} has not answered for ${milliseconds} ms`;
}
