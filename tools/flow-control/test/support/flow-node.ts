// A node in a process of its own, over WebSockets and RocksDB; see flow-control.release.ts.
import { createServer } from 'node:http';
import {
  type AppliedCommand,
  type ConsensusOptions,
  type HostLimits,
  type RaftApp,
  RaftHost,
} from '@lolraft/raft-core';
import { RocksStorage } from '@lolraft/storage-rocksdb';
import { blockLoop } from '@lolraft/tool-process-kit';
import { WsTransport } from '@lolraft/transport-ws';

export interface FlowNodeOptions {
  readonly id: string;
  readonly folder: string;
  /** Serves reports. For the path `/collected`, the node runs a garbage collection first. */
  readonly httpPort: number;
  readonly members: readonly { readonly id: string; readonly address: string }[];
  readonly limits: Partial<HostLimits>;
  readonly consensus: Partial<ConsensusOptions>;
}

export interface FlowReport {
  readonly role: string;
  readonly term: number;
  readonly leader: string | undefined;
  readonly lastIndex: number;
  readonly appliedIndex: number;
  readonly failure: string | undefined;
  /** Elections that this node has seen: changes of term since it started. */
  readonly terms: number;
  /** Current bytes on and off the heap, and the process's peak. */
  readonly memory: number;
  readonly peak: number;
  /** Bytes in flight to each follower. */
  readonly inflight: readonly number[];
}

/** Counts commands. The command `block N` blocks the event loop for N milliseconds. */
class Slow implements RaftApp {
  #count = 0;

  apply(commands: readonly AppliedCommand[]): Uint8Array[] {
    return commands.map(({ payload }) => {
      const [, milliseconds] = /^block (\d+)$/.exec(Buffer.from(payload.subarray(0, 20)).toString()) ?? [];
      if (milliseconds !== undefined) blockLoop(Number(milliseconds));
      this.#count++;
      return new Uint8Array(0);
    });
  }
  query(): Uint8Array {
    return Buffer.from(String(this.#count));
  }
  install(): void {
    this.#count = 0;
  }
}

const { id, folder, httpPort, members, limits, consensus } = JSON.parse(process.argv[2] ?? '') as FlowNodeOptions;
const own = members.find((member) => member.id === id);
const host = await RaftHost.start({
  id,
  cluster: { name: 'flow', token: '' },
  initial: 'new',
  members,
  groups: { main: { app: new Slow() } },
  transport: new WsTransport({ listen: own?.address.replace('ws://', '') ?? '' }),
  storage: await RocksStorage.open(folder, { reserveBytes: 0, writeBufferBytes: 4 * 1024 * 1024 }),
  limits,
  consensus,
});
const group = host.group('main');
let terms = 0;
let term = group.status().term;
host.events.on('state', (state) => {
  if (state.term !== term) terms++;
  term = state.term;
});

function report(collected: boolean): FlowReport {
  const { role, term: current, leader, lastIndex, appliedIndex, failure, peers } = group.status();
  if (collected) (globalThis as { gc?: () => void }).gc?.();
  const { heapUsed, external } = process.memoryUsage();
  return {
    role,
    term: current,
    leader,
    lastIndex,
    appliedIndex,
    failure,
    terms,
    memory: heapUsed + external,
    peak: process.resourceUsage().maxRSS * 1024,
    inflight: peers.map(({ replication }) => replication?.inflightBytes ?? 0),
  };
}

// Without keep-alive, because an idle connection may time out while the process is paused.
createServer(({ url }, response) => {
  response.setHeader('connection', 'close').end(JSON.stringify(report(url === '/collected')));
})
  .listen(httpPort, '127.0.0.1', () => console.log('{"msg":"ready"}'))
  .unref();
process.once('SIGTERM', () => void host.close());
