import { existsSync } from 'node:fs';
import process from 'node:process';
import { fileNamed, readPemFile, readTextFile } from '../client/input/text-file.js';
import { InvalidArgumentError, type Transport, UnavailableError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { type ClientTlsOptions, dialTls, narrowPolicy, parseAccessFile, WatchedFiles } from '@lolraft/transport-kit';
import type { AccessPolicy, ReloadOptions, TlsOptions } from '@lolraft/transport-ws';
import type { Logger } from 'pino';
import type { Settings } from '../settings/settings.js';

export interface ReloadableTransport extends Transport {
  reload(options: ReloadOptions): void;
}

/** The certificates and the access policy. Never logged. */
export interface Secrets {
  readonly tls: TlsOptions | undefined;
  readonly access: AccessPolicy | undefined;
}

/**
 * @throws {InvalidArgumentError} that names the setting whose file cannot be used.
 * @throws {UnavailableError} if the file is not there.
 */
export function readSecrets(settings: Settings): Secrets {
  const { tlsCert, tlsKey, tlsCa, accessFile } = settings;
  // Retryable: the file, or its volume, may appear a moment later.
  for (const [name, file] of Object.entries({ tlsCert, tlsKey, tlsCa, accessFile }))
    if (file !== undefined && !existsSync(fileNamed(file)))
      throw new UnavailableError(`${name} cannot be read: there is no ${file}`, 'not_applied');
  return { tls: readTls(settings), access: readAccess(settings) };
}

/**
 * Reads every file that the settings name, including files that the node would not need.
 * @throws {InvalidArgumentError} that names the setting whose file cannot be used.
 */
export function checkFiles(settings: Settings): void {
  const garbled = Object.entries(settings).find(([, value]) => JSON.stringify([value]).includes('\uFFFD'));
  if (garbled !== undefined)
    throw new InvalidArgumentError(
      `${garbled[0]} has characters that are not UTF-8: save the configuration file as UTF-8`,
    );
  readSecrets(settings);
  if (settings.tlsCa !== undefined) checkTls('tlsCa', { ca: readPemFile(settings.tlsCa, 'tlsCa') });
}

function readAccess({ accessFile }: Settings): AccessPolicy | undefined {
  if (accessFile === undefined) return undefined;
  return parseAccessFile(readTextFile(accessFile, 'accessFile'));
}

function readTls({ tlsCert, tlsKey, tlsCa, tlsNodeName, tlsRequire }: Settings): TlsOptions | undefined {
  if (tlsCert === undefined || tlsKey === undefined) return undefined;
  const own = { cert: readPemFile(tlsCert, 'tlsCert'), key: readPemFile(tlsKey, 'tlsKey') };
  checkTls('tlsCert with tlsKey', own);
  const trusted = tlsCa === undefined ? undefined : { ca: readPemFile(tlsCa, 'tlsCa') };
  checkTls('tlsCa', trusted);
  return { ...own, ...trusted, require: tlsRequire, nodeName: tlsNodeName };
}

function checkTls(name: string, tls: ClientTlsOptions | undefined): void {
  try {
    dialTls(tls);
  } catch (error) {
    if (!(error instanceof InvalidArgumentError)) throw error;
    throw new InvalidArgumentError(`${name} cannot be used: ${error.message}`);
  }
}

/** Callbacks that apply new certificates or a new policy. @throws {InvalidArgumentError} and keeps the old ones. */
export interface ReloadCallbacks {
  readonly tls: readonly ((tls: TlsOptions) => void)[];
  readonly access: readonly ((policy: AccessPolicy) => void)[];
}

export interface SecretsWatcher {
  close(): Promise<void>;
}

/**
 * Reloads the certificates and the access file when one changes, and on SIGHUP. Invalid certificates are logged, and
 * the previous ones stay in use. If the access file is invalid, only those previous grants remain that it still lists.
 * Returns undefined if there are no files to watch.
 */
export function watchSecrets(
  settings: Settings,
  { access: first }: Secrets,
  reloads: ReloadCallbacks,
  onProblem: (problem: string | undefined) => void,
  log: Logger,
): SecretsWatcher | undefined {
  const files = [settings.tlsCert, settings.tlsKey, settings.tlsCa, settings.accessFile].filter(
    (file) => file !== undefined,
  );
  if (files.length === 0) return undefined;
  let access = first;
  const reloadTls = (): void => {
    const tls = readTls(settings);
    if (tls !== undefined) for (const reload of reloads.tls) reload(tls);
  };
  const renewAccess = (policy: AccessPolicy): void => {
    access = policy;
    for (const reload of reloads.access) reload(policy);
  };
  const reloadAccess = (): void => {
    if (settings.accessFile === undefined || access === undefined) return;
    const text = readTextFile(settings.accessFile, 'accessFile');
    let policy: AccessPolicy;
    try {
      policy = parseAccessFile(text);
    } catch (error) {
      renewAccess(narrowPolicy(access, text));
      throw error;
    }
    renewAccess(policy);
  };
  const watched = new WatchedFiles(
    files,
    () => {
      // Reload independently, so that an invalid certificate cannot keep a revoked token valid.
      const found = [problemOf(reloadAccess), problemOf(reloadTls)].filter((problem) => problem !== undefined);
      onProblem(found.length === 0 ? undefined : found.join('; '));
      if (found.length > 0) return Promise.reject(new InvalidArgumentError(found.join('; ')));
      log.info({ files }, 'certificates and access file read anew');
      return Promise.resolve();
    },
    (error) => {
      const why = errorMessage(error);
      log.error({ files, why }, 'certificates and access file cannot be used: the node keeps the previous ones');
    },
  );
  const onHangUp = (): void => void watched.reload();
  process.on('SIGHUP', onHangUp);
  return {
    close() {
      process.off('SIGHUP', onHangUp);
      return watched.close();
    },
  };
}

function problemOf(reload: () => void): string | undefined {
  try {
    reload();
    return undefined;
  } catch (error) {
    return errorMessage(error);
  }
}
