import { GrpcStatus } from '../../grpc/status.js';
import { withBackpressure } from '../../large-writes.js';
import { WorkBudget, TimeSlicer } from '@lolraft/app/parts';
import { decodeNamedLeases } from '@lolraft/kvs-client/internal';
import type { AppSecurity, HttpCaller } from '@lolraft/cli/serve';
import {
  type AccessRole,
  DEFAULT_GROUP,
  InternalError,
  RaftError,
  type RaftGroup,
  type WriteResult,
} from '@lolraft/raft-core';
import type { PeerCertificate } from 'node:tls';
import { type KvsGroup, type Lessor, LocalStore } from '../../../service/local-store.js';
import type { Bounds } from '../../../machine/tree/keys.js';
import type { Store } from '../../../machine/state/store.js';
import { proofOf } from '../../../machine/users/requests.js';
import { decodeUserResponse, encodeEnvelope, type UserProof } from '../../../machine/users/envelope.js';
import { Passwords } from '../../../machine/users/passwords.js';
import { mayReadLeasedKeys, mayTouchKeysOf } from '../../../machine/users/rights.js';
import { Tokens } from '../../../machine/users/tokens.js';
import type { UserChange } from '../../../machine/users/user-change.js';
import { NODE, type Users } from '../../../machine/users/users.js';
import { CertifiedUser, type Credential, tokenOf } from './credential.js';
import { EtcdHashes } from './etcd-hashes.js';
import { EtcdError, etcdError } from '../errors.js';
import { STATS_QUERY } from '../../../machine/state/stats-query.js';

/** The maximum number of attempts of a call, if users or roles change while it is in flight. */
const MAX_TRIES = 5;
const CHANGE_MS = 10_000;

export interface AuthenticatorDeps {
  readonly group: RaftGroup;
  /** The state of the group on this node. */
  readonly state: () => Store;
  readonly security: Pick<AppSecurity, 'hasPolicy' | 'authorize' | 'checkRevocation' | 'tls'>;
  /** Whether a client's certificate only admits it to the port, and does not identify it. Default: false. */
  readonly ignoresCertificateNames?: boolean;
  readonly lessor: (credential?: string) => Lessor;
  readonly warn: (text: string) => void;
}

/**
 * Authenticates and authorizes the callers of etcd's API. Until etcd's users are enabled, the node's access file
 * decides. After that the users decide, and only the administrators of the access file still count.
 *
 * This node's state may lag. The state machine checks again the calls that the node accepts. Before the node rejects a
 * call, it catches up with the leader.
 */
export class Authenticator {
  readonly #deps: AuthenticatorDeps;
  readonly #group: KvsGroup;
  readonly #tokens: Tokens;
  /** A cache for the certificates of open connections. */
  readonly #certified = new WeakMap<PeerCertificate, CertifiedUser>();
  readonly passwords = new Passwords();
  readonly etcdHashes: EtcdHashes;
  /** The store that all callers without credentials share, since creating one takes as long as a short call. */
  readonly #anonymous: LocalStore;

  constructor(deps: AuthenticatorDeps) {
    this.#deps = deps;
    this.#group = deps.group;
    this.#anonymous = new LocalStore(DEFAULT_GROUP, withBackpressure(this.#group), deps.lessor());
    this.#tokens = new Tokens(() => deps.state().users);
    this.etcdHashes = new EtcdHashes({
      passwords: this.passwords,
      clusterVersion: () => deps.group.status().clusterVersion,
      write: (change) =>
        this.#sendAs(
          () => NODE,
          (voucher) => this.#group.write(encodeEnvelope({ voucher, change }), { timeout: CHANGE_MS }),
        ),
      warn: deps.warn,
    });
  }

  get users(): Users {
    return this.#deps.state().users;
  }

  /** Whether callers have to authenticate. */
  get requiresAuthentication(): boolean {
    return this.users.areEnabled || this.#deps.security.hasPolicy();
  }

  /**
   * Compaction destroys the history of all keys, so of etcd's users only root may ask for it. The state machine lets
   * every user compact, because stored logs must replay unchanged. So this node first catches up with the leader.
   * @throws {EtcdError | RaftError}
   */
  async checkCompaction(credential: Credential | undefined): Promise<void> {
    await this.catchUp();
    if (this.users.areEnabled && !this.users.isRoot(this.userOf(credential))) throw etcdError('permissionDenied');
  }

  /**
   * As in etcd, a user may list leases only if it may read all keys that have a lease.
   * @throws {EtcdError | RaftError}
   */
  async checkLeaseList(credential: Credential | undefined): Promise<void> {
    await this.catchUp();
    if (!this.users.areEnabled) return;
    const work = mayReadLeasedKeys(this.#deps.state().clone(), this.userOf(credential), new WorkBudget());
    if (!(await new TimeSlicer().complete(work))) throw etcdError('permissionDenied');
  }

  /**
   * The user that a certificate names. As in etcd, this counts only if all clients need a certificate: then the CA
   * knows that the names it signs identify users.
   */
  userIn({ certificate }: Pick<HttpCaller, 'certificate'>): CertifiedUser | undefined {
    if (this.#deps.security.tls?.require !== 'everybody' || certificate === undefined) return undefined;
    if (this.#deps.ignoresCertificateNames === true) return undefined;
    let user = this.#certified.get(certificate);
    if (user === undefined) {
      user = new CertifiedUser(certificate);
      this.#certified.set(certificate, user);
    }
    return user;
  }

  /** @throws {EtcdError | RaftError} @returns the caller's name in the access file, unless users are enabled. */
  authorize(role: AccessRole, caller: HttpCaller, credential: Credential | undefined): string | undefined {
    const { security, ignoresCertificateNames = false } = this.#deps;
    if (!this.users.areEnabled)
      return security.authorize(role, ignoresCertificateNames ? { ...caller, certificate: undefined } : caller);
    security.checkRevocation?.(caller.certificate);
    const user = this.userOf(credential);
    if (role === 'admin' && !this.users.isRoot(user)) throw etcdError('permissionDenied');
    return undefined;
  }

  /** The name of the caller, while users are enabled. @throws {EtcdError} */
  userOf(credential: Credential | undefined): string {
    if (credential === undefined) throw etcdError('userEmpty');
    if (typeof credential !== 'string') return this.#userNamed(credential);
    const token = credential;
    const user = this.#tokens.userOf(token) ?? (this.#administratorOf(token) === undefined ? undefined : NODE);
    if (user === undefined) throw etcdError('invalidToken');
    return user;
  }

  #userNamed({ name, expiresAt }: CertifiedUser): string {
    if (Date.now() > expiresAt) throw etcdError('userEmpty');
    if (!this.users.users.has(name)) throw etcdError('permissionDenied');
    return name;
  }

  /** The name of a token in the access file, if it belongs to an administrator. */
  #administratorOf(token: string): string | undefined {
    const { security } = this.#deps;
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
    await this.catchUp();
    if (!this.users.areEnabled) return undefined;
    const user = this.users.users.get(name);
    if (user?.password === null) throw etcdError('noPasswordUser');
    const hash = user?.password ?? '';
    const matches = await this.passwords.verify(password, hash);
    // The password may have changed during the check.
    if (matches && this.users.users.get(name)?.since === user?.since) {
      // A token that was issued after the wait could belong to a new password.
      const token = this.#tokens.issue(name);
      await this.etcdHashes.addAtLogin(name, hash, password);
      return token;
    }
    if (this.#administratorOf(password) === `token ${name}`) return password;
    throw etcdError('authenticationFailed');
  }

  /** Waits until this node has caught up with the leader. @throws {RaftError} @returns the store's revision then. */
  async catchUp(): Promise<number> {
    await this.#deps.group.read(STATS_QUERY);
    return this.#deps.state().revision;
  }

  /** The store, for this caller. @param lessor Default: that of this node. */
  store(credential?: Credential, lessor = this.#deps.lessor): LocalStore {
    const group = withBackpressure(this.#group);
    // A caller without credentials can still make the requests that need no login.
    if (credential === undefined)
      return lessor === this.#deps.lessor ? this.#anonymous : new LocalStore(DEFAULT_GROUP, group, lessor());
    const token = tokenOf(credential);
    if (!this.users.areEnabled) return new LocalStore(DEFAULT_GROUP, group, lessor(token), undefined, token);
    const user = (): string => this.userOf(credential);
    const asUser: KvsGroup = {
      write: (payload, options) =>
        this.#sendAs(user, (voucher) => group.write(encodeEnvelope({ voucher }, payload), options)),
      read: (payload, options) =>
        this.#sendAs(user, (voucher) => group.read(encodeEnvelope({ voucher }, payload), options)),
    };
    return new LocalStore(DEFAULT_GROUP, asUser, this.#lessorFor(credential, lessor()));
  }

  /** Whether a caller may still read a range; for watches. @throws {EtcdError} */
  checkRead(credential: Credential | undefined, bounds: Bounds): void {
    if (this.users.areEnabled && !this.users.permits(this.userOf(credential), 'read', bounds))
      throw etcdError('permissionDenied');
  }

  /** Changes users or roles, for this caller. @throws {EtcdError | RaftError} @returns the store's revision. */
  async change(credential: Credential | undefined, change: UserChange): Promise<number> {
    const write = (payload: Uint8Array, caller?: string): Promise<WriteResult> =>
      this.#group.write(payload, { credential: caller, timeout: CHANGE_MS });
    const { value } = this.users.areEnabled
      ? await this.#sendAs(
          () => this.userOf(credential),
          (voucher) => write(encodeEnvelope({ voucher, change })),
        )
      : await write(encodeEnvelope({ change }), tokenOf(credential));
    const { revision, refused } = decodeUserResponse(value) ?? unexpectedResponse();
    if (refused !== undefined) throw etcdError(refused);
    return revision;
  }

  /** Sends a request on behalf of a user. Retries if users or roles changed while it was in flight. */
  async #sendAs<T extends { readonly value: Uint8Array }>(
    user: () => string,
    send: (voucher: UserProof) => Promise<T>,
  ): Promise<T> {
    for (let tries = 1; ; tries++) {
      const result = await send(proofOf(this.users, user())).catch(rethrowLeaderError);
      const refused = decodeUserResponse(result.value)?.refused;
      if (refused === undefined) return result;
      if (refused !== 'oldRevision' || tries === MAX_TRIES) throw etcdError(refused);
      await this.catchUp();
    }
  }

  /** Only a user who may write the keys of a lease may renew it. */
  #lessorFor(credential: Credential | undefined, lessor: Lessor): Lessor {
    return async (method, request, signal) => {
      const user = this.userOf(credential);
      const store = this.#deps.state().clone();
      const slicer = new TimeSlicer();
      if (method === 'KeepAlive')
        for (const lease of decodeNamedLeases(request).leases)
          if (!(await slicer.complete(mayTouchKeysOf(store, user, lease, 'write', new WorkBudget()))))
            throw etcdError('permissionDenied');
      return lessor(method, request, signal);
    };
  }
}

/** An UNAUTHENTICATED from the leader refers to this node, not to the user, so it gets another status and text. */
function rethrowLeaderError(error: unknown): never {
  if (!(error instanceof RaftError) || error.code !== 'UNAUTHENTICATED') throw error;
  const text = 'the leader does not know who this node is: with an access file, nodes need certificates';
  throw new EtcdError(GrpcStatus.FAILED_PRECONDITION, text, { cause: error });
}

function unexpectedResponse(): never {
  throw new InternalError('unexpected response to a change of users');
}

/** The token of an authorization header, without the prefix `Bearer`. */
export function tokenIn(authorization: string | readonly string[] | undefined): string | undefined {
  return typeof authorization === 'string' ? authorization.replace(/^bearer +/i, '') : undefined;
}
