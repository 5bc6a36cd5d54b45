import type { Effect } from '../../src/consensus/effects.js';
import { isJoint, membersOf, type Configuration, type Member } from '../../src/model/configuration.js';
import type { NetNode, Wire } from './net.js';
import { Violation } from './violation.js';

function fail(property: string, detail: string): never {
  throw new Violation(`${property}: ${detail}`);
}

function sameIds(a: readonly Member[], b: readonly Member[]): boolean {
  const ids = new Set<string>(b.map((m) => m.id));
  return a.length === b.length && a.every((m) => ids.has(m.id));
}

function show({ voters, outgoing, learners }: Configuration): string {
  return [voters, outgoing, learners].map((list) => list.map((m) => m.id).join('')).join('/');
}

/** The invariants of membership changes and leadership transfers in a random walk (rules 7, 11, 12). */
export class MembershipProperties {
  /** The newest committed configuration. */
  #last: { readonly index: number; readonly configuration: Configuration };
  /** Members that a committed configuration has left out. */
  readonly #gone = new Set<string>();
  /** Their stores, which never return. */
  readonly #goneStores = new Set<string>();
  /** The removal notices that were sent. */
  #removalNotices: Wire[] = [];
  /** The pending calls, each with its node and, for a transfer, its term. */
  readonly #changes = new Map<number, NetNode>();
  readonly #transfers = new Map<number, { readonly node: NetNode; readonly term: number }>();

  constructor(initial: Configuration) {
    this.#last = { index: 0, configuration: initial };
  }

  requested(node: NetNode, id: number): void {
    this.#changes.set(id, node);
  }

  handsOver(node: NetNode, id: number): void {
    this.#transfers.set(id, { node, term: node.state.term });
  }

  /** Forgets the pending calls of a crashed node. */
  crashed(node: NetNode): void {
    for (const [id, of] of this.#changes) if (of === node) this.#changes.delete(id);
    for (const [id, of] of this.#transfers) if (of.node === node) this.#transfers.delete(id);
  }

  happened(node: NetNode, effects: readonly Effect[]): void {
    for (const effect of effects) {
      if (effect.type === 'membershipChanged' || effect.type === 'membershipRefused') {
        if (!this.#changes.delete(effect.id))
          fail('one response', `${node.id} settles change ${String(effect.id)} again`);
      } else if (effect.type === 'transferFailed') {
        if (!this.#transfers.delete(effect.id))
          fail('one response', `${node.id} settles transfer ${String(effect.id)} again`);
      }
    }
  }

  /** Checks a message as it is sent. */
  sent(wire: Wire, from: NetNode, to: NetNode): void {
    if (wire.message.type === 'memberRemoved') this.#removalNotices.push(wire);
    if (wire.message.type !== 'timeoutNow') return;
    const { state } = from;
    const { lastIndex, lastTerm } = state.log;
    if (wire.message.term !== state.term) fail('rule 12', `${from.id} hands over term ${String(wire.message.term)}`);
    const target = state.configuration.voters.find((m) => m.id === to.id);
    if (target === undefined) fail('rule 12', `${from.id} hands over to ${to.id}, which is not a voter`);
    // The contents of a lost disk cannot be checked.
    if (target.store !== undefined && target.store !== to.store) return;
    const has = to.snapshot.index >= lastIndex || to.disk[lastIndex - 1]?.term === lastTerm;
    if (!has) fail('rule 12', `${from.id} hands over to ${to.id}, which lacks entry ${String(lastIndex)}`);
  }

  /** Called when the first node commits this configuration. */
  committed(index: number, configuration: Configuration): void {
    const before = this.#last.configuration;
    const change = `${show(before)} -> ${show(configuration)}`;
    // The first leader only records the stores of the initial members.
    const names = sameIds(before.voters, configuration.voters) && sameIds(before.outgoing, configuration.outgoing);
    if (this.#last.index === 0 && names) {
      this.#last = { index, configuration };
      return;
    }
    const fits = isJoint(before)
      ? !isJoint(configuration) && sameIds(before.voters, configuration.voters)
      : isJoint(configuration)
        ? sameIds(before.voters, configuration.outgoing)
        : sameIds(before.voters, configuration.voters);
    if (!fits) fail('joint consensus', `${change} at ${String(index)}`);
    const ids = new Set<string>(membersOf(configuration).map((m) => m.id));
    for (const { id, store } of membersOf(before)) {
      if (ids.has(id)) continue;
      this.#gone.add(id);
      if (store !== undefined) this.#goneStores.add(store);
    }
    for (const { store } of configuration.removals ?? []) if (store !== undefined) this.#goneStores.add(store);
    for (const { id, store = '' } of membersOf(configuration))
      if (this.#goneStores.has(store)) fail('removed stores', `${id} is a member again: ${change}`);
    this.#last = { index, configuration };
  }

  check(up: readonly NetNode[], committed: number): void {
    for (const { from, to } of this.#removalNotices)
      if (!this.#gone.has(to)) fail('removal', `${from} notifies ${to} that it was removed`);
    this.#removalNotices = [];
    for (const node of up) {
      const open = node.state.configurations.possibleFrom(committed).filter(({ index }) => index > committed);
      if (open.length > 1)
        fail('one change at a time', `${node.id} holds configurations ${open.map(({ index }) => index).join()}`);
    }
  }

  /** Describes what is still pending after all faults are healed. */
  open(up: readonly NetNode[]): string | undefined {
    const [change] = this.#changes;
    if (change !== undefined) return `change ${String(change[0])} at ${change[1].id} is not settled`;
    for (const [id, { node, term }] of this.#transfers) {
      const { stopped, leadership, term: now } = node.state;
      // If there is a new leader, that determines the result of the transfer.
      if (!stopped && leadership !== undefined && now === term)
        return `transfer ${String(id)} at ${node.id} is not settled`;
    }
    for (const { id, state, store } of up) {
      if (this.#goneStores.has(store)) return `${id} was not notified of its removal`;
      const members = new Set(membersOf(state.configuration).map((m) => m.id));
      for (const peer of state.leadership?.peers.keys() ?? [])
        if (!members.has(peer)) return `${id} still serves ${peer}`;
    }
    return undefined;
  }
}
