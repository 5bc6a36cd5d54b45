import path from 'node:path';
import type { DeclaredApp } from '@lolraft/app';
import { errorMessage, isDeclaredApp } from '@lolraft/app/internal';
import { AppError, InvalidArgumentError, RaftError } from '@lolraft/raft-core';
import type { DeclaredNode, DeclaredStartOptions } from '../declared-app/node.js';
import { readStartOptions } from '../node/read-options.js';
import { refuseClassApp } from '../refuse-class-app.js';
import { claimFolder } from './folder.js';
import { startRun } from './run.js';
import { Slot } from './slot.js';

/** The options of `start` with `dev`. Unless that is true, `id` and `members` are required. */
export interface DevStartOptions<A extends DeclaredApp> extends Omit<DeclaredStartOptions<A>, 'id' | 'members'> {
  /**
   * Runs one node for development, in the folder `.lol/CLUSTER`. The app may change between starts without a
   * migration: the node keeps the data that fits the code, and otherwise moves it aside. Default: false.
   */
  readonly dev: boolean | undefined;
  /** Default: the name in `members`, or `dev`. */
  readonly id?: string | undefined;
  /** One member. Default: a free port of the loopback interface. */
  readonly members?: Readonly<Record<string, string>> | undefined;
}

/** `start` with `dev: true`. */
export async function startDevelopment<A extends DeclaredApp>(input: DevStartOptions<A>): Promise<DeclaredNode<A>> {
  const { app } = input;
  refuseClassApp('start', app);
  if (!isDeclaredApp(app))
    throw new InvalidArgumentError('dev needs the result of defineApp as app: with shards, pass the app itself');
  const id = input.id ?? Object.keys(input.members ?? {})[0] ?? 'dev';
  const { cluster = app.name, members = { [id]: 'ws://127.0.0.1:0' } } = input;
  const options = readStartOptions({ ...input, id, cluster, members });
  const conflicts = {
    'several members': Object.keys(members).length > 1,
    'the manual bootstrap': options.bootstrap === 'manual',
    join: options.join === true,
    clusterId: options.clusterId !== undefined,
    storage: options.storage !== undefined,
    snapshots: options.snapshots !== undefined,
    backup: options.backup !== undefined,
    shards: 'shards' in options && options.shards !== undefined,
  };
  const [conflict] = Object.entries(conflicts).find(([, isPresent]) => isPresent) ?? [];
  if (conflict !== undefined)
    throw new InvalidArgumentError(`dev runs one node with a storage of its own, so leave out ${conflict}`);
  const wanted = options.folder ?? path.join('.lol', cluster);
  if (wanted === '') throw new InvalidArgumentError('folder must be a path');
  try {
    const folder = await claimFolder(wanted);
    return await Slot.of(folder).takeOver(() => startRun({ ...options, folder }), AppError);
  } catch (cause) {
    if (!(cause instanceof Error && 'syscall' in cause)) throw cause;
    throw new RaftError('STORAGE_FAILED', `dev cannot use the folder ${wanted}: ${errorMessage(cause)}`, { cause });
  }
}
