import { on, once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { WebSocket } from 'ws';
import { PASSWORD } from './visitor.js';

export const TOP_UP = 20;
/** Milliseconds between two clicks. It limits the rate, so that a restarted node can catch up on a busy machine. */
const PAUSE = 100;
const WATCH = 'view';

/** The starter's view, with what the deploys add to it. */
export interface Wallet {
  readonly price: number;
  readonly balance: number;
  readonly tips?: number;
}

interface Frame {
  readonly id: string;
  readonly result?: { readonly data?: unknown };
  readonly error?: { readonly data: { readonly retry: boolean } };
}

/** A user at one node, who watches the wallet and adds money. Like the page, it repeats a click with the same key. */
export class Payer {
  /** Whether a load balancer would send new connections to the node. */
  mayConnect = true;
  /** Whether clicks include the field `tip`. It is set once the node's router knows that field. */
  sendsTips = false;
  /** After this many clicks, the user reloads the page. */
  clicksPerConnection = Infinity;
  /** The date at which each click was acknowledged. */
  readonly acknowledgedAt: number[] = [];
  /** Acknowledged clicks with a tip. */
  tips = 0;
  result: unknown;
  wallet: Wallet | undefined;
  readonly name: string;
  readonly node: string;
  readonly #origin: string;
  #click: { readonly key: string; readonly tip: number | undefined } | undefined;
  #isFinishing = false;

  constructor(name: string, node: string, port: number) {
    this.name = name;
    this.node = node;
    this.#origin = `http://127.0.0.1:${port}`;
  }

  /** Acknowledged clicks. At most one more is in flight. */
  get clicks(): number {
    return this.acknowledgedAt.length;
  }

  /** Clicks that were sent. */
  get requested(): number {
    return this.clicks + (this.#click === undefined ? 0 : 1);
  }

  /** Lets `run` resolve once the last click is acknowledged, and shows in the wallet. */
  finish(): void {
    this.#isFinishing = true;
  }

  get #isDone(): boolean {
    return this.#isFinishing && this.#click === undefined && this.wallet?.balance === TOP_UP * this.clicks;
  }

  /** @throws if the user sees an error, or a wrong balance. */
  async run(signal: AbortSignal): Promise<void> {
    this.#isFinishing = false;
    const origin = this.#origin;
    const submit = async (more: object): Promise<string | null> => {
      const body = new URLSearchParams({ name: this.name, password: PASSWORD, ...more });
      const options = { method: 'POST', body, headers: { origin }, redirect: 'manual' } as const;
      return (await fetch(`${origin}/login`, options)).headers.get('set-cookie');
    };
    // After an earlier run, the account exists.
    const cookie = (await submit({ signUp: 'yes' })) ?? (await submit({}));
    const headers = { cookie: cookie ?? expect.fail(`${this.name} cannot log in`) };
    const { id } = (await (await fetch(`${origin}/login`, { headers })).json()) as { id: string };
    while (!this.#isDone) {
      await until(() => this.mayConnect || signal.aborted, `${this.node} is back`, 600_000);
      signal.throwIfAborted();
      const socket = new WebSocket(`${origin}/trpc/${id}`, { origin, headers });
      try {
        await once(socket, 'open');
      } catch (error) {
        if (this.mayConnect) throw error;
        // The node was stopped during the handshake.
        continue;
      }
      await this.#use(socket).finally(() => socket.terminate());
    }
  }

  /** Returns when the connection ends, or after an error that the page would retry. */
  async #use(socket: WebSocket): Promise<void> {
    const acknowledged = TOP_UP * this.clicks;
    socket.send(JSON.stringify({ id: WATCH, method: 'subscription', params: { path: 'view' } }));
    this.#send(socket);
    for await (const [message] of on(socket, 'message', { close: ['close'] })) {
      const text = String(message);
      if (text === 'PING') {
        socket.send('PONG');
        continue;
      }
      const { id, result, error } = JSON.parse(text) as Frame;
      if (error !== undefined) {
        expect(error.data.retry, `${this.name} gets ${text}`).to.equal(true);
        return;
      }
      if (id !== WATCH) {
        this.acknowledgedAt.push(Date.now());
        this.tips += this.#click?.tip ?? 0;
        this.result = result?.data;
        this.#click = undefined;
        await setTimeout(PAUSE);
        if (this.clicks % this.clicksPerConnection === 0) return;
        this.#send(socket);
      } else if (result?.data !== undefined) {
        const least = Math.max(acknowledged, this.wallet?.balance ?? 0);
        this.wallet = result.data as Wallet;
        expect(this.wallet.balance, `the wallet of ${this.name}`).to.be.within(least, TOP_UP * (this.clicks + 1));
      }
      if (this.#isDone) return;
    }
  }

  #send(socket: WebSocket): void {
    if (this.#isFinishing && this.#click === undefined) return;
    const input = (this.#click ??= { key: String(this.clicks), tip: this.sendsTips ? 1 : undefined });
    socket.send(JSON.stringify({ id: input.key, method: 'mutation', params: { path: 'topUp', input } }));
  }
}
