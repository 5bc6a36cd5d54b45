// The process of one node in the cluster with many groups. It also generates the load on the groups that it leads.
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { RaftError, RaftHost, type RaftGroup } from '@lolraft/raft-core';
import { WalStorage } from '@lolraft/storage-wal';
import { WsTransport } from '@lolraft/transport-ws';
import { emptyApp } from '../core/empty-app.js';
import { Latencies } from '../load/latencies.js';
import type { NodeResponse, LoadJob, NodeStatus, NodeJob, NodeRequest, Written } from './messages.js';

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

let host: RaftHost | undefined;

const nameOf = (group: number): string => `g${group}`;

async function start({ id, members, groups, folder }: NodeJob): Promise<void> {
  const address = members.find((member) => member.id === id)?.address ?? '';
  host = await RaftHost.start({
    id,
    cluster: { name: 'bench', token: 'groups' },
    initial: 'new',
    members,
    groups: Object.fromEntries(Array.from({ length: groups }, (_, i) => [nameOf(i), { app: { ...emptyApp } }])),
    transport: new WsTransport({ listen: address.replace('ws://', '') }),
    storage: await WalStorage.open(folder),
    consensus: { rest: true },
  });
}

function serves({ consensusState: { leadership, commitIndex } }: RaftGroup): boolean {
  return leadership !== undefined && commitIndex >= leadership.termStart;
}

function status(withGarbage: boolean): NodeStatus {
  if (!withGarbage) collect();
  const serving = [...(host?.groups.values() ?? [])].filter(serves).length;
  const { rss, heapUsed, arrayBuffers } = process.memoryUsage();
  return { serving, rss, live: heapUsed + arrayBuffers };
}

async function load({ groups, open, valueBytes, duration }: LoadJob): Promise<Written> {
  const value = new Uint8Array(valueBytes);
  const end = performance.now() + duration;
  const latencies = new Latencies();
  const errors: Record<string, number> = {};
  let writes = 0;
  const write = async (group: RaftGroup): Promise<void> => {
    for (let now = performance.now(); now < end; now = performance.now()) {
      try {
        await group.write(value);
        latencies.record(performance.now() - now);
        // The rate is divided by `duration`, and thousands of calls may still be open at its end.
        if (performance.now() <= end) writes++;
      } catch (error) {
        if (!(error instanceof RaftError)) throw error;
        errors[error.code] = (errors[error.code] ?? 0) + 1;
        // Another node leads the group now.
        if (error.code === 'NOT_LEADER') return;
      }
    }
  };
  const busy = Array.from({ length: groups }, (_, i) => host?.group(nameOf(i)) ?? []).flat();
  const calls = busy.filter(serves).flatMap((group) => Array.from({ length: open }, () => group));
  await Promise.all(calls.map(write));
  return { writes, p99: latencies.summary().p99, errors };
}

async function handle(request: NodeRequest): Promise<NodeResponse> {
  switch (request.type) {
    case 'start':
      await start(request.job);
      return { type: 'done' };
    case 'look':
      return { type: 'done', look: status(!request.collect) };
    case 'load':
      return { type: 'done', written: await load(request.job) };
    case 'close':
      await host?.close();
      setImmediate(() => process.disconnect?.());
      return { type: 'done' };
  }
}

// The `disconnect` event also fires if the parent process dies.
process.once('disconnect', () => process.exit());
process.on('message', (request: NodeRequest) => {
  void handle(request)
    .catch((error: unknown): NodeResponse => {
      return { type: 'failed', message: error instanceof Error ? (error.stack ?? error.message) : String(error) };
    })
    .then((result) => process.send?.(result));
});
