import { rm } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';
import { type Background, type DeclaredApp, DeclaredClient, type HostedApp } from '@lolraft/app';
import {
  type DatabaseDeclaration,
  dateOfEntry,
  hasDatabase,
  hostedApp,
  type RestorePlan,
  type TaskChoice,
  versionOf,
} from '@lolraft/app/internal';
import type { ReplayApp } from '@lolraft/node/internal';
import { DEFAULT_GROUP, type RaftGroup, type RaftHost, type RaftNode } from '@lolraft/raft-core';
import type { NodeHealth } from '../node/start-host.js';
import type { Network } from '../node/network.js';
import { AppFolders } from '../node/app-folders.js';
import type { CheckedOptions, NodeOptions } from '../node/options.js';
import { type RunningNode, startNode } from '../node/start-node.js';
import { hostOrExplain } from './host-or-explain.js';
import { appOverview } from './local-app.js';
import { appMetrics } from './metrics.js';
import { appNotes, buildCheck } from './notes.js';
import { RestoredDatabase } from './restored-database.js';

export interface DeclaredStartOptions<A extends DeclaredApp> extends Omit<NodeOptions, 'cluster'> {
  /** The result of `defineApp`. */
  readonly app: A;
  /**
   * The name of the cluster, the same on each node: 1 to 63 letters, digits, `-` or `_`. Default: the name of the app.
   */
  readonly cluster?: string;
}

/** A running node of a declared app, and a client of its cluster. You can call any node. */
export class DeclaredNode<A extends DeclaredApp> extends DeclaredClient<A> implements Background<A> {
  /** The underlying Raft node, for its status, events and members. */
  readonly raft: RaftNode<Uint8Array, Uint8Array>;
  readonly handle: Background<A>['handle'];
  readonly cron: Background<A>['cron'];
  readonly lead: Background<A>['lead'];
  readonly #node: RunningNode<Uint8Array, Uint8Array>;

  /** @internal Use `start`. */
  constructor(node: RunningNode<Uint8Array, Uint8Array>, app: HostedApp<A>, options: DeclaredStartOptions<A>) {
    super(options.app, node.client, {
      cluster: options.cluster,
      timeout: options.timeout,
      node: { callHold: () => app.callHold(node.host.isClosing), hasNoTimeout: () => node.client.hasNoTimeout },
    });
    this.raft = node.raft;
    this.handle = app.handle.bind(app);
    this.cron = app.cron.bind(app);
    this.lead = app.lead.bind(app);
    this.#node = node;
    // Closing the `DeclaredClient` ends the watches. The node awaits the same promise of its client.
    node.onClose(() => void super.close());
  }

  get id(): string {
    return this.raft.id;
  }

  /** The URL of health and metrics, such as `http://127.0.0.1:9464`; undefined without the option `http`. */
  get httpUrl(): string | undefined {
    return this.#node.httpUrl;
  }

  /** The current results of `/livez` and `/readyz`. */
  health(): NodeHealth {
    return this.#node.health();
  }

  /** The metrics of this node, in the text format of Prometheus. */
  metrics(): string {
    return this.#node.metrics();
  }

  /** Hands leadership to another node if this one leads, takes a snapshot, and stops this node. */
  override close(): Promise<void> {
    return this.#node.close();
  }
}

/** What the development mode replaces. */
interface Development<A extends DeclaredApp> {
  readonly app: HostedApp<A>;
  /** Whether `restore` was made for this code. */
  readonly isBackupChecked: boolean;
  /** Called after the node has stopped. */
  close(): Promise<void>;
}

/** The choice in the option `restore` holds only for the file that it names. */
function taskChoiceFor(file: string, restore: CheckedOptions['restore']): TaskChoice | undefined {
  return typeof restore === 'object' && restore.from === file ? restore.tasks : undefined;
}

/** `start` for a declared app. */
export async function startDeclaredApp<A extends DeclaredApp>(
  options: CheckedOptions & { readonly app: A },
  development?: Development<A>,
): Promise<DeclaredNode<A>> {
  const folders = new AppFolders(options);
  const folder = folders.state;
  const reusesDatabase = hasDatabase(options.app) && folders.clearsScratch && development === undefined;
  const restored = reusesDatabase ? new RestoredDatabase(folders) : undefined;
  const app = development?.app ?? (await hostOrExplain(options, folder, restored?.take));
  if (options.drill === true) app.pauseWork();
  const openApp = (scratch: string): ReplayApp & { readonly app: HostedApp<A> } => {
    const { log, sqlite } = options;
    const { hosted, machine } = hostedApp(options.app, { log, sqlite, folder: scratch, takeDatabase: restored?.take });
    return {
      app: hosted,
      keep: async (state) => machine.engine && restored?.keep(machine.engine, state),
      editedAfter: (index) => machine.editedAfter(index),
      close: () => hosted.close(),
    };
  };
  const serving = async (): Promise<HostedApp<A>> => {
    await restored?.moveToState();
    return app;
  };
  let plan: RestorePlan | undefined;
  let importFolder: string | undefined;
  const removeImport = async (): Promise<void> => {
    if (importFolder !== undefined) await rm(importFolder, { recursive: true, force: true });
  };
  const node: RunningNode<Uint8Array, Uint8Array> = await startNode(serving, options, {
    openApp,
    dateOf: dateOfEntry,
    appName: options.app.name,
    restorePlan: () => plan,
    replicatesChanges: () => app.replicatesChanges(),
    importFile: async (file, parts, warn) => {
      if (!hasDatabase(options.app)) return undefined;
      importFolder = folders.scratch('import');
      await removeImport();
      return (options.app.state.database as DatabaseDeclaration).importFile(options.app, {
        file,
        ...(parts ?? { tasks: taskChoiceFor(file, options.restore) }),
        folder: importFolder,
        warn,
        sqlite: options.sqlite,
      });
    },
    checkBackup: async (backup) => {
      if (development?.isBackupChecked === true) return;
      // `install` moves aside a database that has lost its log, because the backup would replace that database.
      await app.install(undefined);
      await folders.tryBackup(restored?.summed(backup) ?? backup, openApp, (trial) => (plan = trial.restorePlan()));
    },
    close: async () => {
      await app.close();
      await restored?.discard();
      await development?.close();
      await folders.removeTemporary();
    },
    wantsSnapshotOnClose: (appliedIndex) => appliedIndex > 0 && development === undefined,
    metrics: appMetrics(options.app, app),
    overview: () => appOverview(app),
    lastMigration: () => app.localReport().build?.lastMigration,
    notes: appNotes(app),
    readiness: [buildCheck(app)],
  }).finally(removeImport);
  try {
    const group = node.host.group(DEFAULT_GROUP);
    await loaded(node.host, group);
    if (group.failure !== undefined) throw group.failure;
    await restored?.discard();
  } catch (error) {
    await node.close();
    throw error;
  }
  if (versionOf(options.app).timeLimits.query !== Infinity && !maySendNotices(node.network)) options.log(NO_NOTICES);
  return new DeclaredNode(node, app, options);
}

const NO_NOTICES =
  'a slow call can block one node after the other, because this node may not notify the members of it: use TLS, or ' +
  'give its credential the role admin (docs/reference/bugs.md)';

function maySendNotices({ peers, security: { access, identifiesMembers, ownToken } }: Network): boolean {
  if (peers.length === 0 || access === undefined || identifiesMembers) return true;
  return (ownToken?.role ?? access.anonymous) === 'admin';
}

/** Milliseconds between status polls while a node loads its data. */
const LOAD_POLL_INTERVAL = 5;

/**
 * Resolves once the group has applied what it had stored as committed, needs a snapshot of a peer, or has stopped, such
 * as for code that is too old for its data.
 */
export async function loaded(host: RaftHost, group: RaftGroup): Promise<void> {
  const { commitIndex } = group.status();
  while (group.failure === undefined && host.groups.get(group.id) === group) {
    const { appliedIndex, snapshot, divergence } = group.status();
    if (divergence !== undefined) return;
    if (snapshot.activity === 'unreadable' || (snapshot.activity !== 'installing' && appliedIndex >= commitIndex))
      return;
    await setTimeout(LOAD_POLL_INTERVAL);
  }
}
