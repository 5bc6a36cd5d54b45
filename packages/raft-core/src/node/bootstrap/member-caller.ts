import { onAbort } from '../../internal/abort.js';
import { RaftError } from '../../model/errors.js';
import type { Clock } from '../../ports/clock.js';
import type { CallOptions, ClientConnection, ClientTransport } from '../../ports/transport.js';
import { SURVEY_TIMEOUT_MS } from '../calls/dialler.js';
import type { MemberOption } from './bootstrap.js';

type MemberCall<T> = (connection: ClientConnection, options: CallOptions) => Promise<T>;

interface MemberCallerOptions {
  readonly members: readonly MemberOption[];
  readonly clients: ClientTransport;
  readonly credential?: string | undefined;
}

export function isDenial(error: unknown): boolean {
  return error instanceof RaftError && (error.code === 'UNAUTHENTICATED' || error.code === 'PERMISSION_DENIED');
}

/**
 * Makes the calls of a node that waits for its cluster. With an access file and without certificates, a member denies
 * the calls of a node that has no token. Such a call is repeated with the token of the operator, so that `init` needs
 * no credential of the nodes. Only listed members get that token.
 */
export class MemberCaller {
  readonly #options: MemberCallerOptions;
  readonly #clock: Clock;
  /** The calls that are under way. With a listener for each, Node would warn of a leak in a large cluster. */
  readonly #calls = new Set<AbortController>();
  #operatorCredential: string | undefined;

  /** @param signal Aborts the calls that are under way. */
  constructor(options: MemberCallerOptions, clock: Clock, signal: AbortSignal) {
    this.#options = options;
    this.#clock = clock;
    onAbort(signal, () => this.#calls.forEach((call) => call.abort()));
  }

  /** Takes the token of a request that the waiting node has admitted. */
  noteRequest(credential: string | undefined): void {
    this.#operatorCredential = credential ?? this.#operatorCredential;
  }

  async call<T>(peer: MemberOption, call: MemberCall<T>, timeout = SURVEY_TIMEOUT_MS): Promise<T> {
    try {
      return await this.#callAs(this.#options.credential, peer, call, timeout);
    } catch (error) {
      const isListed = this.#options.members.includes(peer);
      if (!isDenial(error) || !isListed || this.#operatorCredential === undefined) throw error;
      return await this.#callAs(this.#operatorCredential, peer, call, timeout);
    }
  }

  async #callAs<T>(
    credential: string | undefined,
    peer: MemberOption,
    call: MemberCall<T>,
    timeout: number,
  ): Promise<T> {
    const controller = new AbortController();
    const abort = (): void => controller.abort();
    let timer = this.#clock.setTimer(SURVEY_TIMEOUT_MS, abort);
    this.#calls.add(controller);
    let connection: ClientConnection | undefined;
    try {
      connection = await this.#options.clients.connect(peer.address, { signal: controller.signal });
      // The member is alive. On a long link, the dial alone takes most of the timeout.
      timer.cancel();
      timer = this.#clock.setTimer(timeout, abort);
      return await call(connection, { signal: controller.signal, ...(credential !== undefined && { credential }) });
    } finally {
      timer.cancel();
      this.#calls.delete(controller);
      await connection?.close();
    }
  }
}
