import { checkOptionNames, type CodedApp } from '@lolraft/raft-core';
import type { DeclaredApp } from '../declaration.js';
import type { AppStatus } from '../status.js';
import { Replica } from './replica.js';
import { type Background, Workers } from './workers.js';

/** A declared app as the `app` of one `RaftNode`. */
export interface HostedApp<A extends DeclaredApp> extends CodedApp<Uint8Array, Uint8Array>, Background<A> {
  /** The status as far as this node has applied its log, for metrics. */
  localStatus(): AppStatus;
}

export interface HostAppOptions {
  /** Gets warnings and errors, one line each. By default they go to standard error. */
  readonly log?: ((line: string) => void) | undefined;
}

/**
 * Prepares a declared app for a node that you compose yourself. Call it once for each node.
 * @throws {InvalidArgumentError}
 */
export function hostApp<A extends DeclaredApp>(app: A, options: HostAppOptions = {}): HostedApp<A> {
  checkOptionNames('hostApp', options, { log: true }, { only: true });
  const { log = (line) => console.error(`${app.name}: ${line}`) } = options;
  const workers = new Workers(app);
  const replica = new Replica(app, { log, workers });
  return {
    ...replica.app,
    localStatus: () => replica.requests.status(),
    handle: workers.handle.bind(workers),
    cron: workers.cron.bind(workers),
    lead: workers.lead.bind(workers),
  };
}
