import type { LocalIdentity, NodeId, PeerEnvelope, ReceivedEnvelope, PeerIdentity } from '@lolraft/raft-core';
import {
  errorMessage,
  isOnlyKnown,
  isRunningCopy,
  type AnyReason,
  type Failure,
  hasReason,
  readFailure,
  type RefusalDetails,
} from '@lolraft/raft-core/internal';
import type { HelloReply, PeerHello, RefusalReason } from '@lolraft/raft-wire';
import { PROTOCOL_MAX, PROTOCOL_MIN } from '@lolraft/raft-wire/internal';
import { Backoff } from '../connection/backoff.js';
import { CloseCode } from '../connection/close-codes.js';
import type { Connection } from '../connection/connection.js';
import { CopyCheck } from './copy-check.js';
import type { Dial, DialEvents } from '../connection/dial.js';
import { asFailure, identityOf, checkHelloReply } from '../connection/handshake.js';
import type { TransportTimings } from '../limits.js';
import type { Renewals } from '../security/renewals.js';
import { PeerAddresses } from './peer-addresses.js';
import type { PeerSession, PeerSessionEvents, TrafficCount } from './peer-session.js';

/** The dependencies that a transport provides to its links. */
export interface LinkContext {
  readonly local: LocalIdentity;
  readonly timings: TransportTimings;
  /** @internal */
  readonly renewals?: Renewals;
  /** The time of the `AwakeClock`, in milliseconds. */
  readonly now: () => number;
  /** @throws {InvalidArgumentError} if the address is invalid. */
  dial(address: string, hello: PeerHello, events: DialEvents): Dial;
  session(peer: PeerIdentity, connection: Connection, outgoing: boolean, events: PeerSessionEvents): PeerSession;
  /** The reason if the remote certificate does not authenticate `peer`. */
  certificateProblem(peer: PeerIdentity, connection: Connection): string | Failure | undefined;
  /** See `TransportHandlers.revocation`. */
  revocation?(peer: PeerIdentity): string | undefined;
  /** See `TransportHandlers.knows`. */
  knows(peer: PeerIdentity): boolean;
  onUp(peer: PeerIdentity): void;
  onDown(peer: PeerIdentity, reason: string, kind?: string): void;
  onMessages(peer: PeerIdentity, envelopes: readonly ReceivedEnvelope[]): void;
  onDropped(peer: NodeId, messages: number): void;
  onRefused(reason: string, remote: string, details?: RefusalDetails): void;
  /** This node's advertised address; undefined if it is not known yet. */
  readonly address: string | undefined;
  /** The peer responds at its advertised address, and not at its configured one. */
  onFound(peer: NodeId, address: string): void;
  /** See `TransportHandlers.onOtherCluster`. */
  onOtherCluster?(peer: NodeId, address: string, cluster: string | undefined): void;
  /** See `TransportHandlers.onOriginalRunning`. */
  onOriginalRunning?(peer: NodeId): void;
}

/** Refusals that soon end. Any other is likely to repeat, so it is retried with the maximum backoff. */
const TRANSIENT_REFUSALS: ReadonlySet<RefusalReason> = new Set(['closing', 'overloaded', 'duplicate']);

const TLS_FAILURES: readonly AnyReason[] = [
  'CERTIFICATE_EXPIRED',
  'SERVER_CERTIFICATE_EXPIRED',
  'HOST_NOT_IN_CERTIFICATE',
  'UNKNOWN_CA',
  'CERTIFICATE_REJECTED',
];

const REPLACED = 'another connection of yours has replaced this one';

function isSameProcess(a: PeerIdentity, b: PeerIdentity | undefined): boolean {
  return a.incarnation === b?.incarnation && a.store === b.store;
}

/** The host checks the certificate with which a peer came up, so a connection with another one must not pass for it. */
function isSamePeer(a: PeerIdentity, b: PeerIdentity): boolean {
  return isSameProcess(a, b) && a.certificateDate === b.certificateDate;
}

/**
 * Manages one peer: when to dial it, and which of its connections to use.
 *
 * Both nodes of a pair may dial, so two connections can briefly exist. The one dialled by the smaller node id wins,
 * and only the larger id acts on that: it closes its own connection once it has accepted the other. The smaller id
 * closes neither. It keeps the incoming connection on standby until its own dial succeeds or fails, or the peer sends
 * on it. So the two nodes can never close both connections, and the peer is reported up once and stays up. Only
 * messages that the smaller id sends during the switch can be dropped, and they are counted.
 *
 * If a process dials while it has an older connection, it has lost or renews that one, and the new one replaces it. So
 * does a connection from another process (a restart), once it has passed its `CopyCheck`.
 *
 * If the peer does not respond at its address, its other addresses are dialled. A peer that has dialled us and
 * advertises another address is dialled too, until it has responded once: only that shows whether it has moved.
 */
export class PeerLink implements PeerSessionEvents {
  readonly id: NodeId;
  readonly #context: LinkContext;
  readonly #backoff: Backoff;
  readonly #addresses = new PeerAddresses();
  /** The process that responded last to a dial of ours. */
  #responder: PeerIdentity | undefined;
  #dial: Dial | undefined;
  #dialledAt = 0;
  /**
   * The generation of the certificates when the last accepted dial began. It is also assumed for an incoming connection
   * whose accept was not watched. That costs at most one more dial for each reload.
   */
  #generation = 0;
  #retry: NodeJS.Timeout | undefined;
  /** The connection that messages are sent on. */
  #primary: PeerSession | undefined;
  /** If both nodes have dialled and the local id is smaller: the incoming connection, which the peer will close. */
  #standby: PeerSession | undefined;
  /** The process that the handlers currently consider up. */
  #up: PeerIdentity | undefined;
  /** The process that was up last, and the one before it. */
  #last: PeerIdentity | undefined;
  #former: PeerIdentity | undefined;
  #checks: CopyCheck[] = [];
  readonly counts: TrafficCount = { messagesSent: 0, bytesSent: 0, messagesReceived: 0, bytesReceived: 0 };
  /** @internal Why the latest dial has failed, if a certificate was the cause. An older connection may still work. */
  certificateRefusal: Failure | undefined;
  #traffic = 0;
  #idleSince = 0;
  #closed = false;

  constructor(id: NodeId, context: LinkContext) {
    this.id = id;
    this.#context = context;
    this.#backoff = new Backoff(context.timings.reconnect);
  }

  /** Whether the link has no address and no connection, and can be dropped. */
  get isIdle(): boolean {
    return (
      this.#addresses.configured === undefined &&
      this.#primary === undefined &&
      this.#standby === undefined &&
      this.#dial === undefined &&
      this.#checks.length === 0
    );
  }

  /**
   * Sets the address to stay connected to; undefined if no connection is needed.
   * @param fallback The address to try if the peer does not respond at `address`.
   */
  setAddress(address: string | undefined, fallback?: string): void {
    const addresses = this.#addresses;
    addresses.fallback = fallback;
    if (address === addresses.configured) return;
    const hasMoved = addresses.configured !== undefined;
    const reached = this.#primary?.outgoing === true ? addresses.current : this.#primary && addresses.advertised;
    addresses.configure(address);
    this.certificateRefusal = undefined;
    // The peer was found at this address before the configuration named it.
    if (hasMoved && address !== undefined && address === reached) return;
    // The advertised address may be stale. But a new member is dialled by its leader before it has a configuration.
    if (hasMoved || this.#primary?.outgoing !== false) addresses.advertised = undefined;
    this.#responder = undefined;
    clearTimeout(this.#retry);
    this.#retry = undefined;
    this.#backoff.reset();
    this.#abortDial(CloseCode.Planned, 'the address has changed');
    this.#idleSince = this.#context.now();
    if (this.#primary === undefined) this.#goDown('the address has changed', 'PLANNED_CLOSE');
    if (address === undefined) return;
    if (this.#primary?.outgoing === true) this.#primary.close(CloseCode.Planned, 'the address has changed');
    else if (this.#primary === undefined || hasMoved || this.#mayHaveMoved) this.#connect();
  }

  /** @returns the number of dropped messages. Without a connection, the caller must report them. */
  send(envelopes: readonly PeerEnvelope[]): { readonly dropped: number; readonly reported: boolean } {
    const session = this.#primary;
    if (session === undefined) return { dropped: envelopes.length, reported: false };
    return { dropped: session.send(envelopes), reported: true };
  }

  // Dialling

  /** A peer that has moved is dialled even if it has dialled us: that connection may be from its previous process. */
  #connect(): void {
    const address = this.#addresses.current;
    if (this.#closed || address === undefined || this.#dial !== undefined) return;
    clearTimeout(this.#retry);
    this.#retry = undefined;
    const { local, address: own } = this.#context;
    const hello: PeerHello = {
      type: 'peer',
      protocolMin: PROTOCOL_MIN,
      protocolMax: PROTOCOL_MAX,
      identity: local,
      target: this.id,
      token: undefined,
      knowsCopies: true,
      ...(own === undefined ? undefined : { address: own }),
      ...(this.#addresses.indicatesMove(address) ? { dialledAddress: address } : undefined),
    };
    this.#dialledAt = this.#context.now();
    const generation = this.#context.renewals?.generation ?? 0;
    try {
      this.#dial = this.#context.dial(address, hello, {
        onAccepted: (connection, reply) => {
          this.#generation = generation;
          this.#onAccepted(address, connection, reply);
        },
        onFailed: (message, refused, _cause, _refuser, grounds) => {
          const failure = readFailure({ message, ...grounds });
          this.#dial = undefined;
          this.#recordFailure(failure, refused);
          if (refused === 'wrong_cluster') this.#context.onOtherCluster?.(this.id, address, failure.facts?.cluster);
          if (refused !== undefined && !TRANSIENT_REFUSALS.has(refused)) this.#backoff.exhaust();
          this.#onDialFailed(`dialling ${this.id} failed: ${message}`, address, failure.reason);
        },
      });
    } catch (error) {
      this.#backoff.exhaust();
      this.#onDialFailed(errorMessage(error), address);
    }
  }

  #recordFailure(failure: Failure, refused: RefusalReason | undefined): void {
    const isSecured = this.#primary?.connection.channel.security !== undefined;
    // A server that requires a certificate of everybody ends the connection without giving a reason.
    const failsTls = hasReason(failure, ...TLS_FAILURES) || (isSecured && hasReason(failure, 'CONNECTION_RESET'));
    if (refused === undefined ? failsTls : refused === 'unauthenticated') this.certificateRefusal = failure;
    else if (this.#primary === undefined) this.certificateRefusal = undefined;
  }

  #onDialFailed(reason: string, address: string, kind?: string): void {
    this.#context.onRefused(reason, address, { kind, dialled: this.id });
    if (this.#primary === undefined && !this.#useStandby()) this.#goDown(reason, kind);
    if (this.#addresses.failed(address) && this.#needsDial) this.#connect();
    else this.#connectLater(this.#context.now() - this.#dialledAt >= this.#context.timings.reconnect.cap);
    this.#advanceChecks();
  }

  #connectLater(hasHung = false): void {
    if (this.#closed || this.#addresses.configured === undefined || this.#retry !== undefined || !this.#needsDial)
      return;
    // A dial that has hung has waited long enough: a peer that is back must be dialled within the cap.
    const pause = hasHung ? 0 : this.#backoff.next();
    this.#retry = setTimeout(() => {
      this.#retry = undefined;
      if (this.#needsDial) this.#connect();
    }, pause);
  }

  /** Whether there is no connection, a certificate has failed, or the address of the connected process is unknown. */
  get #needsDial(): boolean {
    if (this.#primary === undefined || this.certificateRefusal !== undefined) return true;
    return this.#mayHaveMoved && !isSameProcess(this.#primary.peer, this.#responder);
  }

  #abortDial(code: CloseCode, reason: string): void {
    const dial = this.#dial;
    this.#dial = undefined;
    dial?.abort(code, reason);
  }

  /** Whether the peer has dialled us, and advertises an address other than its configured one. */
  get #mayHaveMoved(): boolean {
    return this.#primary?.outgoing === false && this.#addresses.advertisesOther;
  }

  #onAccepted(address: string, connection: Connection, reply: Exclude<HelloReply, { readonly type: 'refused' }>): void {
    this.#dial = undefined;
    if (reply.type !== 'peer') {
      this.#refuse(address, connection, 'it treated this node as a client');
      return;
    }
    if (reply.identity.cluster !== this.#context.local.cluster)
      this.#context.onOtherCluster?.(this.id, address, reply.identity.cluster);
    const untrusted = this.#context.certificateProblem(reply.identity, connection);
    this.certificateRefusal = untrusted === undefined ? undefined : asFailure(untrusted);
    const problem = checkHelloReply(reply, this.id, this.#context.local) ?? this.certificateRefusal;
    if (problem !== undefined) {
      this.#refuse(address, connection, problem);
      return;
    }
    // The process that has dialled us is the newer one: a hung process may still respond at the old address.
    if (
      this.#mayHaveMoved &&
      this.#primary !== undefined &&
      !isSameProcess(this.#primary.peer, identityOf(reply.identity))
    ) {
      this.#refuse(address, connection, 'another process of that node responds there');
      return;
    }
    this.#addresses.responded(address, reply.address);
    this.#responder = reply.identity;
    if (this.#addresses.indicatesMove(address) && address === reply.address) this.#context.onFound(this.id, address);
    this.#establish(this.#context.session(identityOf(reply.identity), connection, true, this));
    this.#advanceChecks();
  }

  /** Rejects a dial that has reached the wrong node or process. */
  #refuse(address: string, connection: Connection, problem: string | Failure): void {
    const { message, reason } = asFailure(problem);
    connection.close(CloseCode.Refused, message);
    this.#backoff.exhaust();
    this.#onDialFailed(`dialling ${this.id} failed: ${message}`, address, reason);
  }

  /**
   * Accepts a connection that the peer has dialled, after our reply has been queued on it.
   * @param advertised The peer's advertised address.
   * @param knowsCopies See `PeerHello.knowsCopies`.
   */
  accept(connection: Connection, peer: PeerIdentity, advertised?: string, knowsCopies = false): void {
    const check = new CopyCheck(connection, peer, {
      keepAlive: this.#context.timings.keepAlive,
      now: this.#context.now,
      current: () => this.#primary,
      dial: () => this.#dialOriginal(peer),
      isDialling: () => this.#dial !== undefined && !isSameProcess(peer, this.#last),
      admit: () => this.#admit(connection, peer, advertised),
      refuse: (original, isProven) => {
        const hasPrecedence =
          isSameProcess(peer, this.#former) || (this.#mayHaveMoved && advertised === this.#addresses.configured);
        const isCopy = isProven && knowsCopies && isRunningCopy(original, peer, hasPrecedence);
        const reason = `another process runs as ${this.id} with the same data directory, or with a copy of it`;
        connection.fail(isCopy ? CloseCode.Copy : CloseCode.Refused, reason);
        this.#context.onRefused(reason, connection.remote);
      },
    });
    this.#checks.push(check);
    this.#advanceChecks();
  }

  #advanceChecks(): void {
    for (const check of this.#checks) check.advance();
    this.#checks = this.#checks.filter(({ isOver }) => !isOver);
  }

  /** Restarts a dial that has not sent its hello: it may have been hanging since before the peer started. */
  #dialOriginal(peer: PeerIdentity): void {
    if (isSameProcess(peer, this.#last) || this.#dial?.greeted === true) return;
    this.#abortDial(CloseCode.Superseded, 'you have dialled too');
    this.#addresses.rewind();
    this.#connect();
  }

  #admit(connection: Connection, peer: PeerIdentity, advertised: string | undefined): void {
    this.#addresses.advertised = advertised;
    this.#establish(this.#context.session(peer, connection, false, this));
    if (!this.#mayHaveMoved) return;
    this.#responder = undefined;
    this.#connect();
  }

  // Choosing the primary connection

  #establish(session: PeerSession): void {
    const renew = (): void => {
      if (session === this.#primary) this.#connect();
    };
    this.#context.renewals?.add(session.connection.channel, renew, this.#generation);
    clearTimeout(this.#retry);
    this.#retry = undefined;
    const current = this.#primary;
    if (current === undefined) {
      if (!session.outgoing && this.#mustWaitForDial()) this.#setStandby(session);
      else this.#promote(session);
    } else if (isOnlyKnown(current.peer, session.peer, this.#context)) {
      const reason = `the cluster knows another data directory under the id ${this.id}, and is connected with it`;
      session.close(CloseCode.Refused, reason);
      this.#context.onRefused(reason, session.connection.remote);
    } else if (!isSameProcess(current.peer, session.peer)) this.#replace(session, 'it has restarted');
    else if (current.outgoing === session.outgoing || this.#isOld(current) || !isSamePeer(current.peer, session.peer)) {
      this.#replace(session, 'it has opened a newer connection');
    } else this.#resolveSimultaneousDial(current, session);
  }

  get #hasLargerId(): boolean {
    return this.#context.local.node > this.id;
  }

  /** Called after the peer's dial has succeeded. Whether our dial may have succeeded too, and would win. */
  #mustWaitForDial(): boolean {
    if (this.#dial === undefined) return false;
    if (!this.#hasLargerId && this.#dial.greeted) return true;
    this.#abortDial(CloseCode.Superseded, 'you have dialled too');
    return false;
  }

  /** Whether a connection is too old to count as simultaneous with a new one. */
  #isOld(session: PeerSession): boolean {
    return this.#context.now() - session.since >= this.#context.timings.keepAlive.timeout;
  }

  /** Chooses between two simultaneous connections, one dialled by each side. */
  #resolveSimultaneousDial(current: PeerSession, session: PeerSession): void {
    const [ours, theirs] = session.outgoing ? [session, current] : [current, session];
    if (this.#hasLargerId) {
      this.#primary = theirs;
      ours.close(CloseCode.Superseded, 'you have dialled too');
    } else {
      this.#primary = ours;
      this.#setStandby(theirs);
    }
  }

  #setStandby(session: PeerSession): void {
    this.#standby?.connection.fail(CloseCode.Replaced, REPLACED);
    this.#standby = session;
  }

  #useStandby(): boolean {
    const session = this.#standby;
    if (session === undefined) return false;
    this.#standby = undefined;
    this.#promote(session);
    return true;
  }

  #replace(session: PeerSession, reason: string): void {
    const former = [this.#primary, this.#standby];
    this.#primary = undefined;
    this.#standby = undefined;
    this.#goDown(reason);
    this.#promote(session);
    // Drop the old connections' remaining input, which must not be delivered after messages of the new one.
    for (const each of former) each?.connection.fail(CloseCode.Replaced, REPLACED);
  }

  #promote(session: PeerSession): void {
    this.#primary = session;
    if (this.#standby !== undefined && !isSameProcess(this.#standby.peer, session.peer)) {
      this.#standby.connection.fail(CloseCode.Replaced, REPLACED);
      this.#standby = undefined;
    }
    if (this.#up !== undefined) {
      // The peer stayed up while a simultaneous connection was expected. A different process means a restart.
      if (isSamePeer(this.#up, session.peer)) return;
      this.#goDown('it has restarted');
    }
    if (!isSameProcess(session.peer, this.#last)) this.#former = this.#last;
    this.#up = this.#last = session.peer;
    this.#context.onUp(session.peer);
  }

  #goDown(reason: string, kind?: string): void {
    const peer = this.#up;
    if (peer === undefined) return;
    this.#up = undefined;
    this.#context.onDown(peer, reason, kind);
  }

  // Session events

  onMessages(session: PeerSession, envelopes: readonly ReceivedEnvelope[]): void {
    if (session === this.#standby && this.#primary === undefined) this.#useStandby();
    // A closing connection still delivers messages from the same process.
    if (this.#up !== undefined && isSamePeer(this.#up, session.peer)) this.#context.onMessages(this.#up, envelopes);
  }

  onDropped(session: PeerSession, messages: number): void {
    this.#context.onDropped(session.peer.node, messages);
  }

  onClosed(session: PeerSession, code: number, reason: string): void {
    if (code === CloseCode.Copy) this.#context.onOriginalRunning?.(this.id);
    this.#release(session, code, reason);
    this.#advanceChecks();
  }

  #release(session: PeerSession, code: number, reason: string): void {
    if (session === this.#standby) {
      this.#standby = undefined;
      return;
    }
    if (session !== this.#primary) return;
    this.#primary = undefined;
    if (this.#useStandby()) return;
    if (code === CloseCode.Superseded && this.#dial?.greeted === true) return;
    if (code === CloseCode.Replaced && this.#dial?.greeted === true) {
      // The peer has accepted our renewal, and its reply is on the way.
      this.#goDown(reason);
      return;
    }
    if (this.#context.now() - session.since >= this.#context.timings.reconnect.cap) this.#backoff.reset();
    if (code === CloseCode.Replaced || code === CloseCode.Refused || code === CloseCode.Copy) {
      // Another process uses our id, or the peer refuses us. Back off, to avoid a reconnect loop.
      this.#backoff.exhaust();
      this.#context.onRefused(`the connection with ${this.id} was closed: ${reason}`, session.connection.remote);
    }
    this.#goDown(reason, code === CloseCode.Planned ? 'PLANNED_CLOSE' : undefined);
    this.#connectLater();
  }

  tick(): void {
    const now = this.#context.now();
    const { keepAlive } = this.#context.timings;
    this.#closeIfRevoked(this.#standby);
    this.#closeIfRevoked(this.#primary);
    this.#primary?.connection.tick(now, keepAlive);
    this.#standby?.connection.tick(now, keepAlive);
    if (this.#primary !== undefined && this.#standby !== undefined && this.#isOld(this.#standby)) {
      this.#standby.close(CloseCode.Superseded, 'you should have closed this connection');
      this.#standby = undefined;
    }
    // A dial of the peer cancels our retry, but does not check the host names in its certificate.
    if (this.certificateRefusal !== undefined && this.#dial === undefined) this.#connectLater();
    this.#closeIfIdle(now);
    this.#advanceChecks();
  }

  #closeIfRevoked(session: PeerSession | undefined): void {
    const reason = session && this.#context.revocation?.(session.peer);
    if (reason !== undefined) session?.connection.fail(CloseCode.Refused, reason);
  }

  /** Only the side that has dialled closes an idle connection. */
  #closeIfIdle(now: number): void {
    const session = this.#primary;
    if (session === undefined || this.#addresses.configured !== undefined || !session.outgoing) return;
    if (session.traffic !== this.#traffic) {
      this.#traffic = session.traffic;
      this.#idleSince = now;
    } else if (now - this.#idleSince >= this.#context.timings.idleTimeout) {
      session.close(CloseCode.GoingAway, 'no longer needed');
    }
  }

  /** Closes all dials and connections. After this, only the connections themselves emit events. */
  close(): void {
    this.#closed = true;
    clearTimeout(this.#retry);
    this.#abortDial(CloseCode.Planned, 'closing');
    for (const { connection } of this.#checks.splice(0)) connection.close(CloseCode.Planned, 'closing');
    for (const session of [this.#primary, this.#standby]) session?.close(CloseCode.Planned, 'closing');
  }
}
