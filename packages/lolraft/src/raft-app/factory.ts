import { mkdirSync } from 'node:fs';
import { InvalidArgumentError, type AppCodec, type MaybePromise, type RaftApp } from '@lolraft/raft-core';
import { hasMethods } from '@lolraft/raft-core/internal';
import { classAppError } from '../refuse-class-app.js';

/** What belongs to one instance of a `RaftApp`. */
export interface RaftAppContext {
  /**
   * The folder for the files of this instance, which is created when you read this property. The instance that serves
   * `main` gets `state/main` in the node's folder. That of another group gets a folder beside it, which is deleted with
   * its replica. Those of a restore get a temporary one.
   */
  readonly folder: string;
  /** Registers a function that closes a resource after the last call to this instance. The latest runs first. */
  readonly onClose: (cleanup: () => unknown) => void;
}

/** The context that `start` passes. */
export interface GroupContext extends RaftAppContext {
  /** The group of this instance: `main`, unless the node has the option `groups`. */
  readonly group: string;
}

/**
 * Makes an instance of the app, with a state of its own. A node calls it once it knows its cluster, and before that to
 * replay or verify a backup. It closes each instance of a group before it makes the next. Without a `codec`, calls take
 * bytes.
 */
export type RaftAppFactory<C = Uint8Array, R = Uint8Array, Q = C, A = R, Context = RaftAppContext> = (
  context: Context,
) => MaybePromise<RaftApp & { readonly codec?: AppCodec<C, R, Q, A> | undefined }>;

export interface Instance<C, R, Q, A> {
  readonly app: Awaited<ReturnType<RaftAppFactory<C, R, Q, A>>>;
  close(): Promise<void>;
}

/** The open instances of all nodes in this process. A drill must not install its backup in a node that serves. */
const inUse = new WeakSet<RaftApp>();

/** Whether `app` is a factory. A function with an `apply` of its own is a class app with static members. */
export function isFactory(app: unknown): app is RaftAppFactory<unknown, unknown> {
  return typeof app === 'function' && app.apply === Function.prototype.apply;
}

/** @throws {InvalidArgumentError} */
export function refuseClass(factory: RaftAppFactory<unknown, unknown>, caller = 'start'): void {
  // Only a class has a prototype that cannot be replaced.
  const prototype = Object.getOwnPropertyDescriptor(factory, 'prototype');
  if (prototype?.writable === false || hasMethods(prototype?.value, 'apply'))
    throw classAppError(caller, `new ${factory.name}()`, `pass a function that makes it: () => new ${factory.name}()`);
}

/** @throws {InvalidArgumentError} or the error of the factory. Its cleanups have run then. */
export async function openInstance<C, R, Q, A>(
  factory: RaftAppFactory<C, R, Q, A, GroupContext>,
  group: string,
  folder: string,
): Promise<Instance<C, R, Q, A>> {
  const cleanups: (() => unknown)[] = [];
  const close = async (): Promise<void> => {
    try {
      await cleanups.pop()?.();
    } finally {
      if (cleanups.length > 0) await close();
    }
  };
  try {
    const app = await factory({
      group,
      // The folder is created lazily, because an app without files must also run where nothing can be written.
      get folder() {
        mkdirSync(folder, { recursive: true, mode: 0o700 });
        return folder;
      },
      onClose: (cleanup) => void cleanups.push(cleanup),
    });
    checkInstance(app);
    inUse.add(app);
    cleanups.unshift(() => inUse.delete(app));
    return { app, close };
  } catch (error) {
    await close();
    throw error;
  }
}

function checkInstance(app: RaftApp): void {
  if (!hasMethods(app, 'apply', 'query', 'install') || !(hasMethods(app, 'snapshot') || hasMethods(app, 'fold')))
    throw new InvalidArgumentError(
      'the function app must return a RaftApp, with apply, query, install, and snapshot or fold. ' +
        'Pass the result of defineApp without a function',
    );
  if (inUse.has(app))
    throw new InvalidArgumentError(
      'the function app has returned the RaftApp of another node or group: make one at each call',
    );
}
