import { decodeHelloReply } from '@lolraft/raft-wire';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { Node } from './support/node.js';
import { Raw } from './support/raw.js';

const PROGRAM = fileURLToPath(new URL('support/many-clients-main.js', import.meta.url));
const CLIENTS = Number(process.env['LOL_CLIENTS'] ?? 1_000);
/** The memory limit for an idle client. A quarter of it would suffice. */
const BYTES = 64 * 1024;

/** Bytes on and off the heap that are in use. */
function inUse(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

describe('many clients', function () {
  this.timeout(60_000 + CLIENTS * 20);
  let node: Node;
  let child: ChildProcess | undefined;

  beforeEach(async () => {
    // The limit allows no additional client.
    node = await Node.start('a', { limits: { maxConnections: CLIENTS } });
    node.onCallWith = async () => ({ type: 'query', index: 1, value: new Uint8Array(10) });
  });

  afterEach(async () => {
    child?.kill('SIGKILL');
    await node.close();
  });

  it('each get a response with bounded memory, and one above the limit is refused until they disconnect', async () => {
    const before = inUse();
    child = fork(PROGRAM, [node.address, String(CLIENTS)]);
    const [connected] = (await once(child, 'message')) as [number];
    expect([connected, node.calls]).to.deep.equal([CLIENTS, CLIENTS]);
    const each = (inUse() - before) / CLIENTS;
    console.log(`      ${CLIENTS} clients: ${(each / 1024).toFixed(1)} KiB each`);
    expect(each).to.be.below(BYTES);
    const last = await Raw.client(node.address);
    expect(await last.closed).to.deep.include({ reason: 'too many connections' });
    child.kill('SIGKILL');
    // Retries until there is capacity again, or the test times out.
    for (;;) {
      const raw = await Raw.client(node.address);
      const isRefused = await Promise.race([
        raw.closed.then(() => true),
        until(() => raw.received.length > 0, 'it has a response').then(() => false),
      ]);
      const [reply] = raw.received;
      raw.ws.terminate();
      if (!isRefused && reply !== undefined && decodeHelloReply(reply.bytes).type === 'client') break;
    }
  });
});
