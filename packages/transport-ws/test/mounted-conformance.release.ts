import type { LocalIdentity, TransportHandlers } from '@lolraft/raft-core';
import { transportConformance } from '@lolraft/raft-testkit';
import { freePorts } from '@lolraft/tool-process-kit';
import { beforeEach, describe, it } from 'mocha';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { WsClientTransport, WsTransport, type WsTransportOptions } from '../src/index.js';
import { optionsOf } from './support/conformance.js';

/** A transport together with the web server of its user. */
class WebNode extends WsTransport {
  readonly #server: Server;

  constructor(options: WsTransportOptions) {
    const server = createServer((_request, response) => response.end('web'));
    super({ ...options, server });
    this.#server = server;
  }

  override async start(identity: LocalIdentity, handlers: TransportHandlers): Promise<void> {
    await super.start(identity, handlers);
    await once(this.#server.listen(Number(new URL(this.address).port), '127.0.0.1'), 'listening');
  }

  override async close(): Promise<void> {
    await super.close();
    await new Promise((resolve) => this.#server.close(resolve).closeAllConnections());
  }
}

/** More than any case needs. They are reserved ahead, since `create` cannot wait. */
const SPARE_PORTS = 128;
const ports: number[] = [];

const groups = transportConformance({
  create: ({ address, ...settings } = {}) =>
    new WebNode({ ...optionsOf(settings), advertise: address ?? `ws://127.0.0.1:${ports.pop()}` }),
  createClient: () => new WsClientTransport(),
  duplex: true,
  refusesCopies: true,
  resources: () => process.getActiveResourcesInfo(),
});

describe("WsTransport on its user's server conforms", () => {
  beforeEach(async () => {
    if (ports.length < SPARE_PORTS) ports.push(...(await freePorts(SPARE_PORTS - ports.length)));
  });

  for (const { title, cases } of groups) {
    describe(title, () => {
      for (const { title, timeout, run } of cases) it(title, run).timeout(timeout);
    });
  }
});
