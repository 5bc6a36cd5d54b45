import {
  AbortedError,
  ClosedError,
  InvalidArgumentError,
  UnavailableError,
  type ClientConnection,
  type ClusterId,
  type LocalIdentity,
  type NodeId,
  type PeerEnvelope,
  type PeerIdentity,
  type PeerTraffic,
  type Transport,
  type TransportCapabilities,
  type TransportHandlers,
} from '@lolraft/raft-core';
import type { FrameType, Hello } from '@lolraft/raft-wire';
import { PROTOCOL_MAX, PROTOCOL_MIN } from '@lolraft/raft-wire/internal';
import { warnOfUnknownOptions, AwakeClock } from '@lolraft/raft-core/client/internal';
import {
  because,
  type Failure,
  type ThreadCaller,
  responderOf,
  callHandler,
  roleOf,
  type OptionNames,
} from '@lolraft/raft-core/internal';
import {
  checkMemberAddress,
  formatAddress,
  hostOf,
  isEveryInterface,
  parseListen,
  type ListenAddress,
} from './address.js';
import type { Carrier, CarrierListener, Opening, OpeningEvents } from './carrier.js';
import { PipelinedClient } from './client/pipelined-client.js';
import { threadCallerOf } from './client/thread-caller.js';
import { LocalChannel } from './connection/local-channel.js';
import { LocalFrames } from './connection/local-frames.js';
import type { Channel } from './connection/channel.js';
import type { ClientMemory } from './server/client-memory.js';
import { ClientScheduler } from './server/client-scheduler.js';
import { CloseCode } from './connection/close-codes.js';
import { Connection, NO_OWNER, type ConnectionOptions } from './connection/connection.js';
import { Dial, type DialEvents } from './connection/dial.js';
import { HandshakeAcceptor } from './server/handshake-acceptor.js';
import { runIsolated } from './run-isolated.js';
import { fragmentedFraming, unfragmentedFraming } from './connection/framing.js';
import {
  ENVELOPE_RESERVE,
  frameLimitsOf,
  redialPeriod,
  resolveLimits,
  resolveTimings,
  tickPeriod,
  type TimingOptions,
  type TransportLimits,
  type TransportTimings,
} from './limits.js';
import { listenWhenResolved } from './server/listen.js';
import type { LinkContext } from './peer/peer-link.js';
import { PeerSession } from './peer/peer-session.js';
import { Peers } from './peer/peers.js';
import { openRepeatedly } from './connection/repeated-opening.js';
import { ServedClient } from './server/served-client.js';
import { duplexResponses } from './server/served-duplex.js';
import type { AccessPolicy } from './security/access-policy.js';
import { Gate, guarded, ConnectionGuard, isCertified, type ServiceHandlers } from './security/gate.js';
import type { NodeName } from './security/node-name.js';
import { callerProblem, checkPorts, type DataPort, portAccess } from './security/port-rule.js';
import { RefusalLog } from './security/refusal-log.js';
import { Renewals } from './security/renewals.js';
import { revocationCheck } from './security/revocation.js';
import { identifiesMembers, nodeNameOf, ownSecurity, peerProblem, type TlsOptions } from './security/tls.js';
import { FlushScheduler } from './connection/flush-scheduler.js';

export interface FrameTransportOptions {
  /** `host:port`, `[v6]:port`, a port, or `{ host, port }`; loopback unless a host is named. Default: a free port. */
  readonly listen?: string | number | { readonly host?: string; readonly port: number };
  /** The address at which others reach this node. Required if `listen` is a wildcard. Default: the listen address. */
  readonly advertise?: string | undefined;
  /** The certificates for incoming and outgoing connections. Required beyond loopback. Default: no TLS. */
  readonly tls?: TlsOptions | undefined;
  /**
   * The access policy for clients. `parseAccessFile` reads one from text. Without one, every client has full access,
   * and beyond loopback needs a certificate of `tls.ca`.
   */
  readonly access?: AccessPolicy | undefined;
  /**
   * Lets the transport listen or advertise beyond loopback without TLS or credentials, in a network that something else
   * protects. `access` still applies. Default: false.
   */
  readonly insecure?: boolean | undefined;
  /** Called at startup if the node waits for its host name. Default: `process.emitWarning`. */
  readonly onWarning?: (warning: string) => void;
  /** @internal What the program calls these options, for the messages of the rule for ports. */
  readonly optionNames?: DataPort['optionNames'];
  /** Overrides of the `TransportLimits` on connections, calls and messages. */
  readonly limits?: Partial<TransportLimits>;
  /** Limits the requests and responses of all clients together. Default: only each connection is limited. */
  readonly clientMemory?: ClientMemory | undefined;
  /** Overrides of the `TransportTimings`, in milliseconds. */
  readonly timings?: TimingOptions;
}

/** The option names, for transports that extend these options. */
export const FRAME_OPTIONS: OptionNames<FrameTransportOptions> = {
  listen: true,
  advertise: true,
  tls: true,
  access: true,
  insecure: true,
  onWarning: true,
  optionNames: true,
  limits: true,
  timings: true,
  clientMemory: true,
};

/** The options that can change while a node runs. */
export interface ReloadOptions {
  readonly tls?: TlsOptions | undefined;
  readonly access?: AccessPolicy | undefined;
}

const OPTION_NAMES = {
  tls: '`tls`',
  authority: '`tls.ca`',
  policy: '`access`',
  insecure: '`insecure: true` on the transport',
};

/** A placeholder for validating a name pattern before the cluster id is known. */
const ANY_CLUSTER = '0'.repeat(32) as ClusterId;

/** Time for a late timer and a handshake, after a peer's longest pause between two dials. */
const REDIAL_MARGIN_MS = 250;

type State = 'new' | 'starting' | 'started' | 'closing';

/**
 * A transport over any `Carrier`. Peers and clients share one listener. Each pair of peers has one connection, and the
 * messages of one event loop turn share a frame.
 */
export class FrameTransport implements Transport {
  readonly capabilities: TransportCapabilities;
  /** @internal */
  threadCaller?: ThreadCaller | undefined;
  readonly #options: FrameTransportOptions;
  readonly #listen: ListenAddress;
  readonly #limits: TransportLimits;
  readonly #timings: TransportTimings;
  readonly #carrier: Carrier;
  readonly #connectionOptions: ConnectionOptions;
  readonly #flusher = new FlushScheduler();
  readonly #scheduler = new ClientScheduler();
  readonly #gate: Gate;
  #tls: TlsOptions | undefined;
  readonly #renewals: Renewals;
  #nodes: NodeName;
  /** The dates of peers' certificates, recorded in the handshake because a closed socket has no certificate. */
  readonly #certificateDates = new WeakMap<Channel, number>();
  readonly #clients = new Set<ServedClient>();
  /** The `ended` promise of each open connection or dial. */
  readonly #ends = new Set<Promise<void>>();
  readonly #closed = new AbortController();
  #state: State = 'new';
  #starting: Promise<void> | undefined;
  #closing: Promise<void> | undefined;
  #local: LocalIdentity | undefined;
  #handlers: TransportHandlers | undefined;
  #clock: AwakeClock | undefined;
  #listener: CarrierListener | undefined;
  #peers: Peers | undefined;
  #wanted: ReadonlyMap<NodeId, string> = new Map();
  #fallbackAddresses: ReadonlyMap<NodeId, string> = new Map();
  #address: string | undefined;

  /** @throws {InvalidArgumentError} if an option is invalid, or if the options would open the port to strangers. */
  constructor(
    carrier: (limits: TransportLimits, timings: TransportTimings) => Carrier,
    options: FrameTransportOptions,
  ) {
    this.#options = options;
    this.#tls = options.tls;
    this.#nodes = nodeNameOf(options.tls, ANY_CLUSTER);
    this.#gate = new Gate(options.access, this.#nodes);
    warnOfUnknownOptions('FrameTransport', options, FRAME_OPTIONS);
    if (typeof options.listen === 'object') warnOfUnknownOptions('listen', options.listen, { host: true, port: true });
    this.#listen = parseListen(options.listen ?? 0);
    this.#limits = resolveLimits(options.limits);
    this.#timings = resolveTimings(options.timings);
    this.#carrier = carrier(this.#limits, this.#timings);
    this.threadCaller = threadCallerOf(this.#carrier, options.tls);
    this.#renewals = new Renewals(options.tls);
    const frames = frameLimitsOf(this.#limits);
    this.#connectionOptions = { framing: () => fragmentedFraming(frames), closeTimeout: this.#timings.closeTimeout };
    // No peer can know a port that the system has yet to choose.
    const isDialled = this.#listen.port !== 0 || options.advertise !== undefined;
    this.capabilities = {
      maxMessageBytes: this.#limits.maxMessageBytes - ENVELOPE_RESERVE,
      ...(isDialled ? { redialTime: redialPeriod(this.#timings) + REDIAL_MARGIN_MS } : undefined),
    };
    if (options.advertise !== undefined) this.#carrier.checkAddress(options.advertise);
    else if (isEveryInterface(this.#listen.host)) {
      throw new InvalidArgumentError(
        `listening on every interface (${this.#listen.host}) needs \`advertise\`: where others reach this node`,
      );
    }
    if (typeof (options.insecure ?? false) !== 'boolean')
      throw new InvalidArgumentError('`insecure` must be true or false');
    checkPorts([this.dataPort]);
    this.#gate.needsCertificate = portAccess(this.dataPort).type === 'needsCertificate';
  }

  /** @internal The current settings, for the rule for ports. */
  get dataPort(): DataPort {
    const { advertise, insecure, optionNames = OPTION_NAMES } = this.#options;
    return {
      name: "the transport's port",
      hosts: [this.#listen.host, ...(advertise === undefined ? [] : [hostOf(advertise)])],
      tls: this.#tls && { ca: this.#tls.ca, require: this.#tls.require },
      hasPolicy: this.#gate.authenticator !== undefined,
      acceptsPeers: true,
      insecure: insecure === true,
      optionNames,
    };
  }

  get #advertised(): string | undefined {
    return this.#options.advertise ?? this.#address;
  }

  /** @throws {InvalidArgumentError} before `start`, unless `advertise` is set. */
  get address(): string {
    const address = this.#advertised;
    if (address === undefined) throw new InvalidArgumentError('the address is known once the transport has started');
    return address;
  }

  checkAddress(address: string): void {
    checkMemberAddress(address, [this.#carrier.plain, this.#carrier.secure]);
    this.#carrier.checkAddress(address);
  }

  checkOwnAddress(address: string): void {
    // A placeholder is no address at which anybody could reach the node.
    if (!URL.canParse(address)) return;
    const own = this.dataPort;
    const port = { ...own, hosts: [...own.hosts, hostOf(address)] };
    checkPorts([port]);
    if (portAccess(port).type === 'needsCertificate' && !this.#gate.needsCertificate)
      throw new InvalidArgumentError(`others reach this node at ${address}: give that to its transport as advertise`);
  }

  async start(identity: LocalIdentity, handlers: TransportHandlers): Promise<void> {
    if (this.#state === 'closing') throw new ClosedError('the transport');
    if (this.#state !== 'new') throw new InvalidArgumentError('the transport has been started already');
    this.#state = 'starting';
    this.#local = identity;
    this.#handlers = this.#guard(handlers);
    this.#starting = this.#start(identity, this.#handlers);
    await this.#starting;
  }

  async #start(identity: LocalIdentity, handlers: TransportHandlers): Promise<void> {
    const tls = this.#tls;
    this.#nodes = nodeNameOf(tls, identity.cluster);
    this.#gate.nodes = this.#nodes;
    this.#gate.revocation = revocationCheck(this.#nodes, handlers);
    this.#gate.isMember = (node, date) => identifiesMembers(this.#tls) && handlers.isMember?.(node, date);
    const clock = new AwakeClock(tickPeriod(this.#timings), () => this.#tick());
    this.#clock = clock;
    const now = (): number => clock.now;
    const listener = this.#carrier.listener({
      listen: this.#listen,
      tls,
      limits: this.#limits,
      timings: this.#timings,
      identity,
      handlers,
      now,
      clientMemory: this.#options.clientMemory,
      visit: (credentials, remote, admit) => {
        const visitor = new ConnectionGuard(this.#gate, credentials, admit);
        return { visitor, handlers: guarded(handlers, visitor, remote) };
      },
      onOpen: (channel) => this.#onOpen(identity, handlers, channel),
      onClient: (channel) => this.#onClient(handlers, channel),
      onRefused: (reason, remote) => handlers.onRefused(reason, remote),
      remoteProblem: (address, security) => this.#remoteProblem(address, security),
      watchTls: (server) => this.#renewals.watch(server),
    });
    this.#listener = listener;
    this.#peers = new Peers(this.#linkContext(identity, handlers, now), this.#flusher);
    try {
      const port = await listenWhenResolved(listener, {
        host: this.#listen.host,
        timings: this.#timings,
        signal: this.#closed.signal,
        warn: (text) => this.#warn(text, 'LOL_UNRESOLVED'),
      });
      this.#address = formatAddress(
        tls === undefined ? this.#carrier.plain : this.#carrier.secure,
        this.#listen.host,
        port,
      );
    } catch (error) {
      clock.stop();
      throw error;
    }
    if (this.#isClosing()) throw new ClosedError('the transport');
    this.#state = 'started';
    this.#peers.set(this.#wanted, this.#fallbackAddresses);
  }

  #warn(text: string, code: string): void {
    const { onWarning = () => process.emitWarning(text, { code }) } = this.#options;
    runIsolated(() => onWarning(text));
  }

  #remoteProblem(address: string, security: Channel['security']): string | undefined {
    return callerProblem({ ...this.dataPort, name: "the transport's port" }, address, isCertified(security));
  }

  /**
   * Replaces the certificates or the access policy without a restart. Later calls on open connections are checked
   * against the new policy. Connections to peers are replaced by ones with the new certificates.
   * @throws {InvalidArgumentError} if an option is invalid, TLS would be switched on or off, or the port would be open
   * to strangers. Nothing changes then.
   */
  reload(options: ReloadOptions): void {
    warnOfUnknownOptions('FrameTransport.reload', options, { tls: true, access: true });
    const { tls, access } = options;
    if (tls !== undefined) {
      const previous = this.#tls;
      if (previous === undefined)
        throw new InvalidArgumentError(
          'TLS cannot be switched on later: pass `tls` to the constructor of the transport',
        );
      if ((tls.require ?? 'peers') !== (previous.require ?? 'peers') || tls.nodeName !== previous.nodeName)
        throw new InvalidArgumentError(
          '`require` and `nodeName` cannot change later: set them in `tls` of the constructor of the transport, ' +
            'and give a node with `tlsCert` the same values as `tlsRequire` and `tlsNodeName`',
        );
      const port = this.dataPort;
      checkPorts([{ ...port, tls, hasPolicy: port.hasPolicy || access !== undefined }]);
    }
    // Validate before changing anything.
    const applyPolicy = access === undefined ? undefined : this.#gate.prepare(access);
    if (tls !== undefined) {
      this.#carrier.reload(tls);
      this.#listener?.reload(tls);
      this.#tls = tls;
      this.threadCaller = threadCallerOf(this.#carrier, tls);
      this.#renewals.reload(tls);
    }
    applyPolicy?.();
  }

  // `close` may be called while `start` waits, which the compiler cannot see.
  #isClosing(): boolean {
    return this.#state === 'closing';
  }

  /**
   * Mutes the handlers once the transport closes, and isolates their errors. `Required` ensures that none is omitted.
   */
  #guard(handlers: TransportHandlers): TransportHandlers & Required<Omit<TransportHandlers, 'revocation'>> {
    const refusals = new RefusalLog((...refusal) => handlers.onRefused(...refusal));
    const notify = (callback: () => void): void => {
      if (!this.#isClosing()) runIsolated(callback);
    };
    return {
      services: handlers.services ?? [],
      roleOf: (request) => handlers.roleOf?.(request) ?? roleOf(request, handlers.services),
      knows: (peer) => {
        let isKnown = false;
        notify(() => (isKnown = handlers.knows?.(peer) ?? false));
        return isKnown;
      },
      ...(handlers.revocation && { revocation: handlers.revocation.bind(handlers) }),
      isMember: handlers.isMember?.bind(handlers) ?? (() => false),
      onMessages: (from, envelopes) => notify(() => handlers.onMessages(from, envelopes)),
      onPeerUp: (peer) => notify(() => handlers.onPeerUp(peer)),
      onPeerDown: (peer, reason, kind) => notify(() => handlers.onPeerDown(peer, reason, kind)),
      onFound: (node, address) => notify(() => handlers.onFound?.(node, address)),
      onOtherCluster: (node, address, cluster) => notify(() => handlers.onOtherCluster?.(node, address, cluster)),
      onDialledByOtherCluster: (...dial) => notify(() => handlers.onDialledByOtherCluster?.(...dial)),
      onOriginalRunning: (peer) => notify(() => handlers.onOriginalRunning?.(peer)),
      onDropped: (peer, messages) => notify(() => handlers.onDropped(peer, messages)),
      onRefused: (...refusal) => notify(() => refusals.add(...refusal)),
      // An error from the next three handlers becomes the client's response: see `ServedClient`.
      onCall: callHandler(responderOf(handlers)),
      onStream: (request, context) => handlers.onStream(request, context),
      onDuplex: (request, messages, context) => duplexResponses(handlers, request, messages, context),
    };
  }

  #linkContext(local: LocalIdentity, handlers: TransportHandlers, now: () => number): LinkContext {
    const advertised = (): string | undefined => this.#advertised;
    return {
      local,
      get address() {
        return advertised();
      },
      timings: this.#timings,
      now,
      renewals: this.#renewals,
      dial: (address, hello, events) => this.#dial(address, hello, events),
      session: (peer, connection, outgoing, events) =>
        new PeerSession(
          this.#withCertificate(peer, connection.channel),
          connection,
          outgoing,
          now(),
          this.#limits,
          events,
        ),
      certificateProblem: (peer, { channel }) => this.#certificateProblem(peer, channel),
      revocation: (peer) => this.#revocation(peer),
      knows: (peer) => handlers.knows?.(peer) ?? false,
      onUp: (peer) => handlers.onPeerUp(peer),
      onDown: (peer, reason, kind) => handlers.onPeerDown(peer, reason, kind),
      onMessages: (peer, envelopes) => handlers.onMessages(peer, envelopes),
      onDropped: (peer, messages) => handlers.onDropped(peer, messages),
      onRefused: (reason, remote, details) => handlers.onRefused(reason, remote, details),
      onFound: (peer, found) => handlers.onFound?.(peer, found),
      onOtherCluster: (peer, address, cluster) => handlers.onOtherCluster?.(peer, address, cluster),
      onOriginalRunning: (peer) => {
        // A refused copy that stayed reachable would take its original's place when the original next restarts.
        this.#peers?.close();
        handlers.onOriginalRunning?.(peer);
      },
    };
  }

  #withCertificate(peer: PeerIdentity, channel: Channel): PeerIdentity {
    const certificateDate = this.#certificateDates.get(channel);
    return certificateDate === undefined ? peer : { ...peer, certificateDate };
  }

  #revocation({ node, certificateDate }: PeerIdentity): string | undefined {
    return certificateDate === undefined ? undefined : this.#handlers?.revocation?.(node, certificateDate, 'peer');
  }

  #certificateProblem(peer: PeerIdentity, channel: Channel): Failure | undefined {
    const { security } = channel;
    if (security?.certificate !== undefined && this.#handlers?.revocation !== undefined)
      this.#certificateDates.set(channel, Date.parse(security.certificate.valid_from));
    const { node } = peer;
    const message = peerProblem(this.#tls, this.#nodes, security, peer);
    const hasExpired = security?.problem === 'CERT_HAS_EXPIRED';
    if (message !== undefined)
      return because(hasExpired ? 'CERTIFICATE_EXPIRED' : 'CERTIFICATE_REJECTED', { message }, { node });
    const revoked = this.#revocation(this.#withCertificate(peer, channel));
    return revoked === undefined ? undefined : because('CERTIFICATE_REVOKED', { message: revoked }, { node });
  }

  #dial(address: string, hello: Hello, events: DialEvents): Dial {
    const dialler = hello.type === 'peer' ? `lol (node ${hello.identity.node})` : 'lol (is anybody there?)';
    const open = (opening: OpeningEvents): Opening => this.#carrier.open(address, dialler, opening);
    const options = {
      ...this.#connectionOptions,
      handshakeTimeout: this.#timings.handshakeTimeout,
      open: (opening: OpeningEvents) => openRepeatedly(open, redialPeriod(this.#timings), opening),
    };
    const dial = new Dial(hello, this.#flusher, options, events);
    this.#track(dial.ended);
    return dial;
  }

  #track(ended: Promise<void>): void {
    this.#ends.add(ended);
    void ended.then(() => this.#ends.delete(ended));
  }

  /** Starts the handshake on an incoming channel. */
  #onOpen(local: LocalIdentity, handlers: TransportHandlers, channel: Channel): void {
    const guard = new ConnectionGuard(this.#gate, channel, () => this.#listener?.admit(channel, 'client'));
    const { connection } = new HandshakeAcceptor(channel, this.#flusher, this.#connectionOptions, {
      local,
      address: this.#advertised,
      certificateProblem: (peer) => this.#certificateProblem(peer, channel),
      admit: (as) => {
        if (as === 'client') return guard.enter();
        return this.#peers?.isClosed === true ? 'this process takes no more peers' : this.#listener?.admit(channel, as);
      },
      onPeer: (from, peer, hello) => {
        const { dialledAddress } = hello;
        if (dialledAddress !== undefined && dialledAddress === this.#advertised)
          handlers.onFound?.(local.node, dialledAddress);
        this.#peers?.accept(from, peer, hello);
      },
      onClient: (from) => void this.#serve(from, guarded(handlers, guard, channel.remote)),
      onRefused: (reason, _remote, details) => handlers.onRefused(reason, channel.remote, details),
      onOtherCluster: ({ identity, address }) =>
        handlers.onDialledByOtherCluster?.(identity.node, address, identity.cluster),
    });
    this.#track(connection.ended);
    if (this.#isClosing()) connection.close(CloseCode.GoingAway, 'closing');
  }

  /** Serves a client channel that needs no handshake. */
  #onClient(handlers: TransportHandlers, channel: Channel): void {
    const options = { ...this.#connectionOptions, framing: () => unfragmentedFraming('client') };
    const connection = new Connection(channel, NO_OWNER, this.#flusher, options);
    this.#track(connection.ended);
    const guard = new ConnectionGuard(this.#gate, channel, () => this.#listener?.admit(channel, 'client'));
    guard.enter();
    const client = this.#serve(connection, guarded(handlers, guard, channel.remote));
    if (this.#isClosing()) client.close(CloseCode.GoingAway, 'closing');
  }

  /**
   * Connects a client in this process, without a socket. Its calls have the limits and the access checks of a client
   * without a certificate, or with this node's current one if `asNode` is set or every caller needs one.
   * @throws {UnavailableError} unless the transport is running.
   * @internal
   */
  async connectLocally({ signal }: { readonly signal?: AbortSignal } = {}, asNode = false): Promise<ClientConnection> {
    if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
    const handlers = this.#handlers;
    if (this.#state !== 'started' || handlers === undefined)
      throw new UnavailableError('cannot connect to this node: it is not running', 'not_applied');
    const frames = new LocalFrames();
    const connectionOf = (end: Channel, received: FrameType): Connection => {
      const options = { ...this.#connectionOptions, framing: () => unfragmentedFraming(received) };
      return Object.assign(new Connection(end, NO_OWNER, this.#flusher, options), { local: frames });
    };
    const local = new LocalChannel();
    this.#track(local.ended);
    const presentsCertificate = asNode || portAccess(this.dataPort).type === 'needsCertificate';
    const security = (): Channel['security'] => (presentsCertificate ? ownSecurity(this.#tls) : undefined);
    // The credentials are read again when the certificate expires, because the connection outlives it.
    const credentials = {
      get security() {
        return security();
      },
    };
    // The listener's admission limits sockets, so it has nothing to count.
    const guard = new ConnectionGuard(this.#gate, credentials, () => undefined);
    this.#serve(connectionOf(local, 'client'), guarded(handlers, guard, local.remote));
    return new PipelinedClient(connectionOf(local.other, 'server'), this.#limits, this.#timings, { duplex: true });
  }

  #serve(connection: Connection, handlers: ServiceHandlers): ServedClient {
    const onEnd = (): void => void this.#clients.delete(client);
    const client = new ServedClient(
      connection,
      this.#limits,
      handlers,
      this.#scheduler,
      onEnd,
      this.#options.clientMemory,
    );
    this.#clients.add(client);
    return client;
  }

  #tick(): void {
    this.#listener?.tick();
    this.#peers?.tick();
    const now = this.#clock?.now ?? 0;
    for (const client of this.#clients) client.tick(now, this.#timings.clientKeepAlive);
  }

  setPeers(peers: ReadonlyMap<NodeId, string>, others: ReadonlyMap<NodeId, string> = new Map()): void {
    this.#wanted = new Map(peers);
    this.#fallbackAddresses = new Map(others);
    if (this.#state === 'started') this.#peers?.set(this.#wanted, this.#fallbackAddresses);
  }

  async isOpen(address: string, node?: NodeId): Promise<boolean> {
    try {
      this.#carrier.checkAddress(address);
    } catch (error) {
      // Configurations from older builds may have invalid addresses.
      if (error instanceof InvalidArgumentError) return false;
      throw error;
    }
    const identity = node === undefined ? undefined : this.#local;
    const versions = { protocolMin: PROTOCOL_MIN, protocolMax: PROTOCOL_MAX };
    // Every node refuses a hello that is addressed to its own sender, so no connection of a peer is replaced.
    const hello: Hello =
      identity === undefined
        ? { type: 'client', ...versions }
        : { type: 'peer', ...versions, identity, target: identity.node, token: undefined };
    return await new Promise((resolve) => {
      const dial = this.#dial(address, hello, {
        onAccepted: (connection) => {
          connection.close(CloseCode.GoingAway, 'no longer needed');
          resolve(true);
        },
        onFailed: (_reason, refused, _cause, refuser) => {
          if (identity === undefined) resolve(dial.greeted);
          else if (refused === 'same_node') resolve(node === identity.node);
          else resolve(refused === 'wrong_node' && refuser === node);
        },
      });
    });
  }

  send(to: NodeId, envelopes: readonly PeerEnvelope[]): boolean {
    if (this.#state !== 'started' || this.#peers === undefined) return false;
    return this.#peers.send(to, envelopes);
  }

  /** The traffic of each peer. A peer's counters are dropped once no connection to it is kept. */
  traffic(): ReadonlyMap<NodeId, PeerTraffic> {
    return this.#peers?.traffic() ?? new Map<NodeId, PeerTraffic>();
  }

  /** @internal */
  certificateRefusals(): ReadonlyMap<NodeId, Failure> {
    return this.#peers?.certificateRefusals() ?? new Map<NodeId, Failure>();
  }

  /** @internal */
  clientConnections(): { readonly used: number; readonly limit: number } | undefined {
    const used = this.#listener?.clients;
    return used === undefined ? undefined : { used, limit: this.#limits.maxConnections };
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#state = 'closing';
    this.#closed.abort();
    // The caller of `start` gets any error. Closing only waits for the start to settle.
    await this.#starting?.catch(() => undefined);
    this.#clock?.stop();
    const closed = this.#listener?.close();
    this.#peers?.close();
    for (const client of this.#clients) client.close(CloseCode.GoingAway, 'closing');
    const destroyTimer = setTimeout(() => this.#listener?.destroyAll(), this.#timings.closeTimeout);
    await Promise.all([closed, ...this.#ends]);
    clearTimeout(destroyTimer);
  }
}
