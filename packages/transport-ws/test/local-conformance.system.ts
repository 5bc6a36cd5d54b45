import { transportConformance } from '@lolraft/raft-testkit';
import { describe, it } from 'mocha';
import type { WsTransport } from '../src/index.js';
import { createTransport } from './support/conformance.js';

let latest: WsTransport;
const groups = transportConformance({
  create: (settings) => (latest = createTransport(settings)),
  createClient: () => ({ connect: (_address, options) => latest.connectLocally(options) }),
  duplex: true,
  resources: () => process.getActiveResourcesInfo(),
});

describe('a local connection conforms', () => {
  // The first three groups are about listeners and peers.
  for (const { title, cases } of groups.slice(3)) {
    describe(title, () => {
      for (const { title, timeout, run } of cases) it(title, run).timeout(timeout);
    });
  }
});
