import { ends, until } from '@lolraft/tool-process-kit';
import type { Nodes } from '../support/nodes.js';
import { Payer } from '../support/payer.js';

/** New connections and watches all the time, so that a leak of either shows. */
const CLICKS_PER_CONNECTION = 50;

/** Users with these names at each node. */
export class Load {
  readonly payers: readonly Payer[];
  readonly #end = new AbortController();
  readonly #runs: Promise<void>[] = [];

  constructor({ nodes }: Nodes, ...names: readonly string[]) {
    this.payers = nodes.flatMap(({ id, httpPort }) => names.map((name) => new Payer(name + id, id, httpPort)));
    for (const payer of this.payers) payer.clicksPerConnection = CLICKS_PER_CONNECTION;
  }

  /** Fires with the first error that a user sees. */
  get signal(): AbortSignal {
    return this.#end.signal;
  }

  get writes(): number {
    return this.payers.reduce((sum, { clicks }) => sum + clicks, 0);
  }

  async start(): Promise<void> {
    // One after the other, because hashing many passwords at once takes the threads that write the log.
    for (const payer of this.payers) {
      this.#runs.push(payer.run(this.signal).catch((error: unknown) => this.#end.abort(error)));
      await this.continues([payer]);
    }
  }

  /** Does what a load balancer does when a node's readiness changes. */
  route(id: string, isReady: boolean): void {
    for (const payer of this.payers) if (payer.node === id) payer.mayConnect = isReady;
  }

  /** Waits for more writes of each user whose node is ready. */
  async continues(payers = this.payers): Promise<void> {
    const goals = payers.map(({ clicks, mayConnect }) => (mayConnect ? clicks + 2 : 0));
    await until(
      () => {
        this.signal.throwIfAborted();
        return payers.every(({ clicks }, i) => clicks >= goals[i]!);
      },
      'each user is served',
      30_000,
    );
  }

  /** Ends when each user's node shows exactly the acknowledged writes. */
  async finish(): Promise<void> {
    for (const payer of this.payers) payer.finish();
    await ends(Promise.all(this.#runs), 'each wallet has its clicks');
    this.signal.throwIfAborted();
  }

  /** Ends the users once their nodes are gone. */
  async abort(): Promise<void> {
    this.#end.abort();
    await Promise.all(this.#runs);
  }
}
