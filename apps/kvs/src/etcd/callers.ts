import { withBackpressure } from '../api/large-writes.js';
import { Effort, Slices } from '@lolraft/app-kit';
import { decodeNamedLeases } from '@lolraft/kvs-client';
import type { AppSecurity, HttpCaller } from '@lolraft/node-kit';
import {
  type AccessRole,
  DEFAULT_GROUP,
  InternalError,
  RaftError,
  type RaftGroup,
  type WriteResult,
} from '@lolraft/raft-core';
import type { PeerCertificate } from 'node:tls';
import { GrpcStatus } from '../grpc/status.js';
import { type KvsGroup, type Lessor, StoreCalls, untilRaised } from '../api/store-calls.js';
import { USERS_SINCE } from '../state/commands-since.js';
import type { Bounds } from '../state/keys.js';
import type { Store } from '../state/store.js';
import { voucherOf } from '../users/asked.js';
import { decodeUserAnswer, encodeEnvelope, type Voucher } from '../users/envelope.js';
import { Passwords } from '../users/passwords.js';
import { mayReadLeasedKeys, mayTouchKeysOf } from '../users/rights.js';
import { Tokens } from '../users/tokens.js';
import type { UserChange } from '../users/user-change.js';
import { FIRST_REVISION, NODE, type Users } from '../users/users.js';
import { CertifiedUser, type Credential, tokenOf } from './credential.js';
import { EtcdError, isAboutCaller, refusal } from './errors.js';
import { asEtcdError } from './failures.js';
import { STATS_QUERY } from '../state/stats-query.js';

/** How often a call is tried whose rights have changed while it was under way. */
const MAX_TRIES = 5;
const CHANGE_MS = 10_000;

export interface CallersSite {
  readonly group: RaftGroup;
  /** The state of the group on this node. */
  readonly state: () => Store;
  readonly security: Pick<AppSecurity, 'hasPolicy' | 'authorize' | 'tls'>;
  readonly lessor: (credential?: string) => Lessor;
}

/**
 * Who calls etcd's API, and what it may do. Until etcd's users are enabled, the node's access file says so; from then on
 * users do, and of the access file only those count that are administrators.
 *
 * This node's state may be a moment behind. What it lets in, the state machine judges again; what it would refuse, it
 * decides once it has looked what the leader has (`lookUp`).
 */
export class Callers {
  readonly #site: CallersSite;
  readonly #group: KvsGroup;
  readonly #tokens: Tokens;
  /** Of connections that are open. */
  readonly #certified = new WeakMap<PeerCertificate, CertifiedUser>();
  readonly passwords = new Passwords();
  /** For those who show nothing: one for all, since to make it takes as long as a short call. */
  readonly #open: StoreCalls;

  constructor(site: CallersSite) {
    this.#site = site;
    this.#group = site.group;
    this.#open = new StoreCalls(DEFAULT_GROUP, withBackpressure(this.#group), site.lessor());
    this.#tokens = new Tokens(() => site.state().users);
  }

  get users(): Users {
    return this.#site.state().users;
  }

  /** Whether callers have to show who they are. */
  get haveNames(): boolean {
    return this.users.areEnabled || this.#site.security.hasPolicy();
  }

  /** Whether a method needs no login. Unlike etcd 3.7, this holds for the members: Patroni asks before it logs in. */
  isOpen(method: string): boolean {
    return method === 'MemberList' && this.users.areEnabled;
  }

  /**
   * Compaction destroys the history of all keys, so of etcd's users only root may ask for it. The state machine lets
   * every user compact, as older builds do. So this node first catches up with the leader.
   * @throws {EtcdError | RaftError}
   */
  async checkCompaction(credential: Credential | undefined): Promise<void> {
    if (this.#mayHaveUsers) await this.lookUp();
    if (this.users.areEnabled && !this.users.isRoot(this.userOf(credential))) throw refusal('permissionDenied');
  }

  /** As with etcd, a user lists leases only if it may read all keys that have one. @throws {EtcdError | RaftError} */
  async checkLeaseList(credential: Credential | undefined): Promise<void> {
    if (this.#mayHaveUsers) await this.lookUp();
    if (!this.users.areEnabled) return;
    const work = mayReadLeasedKeys(this.#site.state().clone(), this.userOf(credential), new Effort());
    if (!(await new Slices().complete(work))) throw refusal('permissionDenied');
  }

  /**
   * Whom a certificate names. As with etcd, that counts only where nobody gets in without one: then whoever signs them knows what their
   * names mean.
   */
  userIn({ certificate }: Pick<HttpCaller, 'certificate'>): CertifiedUser | undefined {
    if (this.#site.security.tls?.require !== 'everybody' || certificate === undefined) return undefined;
    let user = this.#certified.get(certificate);
    if (user === undefined) {
      user = new CertifiedUser(certificate);
      this.#certified.set(certificate, user);
    }
    return user;
  }

  /** @throws {EtcdError | RaftError} @returns the name of the caller in the access file, if that counts. */
  authorize(role: AccessRole, caller: HttpCaller, credential: Credential | undefined): string | undefined {
    const { security } = this.#site;
    if (!this.users.areEnabled) return security.authorize(role, caller);
    const user = this.userOf(credential);
    if (role === 'admin' && !this.users.isRoot(user)) throw refusal('permissionDenied');
    return undefined;
  }

  /** Who that is, while users are enabled. @throws {EtcdError} */
  userOf(credential: Credential | undefined): string {
    if (credential === undefined) throw refusal('userEmpty');
    if (typeof credential !== 'string') return this.#userNamed(credential);
    const token = credential;
    const user = this.#tokens.userOf(token) ?? (this.#administratorOf(token) === undefined ? undefined : NODE);
    if (user === undefined) throw refusal('invalidToken');
    return user;
  }

  #userNamed({ name, until }: CertifiedUser): string {
    if (Date.now() > until) throw refusal('userEmpty');
    if (!this.users.users.has(name)) throw refusal('permissionDenied');
    return name;
  }

  /** The name that the access file has for a token, if it is that of an administrator. */
  #administratorOf(token: string): string | undefined {
    const { security } = this.#site;
    if (!security.hasPolicy()) return undefined;
    try {
      return security.authorize('admin', { headers: { authorization: `Bearer ${token}` }, certificate: undefined });
    } catch (error) {
      if (error instanceof RaftError) return undefined;
      throw error;
    }
  }

  /** @returns the token of a user; undefined if users are not enabled. @throws {EtcdError | RaftError} */
  async logIn(name: string, password: string): Promise<string | undefined> {
    if (!this.#mayHaveUsers) return undefined;
    await this.lookUp();
    if (!this.users.areEnabled) return undefined;
    const user = this.users.users.get(name);
    if (user?.password === null) throw refusal('noPasswordUser');
    const isRight = await this.passwords.isRight(password, user?.password ?? '');
    // It may have got another one meanwhile.
    if (isRight && this.users.users.get(name)?.since === user?.since) return this.#tokens.issue(name);
    if (this.#administratorOf(password) === `token ${name}`) return password;
    throw refusal('authenticationFailed');
  }

  /** Whether there may be users: known here, or at the leader. */
  get #mayHaveUsers(): boolean {
    return this.users.revision > FIRST_REVISION || this.#site.group.status().clusterVersion >= USERS_SINCE;
  }

  /** Waits until this node has what the leader has. @throws {RaftError} @returns the store's revision then. */
  async lookUp(): Promise<number> {
    await this.#site.group.read(STATS_QUERY);
    return this.#site.state().revision;
  }

  /** Whether a refusal may be due to what this node does not know yet. */
  mayBeOld(error: unknown): boolean {
    return isAboutCaller(asEtcdError(error)) && this.#mayHaveUsers;
  }

  /** The store, for this caller. */
  store(credential?: Credential): StoreCalls {
    const { lessor } = this.#site;
    const group = withBackpressure(this.#group);
    // For nobody, there is still what anybody may ask.
    if (credential === undefined) return this.#open;
    const token = tokenOf(credential);
    if (!this.users.areEnabled) return new StoreCalls(DEFAULT_GROUP, group, lessor(token), undefined, token);
    const vouched: KvsGroup = {
      write: (payload, options) =>
        this.#vouch(credential, (voucher) => group.write(encodeEnvelope({ voucher }, payload), options)),
      read: (payload, options) =>
        this.#vouch(credential, (voucher) => group.read(encodeEnvelope({ voucher }, payload), options)),
    };
    return new StoreCalls(DEFAULT_GROUP, vouched, this.#lessorFor(credential));
  }

  /** Whether a caller may still read a range; for watches. @throws {EtcdError} */
  checkRead(credential: Credential | undefined, bounds: Bounds): void {
    if (this.users.areEnabled && !this.users.permits(this.userOf(credential), 'read', bounds))
      throw refusal('permissionDenied');
  }

  /** Changes users or roles, for this caller. @throws {EtcdError | RaftError} @returns the store's revision. */
  async change(credential: Credential | undefined, change: UserChange): Promise<number> {
    const write = (payload: Uint8Array, caller?: string): Promise<WriteResult> =>
      untilRaised(() => this.#group.write(payload, { credential: caller, timeout: CHANGE_MS }));
    const { value } = this.users.areEnabled
      ? await this.#vouch(credential, (voucher) => write(encodeEnvelope({ voucher, change })))
      : await write(encodeEnvelope({ change }), tokenOf(credential));
    const { revision, refused } = decodeUserAnswer(value) ?? missing();
    if (refused !== undefined) throw refusal(refused);
    return revision;
  }

  /** Sends something in the name of a user; anew if users or roles have changed on its way. */
  async #vouch<T extends { readonly value: Uint8Array }>(
    credential: Credential | undefined,
    send: (voucher: Voucher) => Promise<T>,
  ): Promise<T> {
    for (let tries = 1; ; tries++) {
      const done = await send(voucherOf(this.users, this.userOf(credential))).catch(explain);
      const refused = decodeUserAnswer(done.value)?.refused;
      if (refused === undefined) return done;
      if (refused !== 'oldRevision' || tries === MAX_TRIES) throw refusal(refused);
      await this.lookUp();
    }
  }

  /** Leases are renewed by those who may change their keys. */
  #lessorFor(credential: Credential | undefined): Lessor {
    return async (method, request, signal) => {
      const user = this.userOf(credential);
      const store = this.#site.state().clone();
      const slices = new Slices();
      if (method === 'KeepAlive')
        for (const lease of decodeNamedLeases(request).leases)
          if (!(await slices.complete(mayTouchKeysOf(store, user, lease, 'write', new Effort()))))
            throw refusal('permissionDenied');
      return this.#site.lessor()(method, request, signal);
    };
  }
}

/** A leader that refuses what this node has vouched for means the node: the user can do nothing about it. */
function explain(error: unknown): never {
  if (!(error instanceof RaftError) || error.code !== 'UNAUTHENTICATED') throw error;
  const text = 'the leader does not know who this node is: with an access file, nodes need certificates';
  throw new EtcdError(GrpcStatus.FAILED_PRECONDITION, text, { cause: error });
}

function missing(): never {
  throw new InternalError('a change of users was answered with something else');
}

/** What stands behind `Bearer`, if somebody has shown anything. */
export function tokenIn(authorization: string | readonly string[] | undefined): string | undefined {
  return typeof authorization === 'string' ? authorization.replace(/^bearer +/i, '') : undefined;
}
