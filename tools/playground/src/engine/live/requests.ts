import { RaftClient } from '@lolraft/raft-client';
import { type ClientTransport, type MemberChange, RaftError, UnavailableError } from '@lolraft/raft-core';
import { SimClient, type BaseSimCluster } from '@lolraft/raft-testkit';
import { decodeValue, encodeCommand } from '@lolraft/raft-testkit/internal';
import type { NodeName, RequestView } from '../../model.js';
import { REGISTER } from '../recording/node-reader.js';
import type { Recorder } from '../recording/recorder.js';
import { describeFailure } from './failures.js';
import { DELAY } from './settings.js';

/** The timeout of a client's call, in milliseconds. */
const CALL_TIMEOUT = 1_500;
const CHANGE_TIMEOUT = 3_000;

export function addressOf(node: NodeName): string {
  return `sim:${node}`;
}

/** Makes the user's requests with real clients, and records their results. */
export class Requests {
  readonly #cluster: BaseSimCluster;
  readonly #recorder: Recorder;
  readonly #process: SimClient;
  /** Each client, by the only node that it can reach. The key is undefined for the client that reaches all nodes. */
  readonly #clients = new Map<NodeName | undefined, RaftClient>();
  #lastId = 0;

  constructor(cluster: BaseSimCluster, recorder: Recorder) {
    this.#cluster = cluster;
    this.#recorder = recorder;
    this.#process = new SimClient(cluster, DELAY);
    recorder.traffic.watch(this.#process);
  }

  write(value: number, node: NodeName | undefined): void {
    const ledger = this.#cluster.ledger(0);
    this.#begin({ kind: 'write', text: `write x = ${value}`, value }, node, async (client) => {
      const { index } = await client.write(encodeCommand(this.#cluster.put(REGISTER, value)));
      ledger.acknowledged = Math.max(ledger.acknowledged, index);
      return `committed as entry ${index}`;
    });
  }

  read(node: NodeName | undefined): void {
    const ledger = this.#cluster.ledger(0);
    const { acknowledged } = ledger;
    this.#begin({ kind: 'read', text: 'read x' }, node, async (client) => {
      const { index, value } = await client.read(Uint8Array.of(REGISTER));
      if (index < acknowledged) ledger.violate('stale read', `a read at ${index} after a write at ${acknowledged}`);
      return `x = ${decodeValue(value)}`;
    });
  }

  snapshot(node: NodeName): void {
    this.#begin({ kind: 'admin', text: 'take a snapshot' }, node, async (client) => {
      const { index } = await client.takeSnapshot(addressOf(node));
      return `up to entry ${index}`;
    });
  }

  /** `onEnd` is called after a success and after a failure. */
  change(text: string, change: MemberChange, onEnd?: () => void): void {
    this.#begin({ kind: 'admin', text }, undefined, async (client) => {
      const { index } = await client.changeMembership([change], { timeout: CHANGE_TIMEOUT }).finally(onEnd);
      return `committed as entry ${index}`;
    });
  }

  #begin(
    what: Pick<RequestView, 'kind' | 'text' | 'value'>,
    node: NodeName | undefined,
    call: (client: RaftClient) => Promise<string>,
  ): void {
    const { kernel } = this.#cluster;
    const text = node === undefined ? what.text : `${what.text} at ${node}`;
    const request = { ...what, id: ++this.#lastId, text, startedAt: kernel.now };
    const end = (status: RequestView['status'], result: string): void =>
      this.#recorder.setRequest({ ...request, endedAt: kernel.now, status, result });
    this.#recorder.setRequest({ ...request, endedAt: undefined, status: 'pending', result: '' });
    this.#recorder.addEvent(`The client requests: ${text}`);
    this.#process.run(() => {
      call(this.#client(node)).then(
        (result) => end('ok', result),
        (error: unknown) => {
          if (!(error instanceof RaftError)) kernel.escaped(error);
          else if (what.kind === 'read' || error.outcome === 'not_applied') end('failed', describeFailure(error));
          else end('unknown', `${describeFailure(error)}; outcome unknown`);
        },
      );
    });
  }

  #client(node: NodeName | undefined): RaftClient {
    const members = this.#recorder.timeline.last.nodes.filter(({ membership }) => membership !== 'none');
    const endpoints = node === undefined ? members.map(({ id }) => addressOf(id)) : [addressOf(node)];
    const client =
      this.#clients.get(node) ??
      new RaftClient({
        transport: node === undefined ? this.#process : onlyTo(node, this.#process),
        endpoints,
        clock: this.#process.clock,
        group: this.#cluster.ledger(0).group,
        timeout: CALL_TIMEOUT,
        silence: 300,
        backoff: { min: 60, max: 200 },
        maxDials: this.#cluster.nodes.length,
        // A session would add entries of its own, and its retries would hide what becomes of a single write.
        session: false,
      });
    client.setEndpoints(endpoints);
    this.#clients.set(node, client);
    return client;
  }
}

function onlyTo(node: NodeName, transport: ClientTransport): ClientTransport {
  return {
    connect: (address, options) =>
      address === addressOf(node)
        ? transport.connect(address, options)
        : Promise.reject(
            new UnavailableError(
              `${node} is not an active leader, and this client reaches no other node`,
              'not_applied',
            ),
          ),
  };
}
