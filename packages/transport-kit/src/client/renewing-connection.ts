import type {
  CallOptions,
  ClientConnection,
  InvokeDuplexRequest,
  InvokeItem,
  ResponseEnd,
  ServiceRequest,
  ServiceResponse,
  StreamItem,
  StreamRequest,
} from '@lolraft/raft-core';
import { type ClientDialOptions, DEFAULT_GROUP, RaftError, settleEnd } from '@lolraft/raft-core/client/internal';
import type { Renewals } from '../security/renewals.js';
import type { PipelinedClient } from './pipelined-client.js';

type Dial = (options: ClientDialOptions) => Promise<PipelinedClient>;
type Preparation = Parameters<NonNullable<ClientConnection['onReplacement']>>[0];

/** The time limits for making a replacement, and for which its calls wait behind those of its predecessor. */
const REPLACE_TIMEOUT_MS = 10_000;
const HANDOVER_TIMEOUT_MS = 1_000;
const NOT_ACCEPTED = ['UNAUTHENTICATED', 'PERMISSION_DENIED', 'OVERLOADED', 'UNAVAILABLE', 'ABORTED'];

/** Dials a node. With TLS, the result replaces its socket whenever `renewals` says so. */
export async function connectRenewing(
  renewals: Renewals,
  dial: Dial,
  options: ClientDialOptions,
): Promise<ClientConnection> {
  const { generation } = renewals;
  const first = await dial(options);
  return first.channel.security === undefined ? first : new RenewingConnection(first, generation, renewals, dial);
}

/** New calls move to a replacement once the node has accepted it. Open calls and streams finish where they began. */
class RenewingConnection implements ClientConnection {
  readonly closed: Promise<void>;
  readonly early: ClientConnection['early'];
  readonly #renewals: Renewals;
  readonly #dial: Dial;
  readonly #open = new Set<PipelinedClient>();
  readonly #preparations: Preparation[] = [];
  #current: PipelinedClient;
  #replacing: AbortController | undefined;
  #receivedBefore = 0;
  /** The token of the last call. A node closes a new connection that does not authenticate. */
  #credential: string | undefined;
  #isClosed = false;
  #onClosed: () => void = () => undefined;

  constructor(first: PipelinedClient, generation: number, renewals: Renewals, dial: Dial) {
    this.#renewals = renewals;
    this.#dial = dial;
    this.#current = first;
    this.early = first.early;
    this.closed = new Promise((resolve) => (this.#onClosed = resolve));
    this.#track(first, generation);
  }

  get received(): number {
    return this.#receivedBefore + this.#current.received;
  }

  call(request: ServiceRequest, options?: CallOptions): Promise<ServiceResponse> {
    return this.#use(options).call(request, options);
  }

  callThen(request: ServiceRequest, options: CallOptions, end: ResponseEnd): void {
    // As in `PipelinedClient`, an override of `call` must see every call.
    if (this.call === RenewingConnection.prototype.call) this.#use(options).callThen(request, options, end);
    else settleEnd(this.call(request, options), end);
  }

  stream(request: StreamRequest, options?: CallOptions): AsyncIterable<StreamItem> {
    return { [Symbol.asyncIterator]: () => this.#use(options).stream(request, options)[Symbol.asyncIterator]() };
  }

  duplex(
    request: InvokeDuplexRequest,
    input: AsyncIterable<Uint8Array>,
    options?: CallOptions,
  ): AsyncIterable<InvokeItem> {
    return { [Symbol.asyncIterator]: () => this.#use(options).duplex(request, input, options)[Symbol.asyncIterator]() };
  }

  onReplacement(prepare: Preparation): void {
    this.#preparations.push(prepare);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#replacing?.abort();
    await Promise.all([...this.#open].map((client) => client.close()));
  }

  #use(options: CallOptions | undefined): PipelinedClient {
    this.#credential = options?.credential;
    return this.#current;
  }

  #track(client: PipelinedClient, generation: number): void {
    this.#open.add(client);
    this.#renewals.add(client.channel, () => void this.#replace(client), generation);
    void client.closed.then(() => {
      this.#open.delete(client);
      if (client !== this.#current) return;
      // The owner forgets a closed connection, so nothing of it may stay open.
      this.#replacing?.abort();
      for (const { channel } of this.#open) channel.terminate();
      this.#onClosed();
    });
  }

  async #replace(previous: PipelinedClient): Promise<void> {
    if (previous !== this.#current || this.#replacing !== undefined || this.#isClosed) return;
    const { signal } = (this.#replacing = new AbortController());
    const timer = setTimeout(() => this.#replacing?.abort(), REPLACE_TIMEOUT_MS);
    const { generation } = this.#renewals;
    let next: PipelinedClient | undefined;
    try {
      next = await this.#dial({ signal });
      await this.#probe(next, { signal });
      const commits = [];
      for (const prepare of this.#preparations) commits.push(await prepare(next, signal));
      signal.throwIfAborted();
      // The node reads calls in order, so its response to the probe means that no earlier call can be overtaken.
      previous.handOver(next, this.#probe(previous, { timeout: HANDOVER_TIMEOUT_MS }));
      this.#receivedBefore += previous.received;
      this.#current = next;
      this.#track(next, generation);
      for (const commit of commits) commit?.();
    } catch {
      // The old connection still works, and `Renewals` retries. If it expires first, the owner's dial gets the error.
      void next?.close();
    } finally {
      clearTimeout(timer);
      this.#replacing = undefined;
    }
  }

  /** A node completes the handshake also for a certificate that it does not accept. Only a call shows that. */
  async #probe(client: PipelinedClient, options: CallOptions): Promise<void> {
    const credential = this.#credential;
    try {
      await client.call(
        { type: 'status', group: DEFAULT_GROUP },
        { ...options, ...(credential !== undefined && { credential }) },
      );
    } catch (error) {
      // Other errors, such as that the node lacks this group, come after the access check.
      if (!(error instanceof RaftError) || NOT_ACCEPTED.includes(error.code)) throw error;
    }
  }
}
