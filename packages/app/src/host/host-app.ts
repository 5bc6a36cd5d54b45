import { checkOptionNames, type CodedApp } from '@lolraft/raft-core';
import type { DeclaredApp } from '../declaration.js';
import { Replica } from './replica.js';
import { type Background, Workers } from './workers.js';

/** A declared app as the `app` of one `RaftNode`. */
export type HostedApp<A extends DeclaredApp> = CodedApp<Uint8Array, Uint8Array> & Background<A>;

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
  return {
    ...new Replica(app, { log, workers: workers as Workers }).app,
    handle: workers.handle.bind(workers),
    cron: workers.cron.bind(workers),
    lead: workers.lead.bind(workers),
  };
}
