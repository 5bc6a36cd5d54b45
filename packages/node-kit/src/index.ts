export type { AppHttp, AppSecurity, Composition, NodeApp } from './node-app.js';
export { type ConnectionLimits, connectionLimits } from './serve/descriptors.js';
export type { HttpCaller } from './http/http-access.js';
export { HTTP_MEMBERS, httpMembersOf, leaderAccess, type LeaderAccess, memberUrlsOf } from './http/http-members.js';
export { environmentName, type Setting, type SettingAlias, type Settings } from './settings/settings.js';
export { settingsOf } from './settings/setting-list.js';
export { choice, text, integer, type RawSettings } from './settings/raw-settings.js';
export { serveCommand } from './serve/command.js';
export { healthCommand } from './http/health-command.js';
export type {
  AppBackup,
  SnapshotCollector,
  SnapshotCollectorOptions,
  ImportedBackup,
  StateCounts,
  StateReader,
} from './backup/app-backup.js';
export { snapshotCommand } from './backup/snapshot-command.js';
export { MAX_RESTORE_INDEX, RESTORE_GAP, restoreSource } from './backup/restore-source.js';

// Former names.
export type {
  /** @deprecated Use `SnapshotCollector`. */
  SnapshotCollector as Gathering,
  /** @deprecated Use `SnapshotCollectorOptions`. */
  SnapshotCollectorOptions as GatheringOptions,
} from './backup/app-backup.js';
export {
  /** @deprecated Use `RawSettings`. */
  type RawSettings as Given,
  /** @deprecated Use `integer`. */
  integer as whole,
} from './settings/raw-settings.js';
