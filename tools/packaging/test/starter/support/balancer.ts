import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { Nodes } from './nodes.js';

/** A load balancer for one user, which can lose responses. */
export class Balancer implements Disposable {
  /** New connections go to this node, or to any other while it is down. */
  preferred = 'n1';
  /** What the nodes have sent since `loseResponses`, and the browser has not received. */
  lost = '';
  /** Whether new connections fail, until `moveTo`. A page that gets no responses reconnects after some seconds. */
  isClosed = false;
  readonly #nodes: Nodes;
  readonly #server = createServer((browser) => (this.isClosed ? browser.destroy() : this.#forward(browser)));
  readonly #open = new Map<Socket, Socket>();

  constructor(nodes: Nodes) {
    this.#nodes = nodes;
  }

  /** Returns the URL of the page. */
  async listen(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Ends the open connections, so that the page reconnects to this node. */
  moveTo(id: string): void {
    this.preferred = id;
    this.isClosed = false;
    for (const browser of this.#open.keys()) browser.destroy();
  }

  /** The open connections still deliver requests, but no responses. */
  loseResponses(): void {
    this.lost = '';
    for (const [browser, node] of this.#open) {
      node.unpipe(browser);
      node.on('data', (bytes) => (this.lost += bytes.toString())).resume();
    }
  }

  #forward(browser: Socket): void {
    const preferred = this.#nodes.node(this.preferred);
    const target = [preferred, ...this.#nodes.nodes].find(({ process }) => process?.isRunning) ?? preferred;
    const node = connect(target.httpPort, '127.0.0.1');
    this.#open.set(browser, node);
    const close = (): void => {
      this.#open.delete(browser);
      browser.destroy();
      node.destroy();
    };
    // Resets are expected, because the test kills nodes.
    for (const socket of [browser, node]) socket.on('error', close).on('close', close);
    browser.pipe(node).pipe(browser);
  }

  [Symbol.dispose](): void {
    this.#server.close();
    for (const browser of this.#open.keys()) browser.destroy();
  }
}
