import type { Command, Quotas, RequestId, Result, SessionId, Token, Want } from '../../../src/index.js';
import { DEFAULT_QUOTAS, FORMER_QUOTAS, MAX_NAMESPACES, MAX_STAKE_REQUESTS } from '../../../src/machine/index.js';

/** A holder of an object if it has a token; otherwise a waiter. */
export interface ModelStake {
  readonly session: SessionId;
  want: Want;
  token: number;
  requests: RequestId[];
  leaves: RequestId[];
}

interface ModelObject {
  readonly namespace: string;
  readonly name: string;
  readonly want: Want;
  /** The holders and waiters, in the order of arrival. */
  stakes: ModelStake[];
}

interface Member {
  readonly namespace: string;
  readonly owner: string;
  readonly ttlMs: number;
  epoch: number;
  floor: number;
  /** The results of finished requests. Live requests belong to a `ModelStake`. */
  over: Map<RequestId, Result>;
}

const bytes = (text: string): number => Buffer.byteLength(text);
const sizeOf = (want: Want): number =>
  want.kind === 'semaphore' ? want.permits : want.kind === 'barrier' ? want.parties : 1;
const quota = (which: Extract<Result, { type: 'quotaExceeded' }>['which'], limit: number): Result => ({
  type: 'quotaExceeded',
  which,
  limit,
});

/**
 * A reference model of the lock service, as simple as possible. It scans lists, and recomputes every count instead of
 * maintaining it.
 */
export class Naive {
  readonly sessions = new Map<SessionId, Member>();
  readonly quotas = new Map<string, Quotas>();
  objects: ModelObject[] = [];
  isUpgraded = false;

  apply(command: Command, index: number, term: number): Result {
    const result = this.#apply(command, index, term);
    for (const object of this.objects) this.#advance(object, index);
    this.objects = this.objects.filter(({ stakes }) => stakes.length > 0);
    if (('want' in command || command.type === 'leave') && result.type === 'queued')
      return this.stateOf(command.session, command.request) ?? result;
    return result;
  }

  // ---- counting ----

  quotasOf(namespace: string): Quotas {
    return this.quotas.get(namespace) ?? (this.isUpgraded ? DEFAULT_QUOTAS : FORMER_QUOTAS);
  }

  counts(namespace: string): { sessions: number; objects: number; waiters: number; requests: number } {
    const sessions = [...this.sessions].filter(([, member]) => member.namespace === namespace);
    const things = this.objects.filter((object) => object.namespace === namespace && object.stakes.length > 0);
    return {
      sessions: sessions.length,
      objects: things.length,
      waiters: things.flatMap(({ stakes }) => stakes.filter(({ token }) => token === 0)).length,
      requests: sessions.reduce((sum, [id]) => sum + this.requestsOf(id), 0),
    };
  }

  requestsOf(id: SessionId): number {
    const places = this.objects.flatMap((object) => object.stakes).filter(({ session }) => session === id);
    const live = places.reduce((sum, { requests, leaves }) => sum + requests.length + leaves.length, 0);
    return live + (this.sessions.get(id)?.over.size ?? 0);
  }

  #namespaces(): Set<string> {
    return new Set([...this.quotas.keys(), ...[...this.sessions.values()].map(({ namespace }) => namespace)]);
  }

  #stakeOf(id: SessionId, request: RequestId): { thing: ModelObject; place: ModelStake } | undefined {
    for (const object of this.objects)
      for (const stake of object.stakes)
        if (stake.session === id && [...stake.requests, ...stake.leaves].includes(request))
          return { thing: object, place: stake };
    return undefined;
  }

  stateOf(id: SessionId, request: RequestId): Result | undefined {
    const found = this.#stakeOf(id, request);
    if (found === undefined) return this.sessions.get(id)?.over.get(request);
    const { thing: object, place: stake } = found;
    if (stake.leaves.includes(request)) {
      const inside = object.stakes.filter(({ token, leaves }) => token > 0 && leaves.length === 0);
      return { type: 'queued', position: inside.length };
    }
    if (stake.token > 0) return { type: 'granted', token: stake.token as Token };
    const line = object.stakes.filter(({ token }) => token === 0);
    return { type: 'queued', position: line.indexOf(stake) + 1 };
  }

  // ---- object rules ----

  /** Whether the next waiter can be granted. */
  #mayEnter(object: ModelObject, want: Want): boolean {
    const holders = object.stakes.filter(({ token }) => token > 0);
    switch (want.kind) {
      case 'mutex':
      case 'election':
        return holders.length === 0;
      case 'rwlock':
        return want.mode === 'write'
          ? holders.length === 0
          : !holders.some((each) => each.want.kind === 'rwlock' && each.want.mode === 'write');
      case 'semaphore': {
        const taken = holders.reduce((sum, each) => sum + (each.want.kind === 'semaphore' ? each.want.weight : 0), 0);
        return taken + want.weight <= want.permits && holders.every((each) => sizeOf(each.want) === want.permits);
      }
      case 'barrier':
        return holders.length === 0 && object.stakes.length >= want.parties;
    }
  }

  #advance(object: ModelObject, index: number): void {
    const { want } = object;
    const inside = object.stakes.filter(({ token }) => token > 0);
    if (want.kind === 'barrier' && inside.length > 0 && inside.every(({ leaves }) => leaves.length > 0))
      for (const stake of inside) this.#drop(object, stake, { type: 'ended', how: 'left', token: stake.token });
    if (want.kind === 'barrier') {
      if (this.#mayEnter(object, want)) for (const stake of object.stakes.slice(0, want.parties)) stake.token = index;
      return;
    }
    for (const place of object.stakes) {
      if (place.token > 0) continue;
      if (!this.#mayEnter(object, place.want)) return;
      place.token = index;
    }
  }

  #finish(id: SessionId, request: RequestId, result: Result): void {
    const member = this.sessions.get(id);
    if (member !== undefined && request >= member.floor) member.over.set(request, result);
  }

  #drop(object: ModelObject, stake: ModelStake, result: Result): void {
    object.stakes = object.stakes.filter((one) => one !== stake);
    for (const request of [...stake.requests, ...stake.leaves]) this.#finish(stake.session, request, result);
  }

  // ---- commands ----

  #apply(command: Command, index: number, term: number): Result {
    switch (command.type) {
      case 'openSession':
        return this.#open(command, index);
      case 'closeSession':
        if (!this.sessions.has(command.session)) return { type: 'sessionGone' };
        this.#end(command.session);
        return { type: 'closed' };
      case 'expireSessions': {
        const dead = command.sessions.filter(
          ({ session, epoch }) => command.term === term && this.sessions.get(session)?.epoch === epoch,
        );
        for (const { session } of dead) this.#end(session);
        return { type: 'expired', expired: dead.length, stale: command.sessions.length - dead.length };
      }
      case 'checkpointSessions':
        return { type: 'checkpointed' };
      case 'upgrade':
        for (const [name, own] of this.isUpgraded ? [] : this.quotas)
          if (own.sessionRequests === 1_024) this.quotas.set(name, { ...own, sessionRequests: 65_536 });
        this.isUpgraded = true;
        return { type: 'upgraded' };
      case 'setQuotas':
        if (command.quotas === undefined) this.quotas.delete(command.namespace);
        else if (!this.#namespaces().has(command.namespace) && this.#namespaces().size >= MAX_NAMESPACES)
          return quota('namespaces', MAX_NAMESPACES);
        else this.quotas.set(command.namespace, command.quotas);
        return { type: 'quotasSet' };
      case 'break': {
        const object = this.#object(command.namespace, command.name);
        const broken = object?.stakes.filter(({ token }) => token === command.token) ?? [];
        if (object === undefined || broken.length === 0) return { type: 'notHeld' };
        for (const stake of broken) this.#drop(object, stake, { type: 'ended', how: 'broken', token: stake.token });
        return { type: 'broken', holds: broken.length };
      }
      default:
        break;
    }
    const member = this.sessions.get(command.session);
    if (member === undefined) return { type: 'sessionGone' };
    member.epoch = index;
    member.floor = Math.max(member.floor, 'floor' in command ? command.floor : 0);
    member.over = new Map([...member.over].filter(([request]) => request >= member.floor));
    switch (command.type) {
      case 'acquire':
      case 'acquireSeparately':
        return this.#acquire(command, member);
      case 'leave':
        return this.#leave(command, member);
      case 'release':
      case 'cancel':
        return this.#release(command, member);
      case 'releaseToken': {
        const object = this.#object(member.namespace, command.name);
        const mine = this.#held(command, member);
        for (const stake of mine)
          this.#drop(object as ModelObject, stake, { type: 'ended', how: 'released', token: stake.token });
        return mine.length === 0 ? { type: 'notHeld' } : { type: 'released', token: command.token, left: 0 };
      }
      case 'proclaim': {
        const [mine] = this.#held(command, member);
        if (mine?.want.kind !== 'election') return { type: 'notHeld' };
        const { valueBytes } = this.quotasOf(member.namespace);
        if (command.value.length > valueBytes) return quota('valueBytes', valueBytes);
        mine.want = { kind: 'election', value: command.value };
        return { type: 'proclaimed' };
      }
    }
  }

  #object(namespace: string, name: string): ModelObject | undefined {
    return this.objects.find((object) => object.namespace === namespace && object.name === name);
  }

  #held(
    { session, name, token }: { session: SessionId; name: string; token: number },
    { namespace }: Member,
  ): ModelStake[] {
    const places = this.#object(namespace, name)?.stakes ?? [];
    return places.filter((stake) => stake.session === session && stake.token === token && token > 0);
  }

  #open({ session, namespace, owner, ttlMs }: Command & { type: 'openSession' }, index: number): Result {
    const known = this.sessions.get(session);
    if (known !== undefined) {
      if (known.namespace !== namespace || known.owner !== owner || known.ttlMs !== ttlMs) return { type: 'reused' };
      known.epoch = index;
      return { type: 'opened', epoch: index };
    }
    const { sessions, ownerBytes } = this.quotasOf(namespace);
    if (!this.#namespaces().has(namespace) && this.#namespaces().size >= MAX_NAMESPACES)
      return quota('namespaces', MAX_NAMESPACES);
    if (this.counts(namespace).sessions >= sessions) return quota('sessions', sessions);
    if (bytes(owner) > ownerBytes) return quota('ownerBytes', ownerBytes);
    this.sessions.set(session, { namespace, owner, ttlMs, epoch: index, floor: 0, over: new Map() });
    return { type: 'opened', epoch: index };
  }

  #end(id: SessionId): void {
    this.sessions.delete(id);
    for (const object of this.objects) object.stakes = object.stakes.filter(({ session }) => session !== id);
  }

  #full(id: SessionId, { namespace }: Member): Result | undefined {
    const { sessionRequests, requests } = this.quotasOf(namespace);
    if (this.requestsOf(id) >= sessionRequests) return quota('sessionRequests', sessionRequests);
    return this.counts(namespace).requests >= requests ? quota('requests', requests) : undefined;
  }

  #acquire(command: Extract<Command, { want: Want }>, member: Member): Result {
    const { session, request, name, want } = command;
    const before = this.#stakeOf(session, request);
    if (before !== undefined) {
      const { thing: object, place: stake } = before;
      const isSame = object.namespace === member.namespace && object.name === name && this.#serves(stake.want, want);
      return isSame && stake.requests.includes(request)
        ? (this.stateOf(session, request) as Result)
        : { type: 'reused' };
    }
    const over = member.over.get(request);
    if (over !== undefined) return over.type === 'notHeld' ? { type: 'reused' } : over;
    if (request < member.floor) return { type: 'ended', how: 'forgotten', token: 0 };
    const full = this.#full(session, member);
    if (full !== undefined) return full;
    const result = this.#enqueue(command, member);
    if (result.type !== 'queued') this.#finish(session, request, result);
    return result;
  }

  #serves(has: Want, wanted: Want): boolean {
    if (has.kind !== wanted.kind || sizeOf(has) !== sizeOf(wanted)) return false;
    if (has.kind === 'semaphore' && wanted.kind === 'semaphore') return has.weight === wanted.weight;
    if (has.kind === 'rwlock' && wanted.kind === 'rwlock') return has.mode === 'write' || wanted.mode === 'read';
    return true;
  }

  /** Returns `queued` if the request was accepted. The caller then checks whether it is granted immediately. */
  #enqueue({ type, session, request, name, want, wait }: Extract<Command, { want: Want }>, member: Member): Result {
    const { namespace } = member;
    const limits = this.quotasOf(namespace);
    const queued: Result = { type: 'queued', position: 0 };
    if (want.kind === 'election' && want.value.length > limits.valueBytes)
      return quota('valueBytes', limits.valueBytes);
    const known = this.#object(namespace, name);
    if (known === undefined && bytes(name) > limits.nameBytes) return quota('nameBytes', limits.nameBytes);
    if (known === undefined && this.counts(namespace).objects >= limits.objects)
      return quota('objects', limits.objects);
    if (known !== undefined && known.want.kind !== want.kind) return { type: 'kindMismatch', kind: known.want.kind };
    if (known !== undefined && sizeOf(known.want) !== sizeOf(want) && !(this.isUpgraded && want.kind === 'semaphore'))
      return { type: 'sizeMismatch', size: sizeOf(known.want) };
    const mine = known?.stakes.filter((stake) => stake.session === session && stake.leaves.length === 0) ?? [];
    // Prefer the session's waiter to its hold. Only a barrier allows both.
    const own =
      want.kind === 'semaphore' || type !== 'acquire' ? undefined : (mine.find(({ token }) => token === 0) ?? mine[0]);
    if (own !== undefined) {
      if (!this.#serves(own.want, want)) return { type: 'upgradeRefused' };
      if (own.token === 0 && !wait) return { type: 'busy' };
      if (own.requests.length >= MAX_STAKE_REQUESTS) return quota('stakeRequests', MAX_STAKE_REQUESTS);
      own.requests.push(request);
      return queued;
    }
    const object = known ?? { namespace, name, want, stakes: [] };
    const place: ModelStake = { session, want, token: 0, requests: [request], leaves: [] };
    const line = object.stakes.filter(({ token }) => token === 0);
    const after: ModelObject = { ...object, stakes: [...object.stakes, place] };
    const atOnce = (want.kind === 'barrier' || line.length === 0) && this.#mayEnter(after, want);
    if (!atOnce && !wait) return { type: 'busy' };
    if (!atOnce && this.counts(namespace).waiters >= limits.waiters) return quota('waiters', limits.waiters);
    object.stakes.push(place);
    if (known === undefined) this.objects.push(object);
    return queued;
  }

  #leave({ session, request, name }: Command & { type: 'leave' }, member: Member): Result {
    const before = this.#stakeOf(session, request);
    const object = this.#object(member.namespace, name);
    if (before !== undefined)
      return before.thing === object && before.place.leaves.includes(request)
        ? (this.stateOf(session, request) as Result)
        : { type: 'reused' };
    const over = member.over.get(request);
    if (over !== undefined) return over;
    if (request < member.floor) return { type: 'ended', how: 'forgotten', token: 0 };
    const full = this.#full(session, member);
    if (full !== undefined) return full;
    const inside = object?.stakes.find((stake) => stake.session === session && stake.token > 0);
    let refusal: Result | undefined;
    if (object !== undefined && object.want.kind !== 'barrier')
      refusal = { type: 'kindMismatch', kind: object.want.kind };
    else if (inside === undefined) refusal = { type: 'notHeld' };
    else if (inside.leaves.length >= MAX_STAKE_REQUESTS) refusal = quota('stakeRequests', MAX_STAKE_REQUESTS);
    else inside.leaves.push(request);
    if (refusal === undefined) return { type: 'queued', position: 0 };
    this.#finish(session, request, refusal);
    return refusal;
  }

  #release({ type, session, request }: Command & { type: 'release' | 'cancel' }, member: Member): Result {
    const found = this.#stakeOf(session, request);
    if (found === undefined) {
      const over = member.over.get(request);
      if (over === undefined) {
        if (request < member.floor) return { type: 'ended', how: 'forgotten', token: 0 };
        const full = this.#full(session, member);
        if (full === undefined) this.#finish(session, request, { type: 'ended', how: 'cancelled', token: 0 });
        return full ?? { type: 'cancelled' };
      }
      if (type === 'release') return over.type === 'ended' ? over : { type: 'notHeld' };
      return over.type === 'ended' && over.how === 'cancelled' ? { type: 'cancelled' } : over;
    }
    const { thing: object, place: stake } = found;
    const token = stake.token as Token;
    if (token > 0 && type === 'cancel' && stake.requests.includes(request)) return { type: 'granted', token };
    const isHeld = token > 0 && stake.requests.includes(request);
    const ended: Result = isHeld
      ? { type: 'ended', how: 'released', token }
      : { type: 'ended', how: 'cancelled', token: 0 };
    const left = stake.requests.filter((one) => one !== request);
    if (left.length === 0) this.#drop(object, stake, ended);
    else {
      stake.requests = left;
      stake.leaves = stake.leaves.filter((one) => one !== request);
      this.#finish(session, request, ended);
    }
    return isHeld ? { type: 'released', token, left: left.length } : { type: 'cancelled' };
  }
}
