import { KvsClient, type Watch, type WatchedKeys } from '@lolraft/kvs-client';
import { WsClientTransport } from '@lolraft/transport-ws';
import type { Cluster } from '../cluster/cluster.js';
import { processUsage } from '../cluster/usage.js';
import { Latencies, type LatencySummary } from '../load/latencies.js';

/** Concurrent puts. */
const OPEN_PUTS = 16;
const POLL_MS = 20;
const DIALS = 4;
/** How long to wait for the remaining events after the last put. */
const TIMEOUT_MS = 120_000;
const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** The watches that are active while keys `key/0` to `key/<keys - 1>` are put round-robin. */
export interface WatchScenario {
  readonly name: string;
  readonly watches: readonly WatchedKeys[];
  /** The number of watches on all keys that stop reading after the first event. */
  readonly stuck: number;
  readonly keys: number;
  /** Events of each put, for all readers together. */
  readonly eventsPerPut: number;
}

export interface WatchMeasurement {
  readonly name: string;
  readonly watchers: number;
  readonly puts: number;
  readonly events: number;
  /** Microseconds of CPU of all servers for each put, with its events. */
  readonly serverCpu: number;
  /** CPU microseconds per put of the client, which both writes and watches. */
  readonly clientCpu: number;
  /** Milliseconds from the call of a put to its events. */
  readonly delay: LatencySummary;
  /** The largest resident memory of any node at the end, in bytes. */
  readonly rss: number;
}

/** Seconds of CPU that the servers have used. */
function cpuOf({ nodes }: Cluster): number {
  return nodes.reduce((sum, { pid }) => sum + (processUsage(pid)?.cpu ?? NaN), 0);
}

/** Puts for `duration` seconds while the watches run, and waits for every event. @throws if an event is missing. */
export async function measureWatches(
  cluster: Cluster,
  scenario: WatchScenario,
  { clients, duration }: { readonly clients: number; readonly duration: number },
): Promise<WatchMeasurement> {
  const transport = new WsClientTransport();
  const endpoints = cluster.nodes.map(({ address }) => address);
  const all = Array.from({ length: clients + 1 }, () => new KvsClient({ transport, endpoints, timeout: 60_000 }));
  const [writer, ...readers] = all as [KvsClient, ...KvsClient[]];
  const delays = new Latencies();
  const failures: unknown[] = [];
  let isMeasured = false;
  let received = 0;
  const read = async (watch: Watch): Promise<void> => {
    for await (const change of watch) {
      received++;
      if (isMeasured && change.type === 'put')
        delays.record(performance.now() - Number(decoder.decode(change.value).trim()));
    }
  };
  let next = 0;
  const put = async (): Promise<void> => {
    const value = encoder.encode(String(performance.now()).padEnd(256));
    await writer.put(`key/${next++ % scenario.keys}`, value);
  };
  const allReceived = async (): Promise<void> => {
    for (const end = performance.now() + TIMEOUT_MS; received < next * scenario.eventsPerPut; ) {
      if (failures.length > 0) throw failures[0];
      if (performance.now() > end)
        throw new Error(`${scenario.name}: ${received} events of ${next * scenario.eventsPerPut}`);
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
  };
  try {
    const fromRevision = (await writer.stats()).revision + 1;
    // Connect before measuring, a few at a time: connecting all at once could exceed the connect timeout.
    for (let i = 0; i < readers.length; i += DIALS)
      await Promise.all(readers.slice(i, i + DIALS).map((client) => client.stats()));
    for (const [i, keys] of scenario.watches.entries()) {
      const client = readers[i % readers.length] as KvsClient;
      read(client.watch(keys, { fromRevision })).catch((error: unknown) => failures.push(error));
    }
    const stuck = Array.from({ length: scenario.stuck }, (_, i) =>
      (readers[i % readers.length] as KvsClient).watch('all', { fromRevision }).next(),
    );
    // Once every watch has received an event, all are established.
    while (next < scenario.keys) await Promise.all(Array.from({ length: Math.min(256, scenario.keys - next) }, put));
    await allReceived();
    await Promise.all(stuck);

    isMeasured = true;
    const before = { put: next, events: received, cpu: cpuOf(cluster), own: process.cpuUsage() };
    const end = performance.now() + duration * 1_000;
    const loop = async (): Promise<void> => {
      while (performance.now() < end) await put();
    };
    await Promise.all(Array.from({ length: OPEN_PUTS }, loop));
    await allReceived();
    const own = process.cpuUsage(before.own);
    const puts = next - before.put;
    return {
      name: scenario.name,
      watchers: scenario.watches.length + scenario.stuck,
      puts,
      events: received - before.events,
      serverCpu: (1e6 * (cpuOf(cluster) - before.cpu)) / puts,
      clientCpu: (own.user + own.system) / puts,
      delay: delays.summary(),
      rss: Math.max(...cluster.nodes.map(({ pid }) => processUsage(pid)?.rss ?? NaN)),
    };
  } finally {
    await Promise.all(all.map((client) => client.close()));
  }
}

/** The scenarios to compare for a number of watchers. */
export function watchScenarios(watchers: number): WatchScenario[] {
  const own = Array.from({ length: watchers }, (_, i) => ({ key: `key/${i}` }));
  const same = own.map(() => ({ prefix: 'key/' }));
  return [
    { name: 'nobody watches', watches: [], stuck: 0, keys: watchers, eventsPerPut: 0 },
    { name: 'each watches a key', watches: own, stuck: 0, keys: watchers, eventsPerPut: 1 },
    { name: '...and one more does not read', watches: own, stuck: 1, keys: watchers, eventsPerPut: 1 },
    { name: 'all watch all keys', watches: same, stuck: 0, keys: 10, eventsPerPut: watchers },
  ];
}
