import {
  classOf,
  type LocalIdentity,
  type MessageClass,
  type NodeId,
  type PeerEnvelope,
  type TransportHandlers,
} from '@lolraft/raft-core';
import { isOnlyKnown, isRunningCopy } from '@lolraft/raft-core/internal';
import { copyEnvelope, describeMessage, termOf, typeNumber } from './copy-envelope.js';
import type { Kernel } from '../kernel/kernel.js';
import type { NetworkSettings } from './network-settings.js';
import type { SimProcess } from '../kernel/process.js';
import type { SimRandom } from '../kernel/random.js';
import { TraceEvent } from '../kernel/trace.js';

/** One incarnation of a host on the network. */
export interface Station {
  readonly index: number;
  readonly process: SimProcess;
  readonly identity: LocalIdentity;
  readonly handlers: TransportHandlers;
  /** Whether its store is a copy of one that another process runs on. */
  readonly isCopy?: boolean;
  peers: ReadonlySet<NodeId>;
}

/** One end of a connection, as its host sees it. */
interface End {
  readonly station: Station;
  /** Between the calls of `onPeerUp` and `onPeerDown`. */
  up: boolean;
  closed: boolean;
  /** The latest arrival time per class, which keeps each class in order. */
  readonly lastArrival: Record<MessageClass, number>;
}

interface Connection {
  readonly ends: readonly [End, End];
  open: boolean;
}

interface Held {
  readonly from: Station;
  readonly to: number;
  readonly envelope: PeerEnvelope;
}

/** @internal Messages that travel together. */
export interface Packet {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly arrivesAt: number;
  /** A message that is removed before the arrival is lost. */
  envelopes: readonly PeerEnvelope[];
}

/** Messages that a test holds back. */
export interface Hold {
  /** The number of held messages. */
  readonly count: number;
  /** Delivers each held message `times` times, even if its connection has closed, and ends the hold. */
  release(times?: number): void;
  /** Drops the held messages and ends the hold. */
  drop(): void;
}

/** Turns sent messages into received ones, which share no memory with them. */
export interface SimCodec {
  transmit(sender: string, envelopes: readonly PeerEnvelope[]): PeerEnvelope[];
}

const COPYING: SimCodec = { transmit: (_sender, envelopes) => envelopes.map(copyEnvelope) };

/** In sending order. */
const CLASSES: readonly MessageClass[] = ['control', 'bulk', 'background'];

type Filter = (from: NodeId, to: NodeId, envelope: PeerEnvelope) => boolean;

/**
 * The network between the hosts: connections that open, break and are redialled, links that are cut in one or both
 * directions, delay, loss, and ordering per message class. Every message passes through the codec.
 *
 * Each node has one address. One more address is for a second process of any node: it dials, and is never dialled.
 */
export class SimNetwork {
  settings: NetworkSettings;
  readonly #kernel: Kernel;
  readonly #random: SimRandom;
  readonly #ids: readonly NodeId[];
  /** The number of addresses. */
  readonly #size: number;
  readonly #wire: SimCodec;
  readonly #stations: (Station | undefined)[];
  readonly #connections = new Map<number, Connection>();
  readonly #dialling: boolean[];
  /** The number of the cut for each cut link, by `from * n + to`; 0 for the others. */
  readonly #cuts: number[];
  #cutNumber = 0;
  readonly #holds = new Set<{ readonly filter: Filter; readonly held: Held[] }>();
  /** Messages that arrived. */
  delivered = 0;
  /** Called for every message that a host sends, whether it arrives or not. */
  onSend: (from: Station, to: NodeId, envelope: PeerEnvelope) => void = () => undefined;
  /** @internal Called before `at` gives up its connection to `former` for another process with the same node id. */
  onDisplace: (at: Station, former: Station, next: Station) => void = () => undefined;
  /** @internal Called for each packet that sets out. */
  onPacket: ((packet: Packet) => void) | undefined;

  constructor(kernel: Kernel, ids: readonly NodeId[], settings: NetworkSettings, codec: SimCodec = COPYING) {
    this.#kernel = kernel;
    this.#random = kernel.random.fork();
    this.#ids = ids;
    this.#size = ids.length + 1;
    this.#wire = codec;
    this.#stations = Array.from({ length: this.#size }, () => undefined);
    const links = this.#size * this.#size;
    this.#dialling = Array.from({ length: links }, () => false);
    this.#cuts = Array.from({ length: links }, () => 0);
    this.settings = settings;
  }

  // ---- hosts ----

  /** @internal The index of the address that belongs to no node. */
  get otherAddress(): number {
    return this.#ids.length;
  }

  attach(station: Station): void {
    this.#stations[station.index] = station;
  }

  /** The host has closed or died. Each peer notices after a delay. */
  detach(station: Station): void {
    if (this.#stations[station.index] !== station) return;
    this.#stations[station.index] = undefined;
    for (const [key, connection] of this.#connections) {
      const own = connection.ends.find((end) => end.station === station);
      if (own === undefined) continue;
      own.closed = true;
      own.up = false;
      this.#break(key, connection, 'the peer is gone');
    }
  }

  setPeers(station: Station, peers: ReadonlySet<NodeId>): void {
    station.peers = peers;
    for (const [key, connection] of this.#connections) {
      const [a, b] = connection.ends;
      const wanted = this.#isDialling(a.station, b.station) || this.#isDialling(b.station, a.station);
      if (!wanted && connection.ends.some((end) => end.station === station))
        this.#break(key, connection, 'no peer any more');
    }
    for (const peer of peers) this.#dial(station.index, this.#ids.indexOf(peer));
  }

  // ---- connections ----

  #key(a: number, b: number): number {
    return Math.min(a, b) * this.#size + Math.max(a, b);
  }

  #isDialling(from: Station, to: Station): boolean {
    return to.index !== this.otherAddress && from.peers.has(to.identity.node);
  }

  #dial(a: number, b: number): void {
    if (b < 0 || a === b) return;
    const key = this.#key(a, b);
    if (this.#dialling[key] === true || this.#connections.get(key)?.open === true) return;
    this.#dialling[key] = true;
    const dialled = (): void => {
      this.#dialling[key] = false;
      this.#dialled(a, b, key);
    };
    this.#kernel.quietly(this.#random.between(this.settings.dialMin, this.settings.dialMax), dialled);
  }

  #dialled(a: number, b: number, key: number): void {
    const first = this.#stations[a];
    const second = this.#stations[b];
    if (first === undefined || second === undefined) {
      // The host that has the other as a peer keeps dialling, because a joining node has no peers and does not dial.
      const caller = first ?? second;
      if (caller?.peers.has(this.#ids[first === undefined ? a : b] as NodeId) === true) this.#dial(a, b);
      return;
    }
    const wanted = this.#isDialling(first, second) || this.#isDialling(second, first);
    if (!wanted || this.#connections.get(key)?.open === true) return;
    if (this.isCut(a, b) || this.isCut(b, a) || !this.#handshake(first, second)) this.#dial(a, b);
    else this.#connect(key, first, second);
  }

  /** Returns whether both hosts accept the connection. */
  #handshake(first: Station, second: Station): boolean {
    if (first.identity.cluster === second.identity.cluster)
      return this.#accepts(first, second) && this.#accepts(second, first);
    for (const [from, to] of [[first, second] as const, [second, first] as const]) {
      const { node } = to.identity;
      if (this.#isDialling(from, to)) this.#notify(from, () => from.handlers.onOtherCluster?.(node, `sim:${node}`));
    }
    return false;
  }

  /** A host keeps one connection for each node id. If it accepts `next`, it gives up the one to another process. */
  #accepts(at: Station, next: Station): boolean {
    const { node } = next.identity;
    const home = this.#ids.indexOf(node);
    if (next.isCopy === true) {
      this.#refuseCopy(at, next, home);
      return false;
    }
    const key = this.#key(at.index, next.index === home ? this.otherAddress : home);
    const rival = this.#connections.get(key);
    const own = rival?.ends.find((end) => end.station === at);
    const former = rival?.ends.find((end) => end !== own)?.station;
    if (rival === undefined || own === undefined || own.closed || former?.identity.node !== node) return true;
    if (rival.open) {
      if (isOnlyKnown(former.identity, next.identity, at.handlers)) return false;
      this.onDisplace(at, former, next);
    }
    this.#down(own, rival, 'replaced');
    this.#break(key, rival, 'replaced');
    return true;
  }

  /**
   * A host refuses a copy if the original responds, and notifies the copy. If the original is silent, a copy is
   * indistinguishable from a restart and nothing is guaranteed, so the copy's dial fails as if the link were cut.
   */
  #refuseCopy(at: Station, copy: Station, home: number): void {
    const original = this.#stations[home];
    if (original === undefined || original.process.blocked) return;
    if (!isRunningCopy(original.identity, copy.identity, copy.index === home)) return;
    if (this.isCut(at.index, home) || this.isCut(home, at.index)) return;
    if (this.#isDialling(at, original) || this.#connections.get(this.#key(at.index, home))?.open === true)
      this.#notify(copy, () => copy.handlers.onOriginalRunning?.(at.identity.node));
  }

  #notify(station: Station, run: () => void): void {
    station.process.input(() => {
      if (this.#stations[station.index] === station) run();
    });
  }

  #connect(key: number, first: Station, second: Station): void {
    const old = this.#connections.get(key);
    // An end that has not noticed yet learns it from the new connection.
    if (old !== undefined) for (const end of old.ends) this.#down(end, old, 'replaced');
    const end = (station: Station): End => {
      const at = this.#kernel.now + this.#delay();
      return { station, up: false, closed: false, lastArrival: { control: at, bulk: at, background: at } };
    };
    const ends = [end(first), end(second)] as const;
    const connection: Connection = { ends, open: true };
    this.#connections.set(key, connection);
    for (const [own, other] of [ends, [ends[1], ends[0]] as const]) {
      this.#kernel.queue.add(own.lastArrival.control, () => {
        own.station.process.input(() => {
          if (own.closed) return;
          own.up = true;
          this.#kernel.trace.add(this.#kernel.now, TraceEvent.PeerUp, own.station.index, other.station.index);
          if (this.#kernel.trace.told) this.#trace(own.station, `connected to ${other.station.identity.node}`);
          own.station.handlers.onPeerUp(other.station.identity);
        });
      });
    }
  }

  /** Breaks a connection. Each end notices after its own delay. */
  #break(key: number, connection: Connection, reason: string): void {
    if (!connection.open) return;
    connection.open = false;
    for (const end of connection.ends) {
      this.#kernel.quietly(this.#random.between(0, this.settings.noticeMax), () => {
        this.#down(end, connection, reason);
      });
    }
    const [a, b] = connection.ends;
    this.#dial(a.station.index, b.station.index);
  }

  #down(end: End, connection: Connection, reason: string): void {
    if (end.closed) return;
    end.closed = true;
    const peer = connection.ends[0] === end ? connection.ends[1] : connection.ends[0];
    end.station.process.input(() => {
      if (!end.up) return;
      end.up = false;
      this.#kernel.trace.add(this.#kernel.now, TraceEvent.PeerDown, end.station.index, peer.station.index);
      if (this.#kernel.trace.told) this.#trace(end.station, `lost ${peer.station.identity.node}: ${reason}`);
      end.station.handlers.onPeerDown(peer.station.identity, reason);
    });
  }

  /** Breaks the connection between two hosts; they dial again. */
  reset(a: number, b: number): void {
    const key = this.#key(a, b);
    const connection = this.#connections.get(key);
    if (connection !== undefined) this.#break(key, connection, 'connection reset');
  }

  // ---- links ----

  isCut(from: number, to: number): boolean {
    return this.#cuts[from * this.#size + to] !== 0;
  }

  /** Drops all messages from `from` to `to`. Their connection times out after a while. */
  cut(from: number, to: number): void {
    if (from === to || this.isCut(from, to)) return;
    const number = ++this.#cutNumber;
    const link = from * this.#size + to;
    this.#cuts[link] = number;
    this.#kernel.quietly(this.settings.silence, () => {
      if (this.#cuts[link] !== number) return;
      const key = this.#key(from, to);
      const connection = this.#connections.get(key);
      if (connection !== undefined) this.#break(key, connection, 'silent for too long');
    });
  }

  heal(from: number, to: number): void {
    this.#cuts[from * this.#size + to] = 0;
    this.#dial(from, to);
  }

  healAll(): void {
    const n = this.#ids.length;
    for (let from = 0; from < n; from++) for (let to = 0; to < n; to++) if (from !== to) this.heal(from, to);
  }

  /** Holds back all further messages that match the filter. */
  hold(filter: Filter): Hold {
    const entry: { filter: Filter; held: Held[] } = { filter, held: [] };
    this.#holds.add(entry);
    return {
      get count() {
        return entry.held.length;
      },
      release: (times = 1) => {
        this.#holds.delete(entry);
        for (const { from, to, envelope } of entry.held.splice(0)) {
          for (let i = 0; i < times; i++) {
            const received = this.#wire.transmit(from.identity.node, [envelope]);
            this.#kernel.quietly(this.#delay(), () => {
              const station = this.#stations[to];
              if (station !== undefined) this.#deliverAsInput(from, station, received);
            });
          }
        }
      },
      drop: () => {
        this.#holds.delete(entry);
        entry.held.length = 0;
      },
    };
  }

  // ---- messages ----

  #delay(): number {
    const { delayMin, delayMax, tailChance, tailMax } = this.settings;
    const delay = this.#random.between(delayMin, delayMax);
    return this.#random.chance(tailChance) ? delay + this.#random.between(0, tailMax) : delay;
  }

  /** The address of the process that `from` currently treats as `peer`. */
  #addressOf(from: Station, peer: NodeId): number {
    const ends = this.#connections.get(this.#key(from.index, this.otherAddress))?.ends;
    const isElsewhere =
      from.index !== this.otherAddress &&
      ends?.every((end) => (end.station === from ? end.up : end.station.identity.node === peer)) === true;
    return isElsewhere ? this.otherAddress : this.#ids.indexOf(peer);
  }

  send(from: Station, peer: NodeId, envelopes: readonly PeerEnvelope[]): boolean {
    const to = this.#addressOf(from, peer);
    for (const envelope of envelopes) {
      this.#kernel.trace.add(
        this.#kernel.now,
        TraceEvent.Send,
        from.index,
        to,
        typeNumber(envelope.message),
        termOf(envelope.message),
      );
      this.onSend(from, peer, envelope);
    }
    const connection = this.#connections.get(this.#key(from.index, to));
    const own = connection?.ends[connection.ends[0].station === from ? 0 : 1];
    if (connection === undefined || own?.station !== from || !own.up) {
      this.#kernel.quietly(0, () => {
        from.process.input(() => {
          from.handlers.onDropped(peer, envelopes.length);
        });
      });
      return false;
    }
    const sent = this.#holds.size === 0 ? envelopes : envelopes.filter((each) => !this.#isHeld(from, peer, to, each));
    for (const each of CLASSES) {
      const some = sent.filter(({ message }) => classOf(message) === each);
      if (some.length > 0) this.#transmit(connection, own, each, this.#wire.transmit(from.identity.node, some));
    }
    return true;
  }

  #isHeld(from: Station, peer: NodeId, to: number, envelope: PeerEnvelope): boolean {
    for (const { filter, held } of this.#holds) {
      if (!filter(from.identity.node, peer, envelope)) continue;
      held.push({ from, to, envelope: copyEnvelope(envelope) });
      return true;
    }
    return false;
  }

  #transmit(connection: Connection, own: End, priority: MessageClass, sent: readonly PeerEnvelope[]): void {
    const { loss, beatLoss = 0, disorder, duplication } = this.settings;
    const other = connection.ends[0] === own ? connection.ends[1] : connection.ends[0];
    const from = own.station;
    const { index } = other.station;
    if (!connection.open || this.isCut(from.index, index)) {
      this.#dropped(from, index, sent);
      return;
    }
    let envelopes = sent;
    if (loss + beatLoss > 0) {
      const lost = sent.filter(({ message }) =>
        this.#random.chance(message.type === 'hostBeat' && message.awake.length > 0 ? loss + beatLoss : loss),
      );
      if (lost.length > 0) {
        this.#dropped(from, index, lost);
        envelopes = sent.filter((envelope) => !lost.includes(envelope));
        if (envelopes.length === 0) return;
      }
    }
    let at = this.#kernel.now + this.#delay();
    if (!this.#random.chance(disorder)) at = Math.max(at, other.lastArrival[priority]);
    other.lastArrival[priority] = Math.max(at, other.lastArrival[priority]);
    this.#arrive(at, from, other, envelopes);
    if (this.#random.chance(duplication))
      this.#arrive(at + this.#delay(), from, other, this.#wire.transmit(from.identity.node, envelopes));
  }

  #arrive(at: number, from: Station, end: End, sent: readonly PeerEnvelope[]): void {
    const packet: Packet = { from: from.identity.node, to: end.station.identity.node, arrivesAt: at, envelopes: sent };
    this.onPacket?.(packet);
    this.#kernel.queue.add(at, () => {
      const { envelopes } = packet;
      if (envelopes.length === 0) return;
      if (end.closed || this.isCut(from.index, end.station.index)) {
        this.#dropped(from, end.station.index, envelopes);
        return;
      }
      end.station.process.input(() => {
        // The connection may have closed while the host was blocked.
        if (end.up) this.#deliver(from, end.station, envelopes);
      });
    });
  }

  #deliverAsInput(from: Station, to: Station, envelopes: readonly PeerEnvelope[]): void {
    to.process.input(() => {
      this.#deliver(from, to, envelopes);
    });
  }

  #deliver(from: Station, to: Station, envelopes: readonly PeerEnvelope[]): void {
    const { trace } = this.#kernel;
    this.delivered += envelopes.length;
    this.#kernel.inputs += envelopes.length - 1;
    for (const { group, message } of envelopes) {
      trace.add(this.#kernel.now, TraceEvent.Deliver, to.index, from.index, typeNumber(message), termOf(message));
      if (trace.told) this.#trace(to, `<- ${from.identity.node} ${group} ${describeMessage(message)}`);
    }
    to.handlers.onMessages(from.identity, envelopes);
  }

  #dropped(from: Station, to: number, envelopes: readonly PeerEnvelope[]): void {
    const { trace, now } = this.#kernel;
    for (const { group, message } of envelopes) {
      trace.add(now, TraceEvent.Drop, from.index, to, typeNumber(message), termOf(message));
      if (trace.told)
        this.#trace(
          from,
          `lost on the way to ${this.#ids[to] ?? 'a second process'}: ${group} ${describeMessage(message)}`,
        );
    }
  }

  #trace(station: Station, line: string): void {
    const mark = station.index === this.otherAddress ? "'" : '';
    this.#kernel.trace.tell(this.#kernel.now, station.identity.node + mark, line);
  }
}
