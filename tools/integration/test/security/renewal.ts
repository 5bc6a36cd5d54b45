import { once } from 'node:events';
import { connect } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { checkedTransport } from '@lolraft/raft-client/client/internal';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach } from 'mocha';
import { QUERY, RecordingNode } from './recording-node.js';
import type { TransportUnderTest } from './transports.js';

const SECONDS = 6;

/** Cases with certificates that live for seconds. Call it inside a `describe`. */
export function renewalCases() {
  const authority = new Authority('ours');
  const ca = authority.cert;
  const tlsOf = (id: string, seconds = 3600) => ({ ...authority.issue(id, seconds / 86_400), ca });
  const access = { tokens: [], certificates: [], anonymous: undefined };
  const open: { close(): Promise<void> }[] = [];
  afterEach(() => Promise.all(open.splice(0).map((each) => each.close())));

  /** The node `a` has the peer `b` and the client `c`. The certificates of `short` expire soon. */
  async function setUp(adapter: TransportUnderTest, short: string) {
    const a = await RecordingNode.start(adapter, 'a', { tls: tlsOf('a'), access });
    const b = await RecordingNode.start(adapter, 'b', { tls: tlsOf('b'), access });
    open.push(a.transport, b.transport);
    const client = adapter.client(tlsOf('c'));
    const reload = (seconds?: number) => {
      for (const { id, transport } of [a, b]) if (short.includes(id)) transport.reload({ tls: tlsOf(id, seconds) });
      if (short.includes('c')) client.reload(tlsOf('c', seconds));
    };
    reload(SECONDS);
    const end = Date.now() + SECONDS * 1000;
    b.reach(a);
    const checks = { count: 0 };
    const connection = await checkedTransport(client, undefined, async (): Promise<undefined> => {
      checks.count++;
    }).connect(a.address);
    open.push(connection);
    await until(() => a.up.has(b.id), 'the peers are connected');
    return { a, b, client, connection, reload, end, checks };
  }

  async function follows(adapter: TransportUnderTest, short: string): Promise<void> {
    const { a, b, connection, reload, end, checks } = await setUp(adapter, short);
    reload();
    const traceparent = `00-${'1'.repeat(32)}-${'1'.repeat(16)}-01`;
    let sent = 0;
    const load = async () => {
      while (Date.now() < end + 200)
        await connection.call(QUERY, { traceparent, tracestate: `n=${sent++}` }).then(() => sleep(5));
    };
    await Promise.all([load(), load(), load()]);
    const order = a.calls.filter(({ type }) => type === 'query').map(({ context }) => context.tracestate);
    expect(order.findIndex((each, n) => each !== `n=${n}`)).to.equal(-1);
    expect(checks.count, 'the replacement is checked too').to.be.above(1);
    expect(a.up.has(b.id)).to.equal(true);
    expect([...a.downs, ...b.downs, ...a.refused].join()).not.to.match(/expired|broke/);
  }

  async function ends(adapter: TransportUnderTest, short: string): Promise<void> {
    const { a, b, connection, end } = await setUp(adapter, short);
    await connection.closed;
    // Certificates count whole seconds.
    expect(Date.now()).to.be.above(end - 1500);
    await until(() => !a.up.has(b.id) && !b.up.has(a.id), 'the peers are disconnected');
  }

  async function staysIfRefused(adapter: TransportUnderTest): Promise<void> {
    const { a, client, connection } = await setUp(adapter, '');
    client.reload({ ...new Authority('other').issue('c'), ca });
    await until(() => a.refused.length > 1, 'two replacements are refused');
    await connection.call(QUERY);
  }

  async function drainsPlainGrpc(adapter: TransportUnderTest): Promise<void> {
    const { a } = await setUp(adapter, '');
    const session = connect(`https://127.0.0.1:${a.port}`, tlsOf('c'));
    const headers = { ':method': 'POST', ':path': '/grpc.health.v1.Health/Check', 'content-type': 'application/grpc' };
    await once(session.request(headers).end(Buffer.alloc(5)).resume(), 'end');
    a.transport.reload({ tls: tlsOf('a') });
    await once(session, 'goaway');
    session.destroy();
  }

  return { follows, ends, staysIfRefused, drainsPlainGrpc };
}
