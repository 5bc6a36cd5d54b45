import { CorruptionError } from '@lolraft/raft-core';
import { ByteReader, type TimeSlicer } from '@lolraft/app/parts';
import type { Shape } from '../codec/shape.js';
import { isNamespace } from '../model/ids.js';
import { isFree } from '../state/grants.js';
import { objectKey } from '../state/keys.js';
import { type LockObject, type Session, sizeOfObject } from '../state/records.js';
import { Store } from '../state/store.js';
import {
  checkpointItem,
  claimItem,
  clockItem,
  flagsItem,
  type Head,
  head,
  namespaceItem,
  objectItem,
  sessionItem,
  stakeItem,
  tokensItem,
} from './format.js';

/**
 * Builds a store item by item. Rejects states that no sequence of commands could produce, as far as that is
 * detectable, because an inconsistent state would diverge from the other replicas.
 */
export class StateBuilder {
  readonly #store = Store.empty();
  #head: Head | undefined;
  /** The expected number of checkpoints; undefined until the clock item is read. */
  #checkpoints: number | undefined = 0;
  /** The number of items of each kind read so far. */
  readonly #read = { namespaces: 0, sessions: 0, objects: 0, stakes: 0, claims: 0, checkpoints: 0 };
  #liveClaims = 0;
  #stakeRequests = 0;
  #last: string | number | undefined;
  readonly #sessions = new Map<number, Session>();
  readonly #objects = new Map<number, { key: string; object: LockObject }>();
  #ended = false;
  #expectsTokens = false;

  /** Makes the builder expect a clock item. Call it before the first item if the state's version has checkpoints. */
  expectCheckpoints(): void {
    this.#checkpoints = undefined;
  }

  expectTokens(): void {
    this.#expectsTokens = true;
  }

  markRecovered(): void {
    this.#store.isRecovered = true;
  }

  markUpgraded(): void {
    this.#store.isUpgraded = true;
  }

  /** @param checksum The checksum of all bytes before the item. */
  add(item: Uint8Array, checksum: number): void {
    const reader = new ByteReader(item, damaged);
    const expected = this.#head;
    if (expected === undefined) this.#head = head.read(reader);
    else if (this.#checkpoints === undefined) this.#addClock(reader);
    else if (this.#expectsTokens) this.#addTokens(reader);
    else if (this.#read.namespaces < expected.namespaces) this.#addNamespace(reader);
    else if (this.#read.sessions < expected.sessions) this.#addSession(reader);
    else if (this.#read.objects < expected.objects) this.#addObject(reader);
    else if (this.#read.stakes < expected.stakes) this.#addStake(reader);
    else if (this.#read.claims < expected.claims) this.#addClaim(reader);
    else if (this.#read.checkpoints < this.#checkpoints) this.#addCheckpoint(reader);
    else this.#end(reader, checksum);
    reader.end();
  }

  /** Reads one item and checks that its key is greater than the previous one. */
  #next<T>(
    what: keyof Head | 'checkpoints',
    shape: Shape<T>,
    reader: ByteReader,
    keyOf: (value: T) => string | number,
  ): T {
    const value = shape.read(reader);
    const key = keyOf(value);
    const isFirst = this.#read[what]++ === 0;
    check(isFirst || (this.#last !== undefined && this.#last < key), `its ${what} are out of order`);
    this.#last = key;
    return value;
  }

  #addNamespace(reader: ByteReader): void {
    const { name, quotas } = this.#next('namespaces', namespaceItem, reader, (entry) => entry.name);
    check(isNamespace(name), 'a namespace has no name');
    // `putNamespace` is bypassed: it would drop a namespace without quotas, because its sessions are not read yet.
    this.#store.trees.namespaces.set(name, { ...this.#store.namespace(name), quotas });
  }

  #addSession(reader: ByteReader): void {
    const item = this.#next('sessions', sessionItem, reader, ({ id }) => id);
    check(this.#store.trees.namespaces.has(item.namespace), 'a session has no namespace');
    check(item.no > 0 && item.epoch >= item.no && !this.#sessions.has(item.no), 'a session is invalid');
    const session: Session = { ...item, requests: 0 };
    this.#sessions.set(session.no, session);
    this.#store.addSession(session);
  }

  #addObject(reader: ByteReader): void {
    const item = this.#next('objects', objectItem, reader, ({ namespace, name }) => objectKey(namespace, name));
    check(this.#store.trees.namespaces.has(item.namespace), 'an object has no namespace');
    check(item.no > 0 && item.size > 0 && !this.#objects.has(item.no), 'an object is invalid');
    const object: LockObject = { ...item, holds: 0, used: 0, waiters: 0, leaving: 0 };
    const key = objectKey(object.namespace, object.name);
    this.#objects.set(object.no, { key, object });
    this.#store.addObject(key, object);
  }

  #addStake(reader: ByteReader): void {
    const { objectNo, sessionNo, ...item } = this.#next('stakes', stakeItem, reader, ({ no }) => no);
    const session = this.#sessions.get(sessionNo);
    const found = this.#objects.get(objectNo);
    check(session !== undefined && found !== undefined, 'a stake has no session or no object');
    const { key, object } = found;
    const { no, want, token, requests, leaves } = item;
    const awaitsResize = this.#store.isUpgraded && want.kind === 'semaphore' && token === 0;
    check(
      session.namespace === object.namespace &&
        want.kind === object.kind &&
        (awaitsResize || sizeOfObject(want) === object.size) &&
        no >= objectNo &&
        no > sessionNo &&
        (token === 0 || token >= no) &&
        requests.length > 0 &&
        (leaves.length === 0 || (token > 0 && want.kind === 'barrier')),
      'a stake is invalid',
    );
    this.#stakeRequests += requests.length + leaves.length;
    this.#store.addStake({ ...item, object: key, objectNo, session: session.id, sessionNo });
  }

  #addClaim(reader: ByteReader): void {
    // Claims are ordered by session number, then by request id.
    const key = (no: number, request: number): string => `${zeroPad(no)}/${zeroPad(request)}`;
    const item = this.#next('claims', claimItem, reader, ({ sessionNo, request }) => key(sessionNo, request));
    const { sessionNo, request, claim } = item;
    const session = this.#sessions.get(sessionNo);
    check(session !== undefined && request > 0, 'a request has no session or no id');
    if (claim.type === 'live') {
      const stake = this.#store.stake(claim.stake);
      const belongsToStake = stake?.requests.includes(request) === true || stake?.leaves.includes(request) === true;
      check(stake?.sessionNo === sessionNo && belongsToStake, 'a request does not belong to its stake');
      this.#liveClaims++;
    } else check(request >= session.floor, 'a finished request is below the floor');
    this.#store.putClaim(session.id, request, claim);
  }

  #addClock(reader: ByteReader): void {
    const { clock, checkpoints } = clockItem.read(reader);
    check(checkpoints > 0 || (this.#store.isRecovered && clock === 0), 'it has a clock without checkpoints');
    this.#store.clock = clock;
    this.#checkpoints = checkpoints;
  }

  #addTokens(reader: ByteReader): void {
    const store = this.#store;
    if (store.isUpgraded) ({ isRecovered: store.isRecovered, tokens: store.tokens } = flagsItem.read(reader));
    else store.tokens = tokensItem.read(reader);
    this.#expectsTokens = false;
  }

  #addCheckpoint(reader: ByteReader): void {
    const { id, deadline } = this.#next('checkpoints', checkpointItem, reader, (entry) => entry.id);
    check(this.#store.session(id) !== undefined, 'a checkpoint has no session');
    this.#store.setCheckpoint(id, deadline);
  }

  #end(reader: ByteReader, checksum: number): void {
    check(!this.#ended, 'it has data after its end');
    const stored = reader.byte() + reader.byte() * 0x100 + reader.byte() * 0x1_0000 + reader.byte() * 0x100_0000;
    check(stored === checksum, 'it fails its checksum');
    this.#ended = true;
  }

  /** @param trailingBytes The number of trailing bytes that belong to no item. */
  async finish(trailingBytes: number, slicer: Pick<TimeSlicer, 'areDue' | 'pause'>): Promise<Store> {
    if (!this.#ended || trailingBytes > 0) throw new CorruptionError('the state in a snapshot is cut short');
    const store = this.#store;
    // Each live claim belongs to one stake, and each request of a stake has a claim.
    check(this.#liveClaims === this.#stakeRequests, 'a stake refers to missing requests');
    for (const { sessions, quotas } of store.trees.namespaces.values())
      check(sessions > 0 || quotas !== undefined, 'a namespace has neither sessions nor quotas');
    for (const [no, { key }] of this.#objects) {
      const object = store.object(key);
      check(object !== undefined && object.holds + object.waiters > 0, 'an object has neither holders nor waiters');
      const next = store.firstWaiting(no);
      const isGrantable =
        next !== undefined &&
        isFree({ ...object, waiters: object.kind === 'barrier' ? object.waiters - 1 : 0 }, next.want);
      check(!isGrantable, 'a free object has a waiter');
      const { kind, size, holds, used, leaving } = object;
      const maxHolds = kind === 'barrier' ? size : kind === 'mutex' || kind === 'election' || used > 0 ? 1 : Infinity;
      check(used <= size && (kind === 'semaphore' || holds <= maxHolds), 'an object has too many holders');
      check(holds === 0 || leaving < holds, 'a barrier is still held after all parties have left');
      if (slicer.areDue()) await slicer.pause();
    }
    return store;
  }
}

/** Pads a number so that string order equals numeric order. */
function zeroPad(value: number): string {
  return String(value).padStart(16, '0');
}

function damaged(why: string): CorruptionError {
  return new CorruptionError(`the state in a snapshot is damaged: ${why}`);
}

function check(condition: boolean, what: string): asserts condition {
  if (!condition) throw damaged(what);
}
