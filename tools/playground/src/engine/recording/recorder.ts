import type { Configuration } from '@lolraft/raft-core';
import type { BaseSimCluster } from '@lolraft/raft-testkit';
import type { RequestView } from '../../model.js';
import { NodeReader } from './node-reader.js';
import { reuse, type State } from './state.js';
import { Timeline } from './timeline.js';
import { Traffic } from './traffic.js';

const MAX_EVENTS = 30;
const MAX_REQUESTS = 20;

/** Writes the states of one group of a cluster to a timeline. */
export class Recorder {
  readonly timeline: Timeline;
  readonly traffic: Traffic;
  readonly #cluster: BaseSimCluster;
  readonly #group: number;
  readonly #readers: readonly NodeReader[];
  #events: State['events'] = [];
  #requests: State['requests'] = [];
  /** The configuration of the leader with the highest term so far. */
  #latest: { readonly term: number; readonly configuration: Configuration } | undefined;

  constructor(cluster: BaseSimCluster, group: number, isReplay: boolean) {
    this.#cluster = cluster;
    this.#group = group;
    this.#readers = cluster.nodes.map((node) => new NodeReader(cluster, node, group, isReplay));
    this.traffic = new Traffic(cluster, group, !isReplay);
    this.timeline = new Timeline(this.#read(undefined));
  }

  addEvent(text: string): void {
    this.#events = [...this.#events.slice(1 - MAX_EVENTS), { at: this.#cluster.now, text }];
  }

  /** Adds a request, or replaces the one with its id. */
  setRequest(request: RequestView): void {
    const others = this.#requests.filter(({ id }) => id !== request.id);
    this.#requests = [...others, request].sort((a, b) => a.id - b.id).slice(-MAX_REQUESTS);
  }

  /** Records the present state, unless it looks like the last one. */
  record(): void {
    const { last } = this.timeline;
    const state = reuse(last, this.#read(last));
    if (state !== last) this.timeline.add({ ...state, at: this.#cluster.now });
  }

  #read(last: State | undefined): State {
    const leader = this.#cluster.leader(this.#group)?.group(this.#group)?.consensusState;
    if (leader !== undefined && leader.term >= (this.#latest?.term ?? 0))
      this.#latest = { term: leader.term, configuration: leader.configuration };
    const nodes = this.#readers.map((reader) => reader.read(this.#latest?.configuration));
    return {
      at: last?.at ?? 0,
      messages: reuse(last?.messages, this.traffic.inFlight()),
      nodes: reuse(last?.nodes, nodes),
      cuts: reuse(last?.cuts, this.#cuts()),
      requests: this.#requests,
      events: this.#events,
      violation: this.#cluster.kernel.violation,
    };
  }

  #cuts(): State['cuts'] {
    const { nodes, network } = this.#cluster;
    const cuts = [];
    for (const from of nodes)
      for (const to of nodes) if (network.isCut(from.index, to.index)) cuts.push({ from: from.id, to: to.id });
    return cuts;
  }
}
