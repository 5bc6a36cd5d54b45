import { rejects } from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { RaftClient } from '@lolraft/raft-client';
import { readMetrics } from '@lolraft/raft-metrics/client';
import { until } from '@lolraft/tool-process-kit';
import { GrpcClientTransport } from '@lolraft/transport-grpc';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { PROGRAM } from '../support/program.js';
import { SingleNode } from './support/serve.js';

const run = promisify(execFile);

describe('a node with a gRPC address', function () {
  this.timeout(300_000);

  it('is served and called over gRPC by the same commands', async () => {
    await using node = await SingleNode.create('grpc');
    await node.start();
    const kvs = async (...args: string[]) =>
      (await run(process.execPath, [PROGRAM, ...args, '--endpoints', node.address, '--timeout', '2m'])).stdout;
    expect(await kvs('put', 'greeting', 'hello')).to.match(/^revision \d+\n$/);
    expect(await kvs('get', 'greeting')).to.equal('hello\n');
    // `kvs status` waits two seconds for each node, and a node on a busy machine may take longer.
    await until(
      () =>
        kvs('status').then(
          (output) => output.includes(node.address),
          () => false,
        ),
      'it shows its status',
    );
    // The metrics are available over gRPC too, without an HTTP server.
    await using client = new RaftClient({ transport: new GrpcClientTransport(), endpoints: [node.address] });
    const { families } = await readMetrics(client, { prefixes: ['lol_raft_role', 'lol_raft_proposals_total'] });
    const values = families.map(({ metric, series }) => [
      metric.name,
      series.filter((one) => 'value' in one && one.value > 0),
    ]);
    expect(values[0]).to.deep.equal(['lol_raft_role', [{ labels: { group: 'main', role: 'leader' }, value: 1 }]]);
    expect(values[1]?.[1]).to.have.length(1);
    await rejects(client.follow().next(), { code: 'INVALID_ARGUMENT', message: /private/ });
  });
});
