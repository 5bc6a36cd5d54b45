// Runs the conformance suite against a custom transport.
import { transportConformance, type TransportSettings } from '@lolraft/raft-testkit';
import { tcpClientTransport, tcpTransport } from './tcp/transport.js';

const create = ({ address, maxQueuedMessages, maxQueuedBytes }: TransportSettings = {}) =>
  tcpTransport({
    ...(address !== undefined && { listen: new URL(address).host }),
    // A short idle timeout, so that the suite can wait for unused connections to close.
    timings: { idleTimeout: 100 },
    limits: {
      ...(maxQueuedMessages !== undefined && { maxQueuedMessages }),
      ...(maxQueuedBytes !== undefined && { maxQueuedBytes, maxQueuedBackgroundBytes: maxQueuedBytes }),
    },
  });

for (const { title, cases } of transportConformance({ create, createClient: tcpClientTransport, duplex: true }))
  for (const each of cases) await each.run().then(() => console.log(`ok: ${title}: ${each.title}`));
