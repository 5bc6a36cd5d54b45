// Makes a `serve` command from an app.
export { serveCommand } from './command.js';
export type { NodeApp, AppHttp, AppSecurity, Composition } from './node-app.js';
export type { HttpCaller } from '../http/http-access.js';
export { healthCommand } from '../http/health-command.js';

// The app's own settings.
export type { Setting, SettingAlias, Settings } from '../settings/settings.js';
export { text, choice, integer, type RawSettings } from '../settings/raw-settings.js';

// Backup and restore.
export { snapshotCommand } from '../backup/snapshot-command.js';
export type {
  AppBackup,
  SnapshotCollector,
  SnapshotCollectorOptions,
  ImportedBackup,
  StateCounts,
  StateReader,
} from '../backup/app-backup.js';
