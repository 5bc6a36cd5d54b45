// The version of a `RaftApp` (rule 20). A build states the highest one that it can run. The one in force is
// `Configuration.appVersion`, so it is in the log, in snapshots and in backups.
//
// 1. The version in force never falls. Above 0 it needs cluster version 11, because older builds drop the field.
// 2. Only a call raises it, and only if every member responds and states the new version.
// 3. A command is applied under the version of the last configuration before its entry.
// 4. A build below it stops when it learns that the raise is committed, or is offered such a snapshot. Before that, it
//    follows and votes, because another leader may overwrite the raise. It stops instead of standing for election,
//    because as leader it would commit the raise.
// 5. A new cluster begins at the lowest version that its first leader or one of its pre-voters states, so a majority
//    can run it. A further group gets at most that of `main`. A restored group keeps that of its backup.
import type { Configuration } from './configuration.js';
import { InvalidArgumentError, UnknownEntryError } from './errors.js';

/** The first cluster version with `Configuration.appVersion`. */
export const APP_VERSION_SINCE = 11;
/** @limit The version of a `RaftApp`. */
export const MAX_APP_VERSION = 2 ** 31 - 1;
/** The service by which a client raises the version. Its request and response are JSON. */
export const APP_VERSION_SERVICE = 'lol.admin.v1.AppVersion';

export function isAppVersion(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= MAX_APP_VERSION;
}

/** @throws {InvalidArgumentError} */
export function checkWantedAppVersion(version: unknown): void {
  if (!isAppVersion(version))
    throw new InvalidArgumentError(`an app version must be a whole number up to ${MAX_APP_VERSION}`);
}

/** Rule 1: raises the app version. Returns `configuration` itself, if it has at least that version. */
export function withAppVersion(configuration: Configuration, appVersion = 0): Configuration {
  if (appVersion <= (configuration.appVersion ?? 0)) return configuration;
  return { ...configuration, appVersion, clusterVersion: Math.max(configuration.clusterVersion, APP_VERSION_SINCE) };
}

/** Rule 4. @throws {UnknownEntryError} if a build that states `stated` cannot run under `appVersion`. */
export function checkAppVersion({ appVersion = 0 }: Pick<Configuration, 'appVersion'>, stated = 0): void {
  if (appVersion <= stated) return;
  throw new UnknownEntryError(
    `the group has app version ${appVersion}, and this build of the app states ${stated}: ` +
      `run a build with version ${appVersion} or higher, which continues with the same data`,
  );
}
