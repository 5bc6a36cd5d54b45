import {
  ClosedError,
  type LocalIdentity,
  type NodeId,
  type PeerEnvelope,
  type PeerIdentity,
  type Transport,
  type TransportCapabilities,
  type TransportHandlers,
} from '@lolraft/raft-core';
import { redialTimeOf } from './network-settings.js';
import type { SimProcess } from '../kernel/process.js';
import type { SimNetwork, Station } from './sim-network.js';

function withoutRest<T extends PeerIdentity>({
  rests: _,
  responds: __,
  ...identity
}: T): Omit<T, 'rests' | 'responds'> {
  return identity;
}

function hidingPeerRest(handlers: TransportHandlers): TransportHandlers {
  return {
    ...handlers,
    onPeerUp: (peer) => {
      handlers.onPeerUp(withoutRest(peer));
    },
  };
}

/** A host's transport on the simulated network, for one incarnation. Clients call the simulated host directly. */
export class SimTransport implements Transport {
  readonly capabilities: TransportCapabilities;
  readonly address: string;
  /** If true, `start` fails. */
  isAddressInUse = false;
  /** See `Station.isCopy`. */
  isCopy = false;
  /** @internal What peers get as `PeerIdentity.certificateDate`. The network refuses none, so the hosts have to. */
  certificateDate: number | undefined;
  readonly #network: SimNetwork;
  readonly #process: SimProcess;
  readonly #index: number;
  /** False for a build without rest, which neither announces support nor sees that of its peers. */
  readonly #knowsRest: boolean;
  #station: Station | undefined;
  #closed = false;

  constructor(network: SimNetwork, process: SimProcess, index: number, address: string, knowsRest = true) {
    this.capabilities = { maxMessageBytes: 64 * 1024 * 1024, redialTime: redialTimeOf(network.settings) };
    this.#network = network;
    this.#process = process;
    this.#index = index;
    this.address = address;
    this.#knowsRest = knowsRest;
  }

  async start(identity: LocalIdentity, handlers: TransportHandlers): Promise<void> {
    if (this.#closed) throw new ClosedError('the transport');
    if (this.isAddressInUse) throw new Error(`${this.address} is in use`);
    const [own, ownHandlers] = this.#knowsRest
      ? [identity, handlers]
      : [withoutRest(identity), hidingPeerRest(handlers)];
    const { isCopy, certificateDate } = this;
    this.#station = {
      index: this.#index,
      process: this.#process,
      identity: certificateDate === undefined ? own : { ...own, certificateDate },
      handlers: ownHandlers,
      isCopy,
      peers: new Set(),
    };
    this.#network.attach(this.#station);
  }

  setPeers(peers: ReadonlyMap<NodeId, string>): void {
    if (this.#station !== undefined) this.#network.setPeers(this.#station, new Set(peers.keys()));
  }

  send(to: NodeId, envelopes: readonly PeerEnvelope[]): boolean {
    const station = this.#station;
    return station !== undefined && this.#process.alive && this.#network.send(station, to, envelopes);
  }

  /** Stops sending and receiving. Also called on a crash. */
  detach(): void {
    this.#closed = true;
    if (this.#station !== undefined) this.#network.detach(this.#station);
    this.#station = undefined;
  }

  async close(): Promise<void> {
    this.detach();
  }
}
