import { existsSync } from 'node:fs';
import process from 'node:process';
import { InvalidArgumentError, UnavailableError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import {
  type AccessPolicy,
  type ClientTlsOptions,
  parseAccessFile,
  type ReloadOptions,
  type TlsOptions,
  type TokenRecord,
  WatchedFiles,
} from '@lolraft/transport-kit';
import {
  fileNamed,
  identifiesMembers,
  lostNodeName,
  readPemFile,
  readTextFile,
  signatureSync,
  dialTls,
  narrowPolicy,
  TokenTable,
} from '@lolraft/transport-kit/internal';
import { UNUSABLE_FILES } from '@lolraft/raft-client/internal';
import type { Check } from '../health/check.js';
import type { Log } from '../log/log.js';

/** The files of a port of the app that does not use the node's certificates. */
export interface PortFiles {
  readonly certFile?: string | undefined;
  readonly keyFile?: string | undefined;
  /** With it, each client must present a certificate of these authorities. */
  readonly trustedCaFile?: string | undefined;
}

/** Fixed values, or the files that have them. */
interface SecurityOptions extends ReloadOptions, PortFiles {
  readonly tlsCert?: string | undefined;
  readonly tlsKey?: string | undefined;
  readonly tlsCa?: string | undefined;
  readonly tlsRequire?: TlsOptions['require'];
  readonly tlsNodeName?: string | undefined;
  readonly accessFile?: string | undefined;
  /** Whether SIGHUP reloads the files. Default: true. */
  readonly handlesSignals?: boolean | undefined;
}

/** The current certificates and access policy of a node. Never logged. */
export class NodeSecurity {
  tls: TlsOptions | undefined;
  /** The certificates of the app's port. Undefined unless that port has its own. */
  portTls: TlsOptions | undefined;
  access: AccessPolicy | undefined;
  /** Why the last reload has failed. */
  problem: string | undefined;
  readonly #options: SecurityOptions;
  readonly #files: string[] = [];
  /** The signature of the watched files before their first read. It reveals a change during the start. */
  readonly #signature: string;
  readonly #tlsListeners: ((tls: TlsOptions) => void)[] = [];
  readonly #portListeners: ((tls: TlsOptions) => void)[] = [];
  readonly #accessListeners: ((policy: AccessPolicy) => void)[] = [];
  /** The tokens of the current policy, cached because the checks read them every second. */
  #tokens: TokenTable | undefined;
  #ownCalls: { readonly credential: string | undefined } | undefined;
  #watched: WatchedFiles | undefined;
  readonly #onHangUp = (): void => void this.#watched?.reload();

  /**
   * @throws {InvalidArgumentError} that names the option whose file cannot be used.
   * @throws {UnavailableError} if the file is not there.
   */
  constructor(options: SecurityOptions) {
    const { tlsCert, tlsKey, tlsCa, accessFile, certFile, keyFile, trustedCaFile } = options;
    const files = { tlsCert, tlsKey, tlsCa, accessFile, certFile, keyFile, trustedCaFile };
    for (const [name, file] of Object.entries(files)) {
      if (file === undefined) continue;
      // The error is retryable: the file, or its volume, may appear a moment later.
      if (!existsSync(fileNamed(file)))
        throw new UnavailableError(`${name} cannot be read: there is no ${file}`, 'not_applied');
      this.#files.push(fileNamed(file));
    }
    this.#signature = signatureSync(this.#files);
    this.#options = options;
    this.tls = options.tls;
    this.access = options.access;
    this.#readTls();
    this.#readPortTls();
    this.#readAccess();
  }

  /** @param credential The token with which the node calls itself and the others. */
  notes(credential: string | undefined): Check[] {
    const files: Check = {
      name: 'files',
      kind: 'files',
      problem: () => this.problem && `${this.problem}; ${UNUSABLE_FILES}`,
    };
    if (credential !== undefined) this.checkOwnCalls(credential);
    return [
      files,
      { name: 'credential', kind: 'credential', severity: 'error', problem: () => this.#credentialProblem() },
    ];
  }

  /** Declares that the node calls its cluster as a client, with this token or none. `notes` reports if it cannot. */
  checkOwnCalls(credential: string | undefined): void {
    this.#ownCalls = { credential };
  }

  /** Whether a member's certificate suffices for its own calls. */
  get identifiesMembers(): boolean {
    return identifiesMembers(this.tls);
  }

  /** The record of the token that `checkOwnCalls` has got, if the policy has it. */
  get ownToken(): TokenRecord | undefined {
    const credential = this.#ownCalls?.credential;
    if (credential === undefined) return undefined;
    this.#tokens ??= new TokenTable(this.access?.tokens ?? []);
    return this.#tokens.find(credential);
  }

  #credentialProblem(): string | undefined {
    const { access, tls } = this;
    if (access === undefined || this.#ownCalls === undefined) return undefined;
    const { credential } = this.#ownCalls;
    if (credential === undefined) {
      if (access.anonymous !== undefined || (tls !== undefined && tls.require !== 'nobody')) return undefined;
      return 'it has no token, and no certificate that nodes check, so its calls fail: restart it with a credential';
    }
    const record = this.ownToken;
    if (record !== undefined && Date.now() < record.expires) return undefined;
    const cause = record === undefined ? 'is not in the access file' : `${record.id} has expired`;
    const remedy = this.identifiesMembers ? 'without a token, or with a valid one' : 'with a valid one';
    return `its own token ${cause}, so its calls fail: restart it ${remedy}`;
  }

  /** Calls the listener after each reload of the certificates, and also at once, so that it cannot miss one. */
  onTls(listener: (tls: TlsOptions) => void): void {
    this.#tlsListeners.push(listener);
    if (this.tls !== undefined) listener(this.tls);
  }

  /** Like `onTls`, for the certificates of the app's port. */
  onPortTls(listener: (tls: TlsOptions) => void): void {
    this.#portListeners.push(listener);
    if (this.portTls !== undefined) listener(this.portTls);
  }

  /** Like `onTls`, for the access policy. */
  onAccess(listener: (policy: AccessPolicy) => void): void {
    this.#accessListeners.push(listener);
    if (this.access !== undefined) listener(this.access);
  }

  /** Passes each reload to a transport, and returns it. */
  keepCurrent<T extends { reload(options: ReloadOptions): void }>(transport: T): T {
    this.onTls((tls) => transport.reload({ tls }));
    this.onAccess((access) => transport.reload({ access }));
    return transport;
  }

  /**
   * Reloads the files when one changes, and on SIGHUP. Invalid certificates are logged, and the previous ones stay in
   * use. If the access file is invalid, only those previous grants remain that it still lists.
   */
  watch(node: string, log: Log): void {
    const files = this.#files;
    if (files.length === 0) return;
    const reload = async (): Promise<void> => {
      // Reload independently, so that an invalid certificate cannot keep a revoked token valid.
      const reloads = [() => this.#readAccess(), () => this.#readTls(node), () => this.#readPortTls()];
      const problems = reloads.flatMap(problemsOf);
      this.problem = problems.length === 0 ? undefined : problems.join('; ');
      if (this.problem !== undefined) throw new InvalidArgumentError(this.problem);
      log.info({ files }, 'certificates and access file read anew');
    };
    this.#watched = new WatchedFiles(files, reload, (error) => {
      const why = errorMessage(error);
      log.error({ files, why }, 'certificates and access file cannot be used: the node keeps the previous ones');
    });
    // A node opens its stores between the first read and this call, which can take long.
    if (signatureSync(files) !== this.#signature) void this.#watched.reload();
    if (this.#options.handlesSignals !== false) process.on('SIGHUP', this.#onHangUp);
  }

  async close(): Promise<void> {
    process.off('SIGHUP', this.#onHangUp);
    await this.#watched?.close();
  }

  /** @param node At a reload, the id that the certificate must keep. */
  #readTls(node?: string): void {
    const { tlsNodeName, tlsRequire = 'peers' } = this.#options;
    const certificates = this.#readCertificates('tlsCert', 'tlsKey', 'tlsCa');
    if (certificates === undefined) return;
    const tls = { ...certificates, require: tlsRequire, nodeName: tlsNodeName };
    const lost = node === undefined ? undefined : this.tls && lostNodeName(node, this.tls, tls);
    if (lost !== undefined)
      throw new InvalidArgumentError(`tlsCert is not for ${lost}, so the previous one stays in use`);
    for (const listener of this.#tlsListeners) listener(tls);
    this.tls = tls;
  }

  #readPortTls(): void {
    const certificates = this.#readCertificates('certFile', 'keyFile', 'trustedCaFile');
    if (certificates === undefined) return;
    const tls: TlsOptions = { ...certificates, require: certificates.ca === undefined ? 'nobody' : 'everybody' };
    for (const listener of this.#portListeners) listener(tls);
    this.portTls = tls;
  }

  /** Reads and checks the files of these options. Undefined if there is no certificate. */
  #readCertificates(
    certOption: 'tlsCert' | 'certFile',
    keyOption: 'tlsKey' | 'keyFile',
    caOption: 'tlsCa' | 'trustedCaFile',
  ): TlsOptions | undefined {
    const { [certOption]: cert, [keyOption]: key, [caOption]: ca } = this.#options;
    if (cert === undefined || key === undefined) return undefined;
    const own = { cert: readPemFile(cert, certOption), key: readPemFile(key, keyOption) };
    checkTls(`${certOption} with ${keyOption}`, own);
    const trusted = ca === undefined ? undefined : { ca: readPemFile(ca, caOption) };
    checkTls(caOption, trusted);
    return { ...own, ...trusted };
  }

  #readAccess(): void {
    const { accessFile } = this.#options;
    if (accessFile === undefined) return;
    const text = readTextFile(accessFile, 'accessFile');
    try {
      this.#setAccess(parseAccessFile(text));
    } catch (error) {
      if (this.access !== undefined) this.#setAccess(narrowPolicy(this.access, text));
      throw error;
    }
  }

  #setAccess(policy: AccessPolicy): void {
    this.access = policy;
    this.#tokens = undefined;
    for (const listener of this.#accessListeners) listener(policy);
  }
}

/** @throws {InvalidArgumentError} that has the name. */
export function checkTls(name: string, tls: ClientTlsOptions | undefined): void {
  try {
    dialTls(tls);
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    throw new InvalidArgumentError(`${name} cannot be used: ${error.message}`);
  }
}

function problemsOf(reload: () => void): string[] {
  try {
    reload();
    return [];
  } catch (error) {
    return [errorMessage(error)];
  }
}
