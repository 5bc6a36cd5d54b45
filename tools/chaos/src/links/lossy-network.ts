import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { ClientTransport } from '@lolraft/raft-core';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { type Command, ServerProcess, until } from '@lolraft/tool-process-kit';
import { GrpcClientTransport } from '@lolraft/transport-grpc';
import { WsClientTransport } from '@lolraft/transport-ws';
import { Links } from './links.js';
import { checkNetworkIsUnused, execute } from './namespaces.js';
import type { Endpoint, Network, Scheme } from './network.js';

/** Milliseconds from a host to the bridge, one way. A round trip between two nodes takes four times that. */
const DELAY = 10;
const JITTER = 2;
const LOSS_PERCENT = 1;
/** The subnet exists only inside the namespaces. Clients have the address 1, on the bridge. */
const SUBNET = '10.77.0';
const PORT = 7001;
const PROBES = 10;
const CERTIFICATE_DAYS = 30;

/** Packets are dropped on arrival, because a sender's TCP would notice a drop in its own kernel. */
const RULES = `table ip chaos {
  counter arrived {}
  counter lost {}
  chain cuts {}
  chain input {
    type filter hook input priority 0;
    iif lo accept
    jump cuts
    counter name arrived
    numgen random mod 100 < ${LOSS_PERCENT} counter name lost drop
  }
}`;
/** A broken link lets resets pass, because they end the connection at its other end. */
const CUT_ACTIONS = { open: 'return', held: 'drop', broken: 'tcp flags & rst == 0 reject with tcp reset' };

interface Host {
  readonly id: string;
  readonly ip: string;
  readonly launcher: Command;
  /** The current rules of the chain `cuts`. */
  cuts: string;
}

/** What was measured on the link of one host. */
export interface LinkReport {
  readonly id: string;
  /** Packets that arrived outside of cuts, and those of them that were dropped. */
  readonly packets: number;
  readonly lost: number;
  /** The shortest round trip from the clients, in milliseconds. */
  readonly roundTrip: number;
}

/** @throws if the link did not both drop and delay packets, so that the run has proved nothing. */
export function checkLinkReport({ id, packets, lost, roundTrip }: LinkReport): void {
  if (!(lost > 0)) throw new Error(`the link of ${id} has lost none of ${packets} packets`);
  if (roundTrip < 2 * (DELAY - JITTER)) throw new Error(`the link of ${id} has a round trip of only ${roundTrip} ms`);
}

function temporaryFile(name: string, content: string): string {
  const file = path.join(tmpdir(), name);
  writeFileSync(file, content, { mode: 0o600 });
  return file;
}

/** Milliseconds of the fastest TCP handshake with the node. */
async function roundTripTo({ ip }: Host): Promise<number> {
  let fastest = Infinity;
  for (let i = 0; i < PROBES; i++) {
    const start = performance.now();
    const socket = connect(PORT, ip);
    await once(socket, 'connect');
    fastest = Math.min(fastest, performance.now() - start);
    socket.destroy();
  }
  return Math.round(fastest);
}

function readCounter({ launcher }: Host, name: string): number {
  return Number(/packets (\d+)/.exec(execute([...launcher, 'nft', `list counter ip chaos ${name}`]))?.[1]);
}

/**
 * Gives each node a network namespace, a certificate, and a link that delays and loses packets. The delay comes from
 * VDE's `wirefilter`, because not every kernel has netem. It works only under `rerunIsolated`.
 */
export class LossyNetwork implements Network {
  readonly links = new Links();
  readonly transport: ClientTransport;
  readonly #scheme: Scheme;
  readonly #authority = new Authority('chaos', CERTIFICATE_DAYS);
  readonly #hosts: Host[] = [];
  readonly #wires: ServerProcess[] = [];

  constructor(scheme: Scheme) {
    checkNetworkIsUnused();
    this.#scheme = scheme;
    // The nodes have no access file, so they demand a certificate.
    const tls = { ca: this.#authority.cert, ...this.#authority.issueFor('client', CERTIFICATE_DAYS) };
    this.transport = scheme === 'ws' ? new WsClientTransport({ tls }) : new GrpcClientTransport({ tls });
    // Without its own MAC address, a bridge changes it when it gets a port.
    execute(['ip', 'link', 'add', 'br0', 'address', '02:00:00:00:00:01', 'up', 'type', 'bridge']);
    execute(['ip', 'address', 'add', `${SUBNET}.1/24`, 'dev', 'br0']);
    execute(['ip', 'link', 'set', 'lo', 'up']);
    execute(['nft', RULES]);
    this.links.onChange(() => this.#applyCuts());
  }

  async attach(id: string): Promise<Endpoint> {
    const namespace = `--net=${temporaryFile(`${id}.net`, '')}`;
    execute(['unshare', namespace, 'ip', 'link', 'set', 'lo', 'up']);
    const host: Host = { id, ip: `${SUBNET}.${this.#hosts.length + 2}`, launcher: ['nsenter', namespace], cuts: '' };
    this.#hosts.push(host);
    await this.#connect(host);
    const { cert, key } = this.#authority.issueForHost(id, host.ip, CERTIFICATE_DAYS);
    const flags = Object.entries({ cert, key, ca: this.#authority.cert }).flatMap(([name, pem]) => [
      `--tls-${name}`,
      temporaryFile(`${id}-${name}.pem`, pem),
    ]);
    return { address: `${this.#scheme}s://${host.ip}:${PORT}`, flags, launcher: host.launcher };
  }

  /** Measures each link. The nodes must be listening. @throws unless each has delayed and lost packets. */
  async verify(): Promise<LinkReport[]> {
    this.#checkWires();
    const reports: LinkReport[] = [];
    for (const host of this.#hosts) {
      const [packets, lost] = [readCounter(host, 'arrived'), readCounter(host, 'lost')];
      reports.push({ id: host.id, packets, lost, roundTrip: await roundTripTo(host) });
    }
    reports.forEach(checkLinkReport);
    return reports;
  }

  async close(): Promise<void> {
    await Promise.all(this.#wires.map((wire) => wire.stop('SIGKILL')));
  }

  /** Joins a tap device of the host to one on the bridge, through a VDE switch and a `wirefilter`. */
  async #connect({ id, ip, launcher }: Host): Promise<void> {
    const hub = path.join(tmpdir(), `${id}.vde`);
    execute([...launcher, 'ip', 'tuntap', 'add', 'eth0', 'mode', 'tap']);
    execute([...launcher, 'ip', 'address', 'add', `${ip}/24`, 'dev', 'eth0']);
    execute([...launcher, 'ip', 'link', 'set', 'eth0', 'up']);
    execute([...launcher, 'nft', RULES]);
    execute(['ip', 'tuntap', 'add', id, 'mode', 'tap']);
    execute(['ip', 'link', 'set', id, 'master', 'br0', 'up']);
    await this.#startWire(id, [...launcher, 'vde_switch', '--hub', '--tap', 'eth0', '--sock', hub]);
    await until(() => {
      this.#checkWires();
      return existsSync(path.join(hub, 'ctl'));
    }, `the switch of ${id} listens`);
    await this.#startWire(id, ['wirefilter', '-v', `${hub}:tap://${id}`, '-d', `${DELAY}+${JITTER}`]);
  }

  async #startWire(id: string, command: Command): Promise<void> {
    // VDE's programs exit at the end of their input. A FIFO that is also open for writing never ends.
    const input = path.join(tmpdir(), `wire-${this.#wires.length}`);
    const args = ['-c', 'mkfifo "$0" && exec "$@" <>"$0"', input, ...command];
    this.#wires.push(await ServerProcess.start(`the link of ${id}`, 'sh', args, `${input}.log`));
  }

  #checkWires(): void {
    for (const wire of this.#wires) wire.check();
  }

  #applyCuts(): void {
    this.#checkWires();
    for (const host of this.#hosts) {
      const cuts = this.#hosts
        .map(({ id, ip }) => `add rule ip chaos cuts ip saddr ${ip} ${CUT_ACTIONS[this.links.state(id, host.id)]}`)
        .join('; ');
      if (cuts !== host.cuts) execute([...host.launcher, 'nft', `flush chain ip chaos cuts; ${cuts}`]);
      host.cuts = cuts;
    }
  }
}
