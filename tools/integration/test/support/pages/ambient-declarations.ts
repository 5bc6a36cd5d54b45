/**
 * Declarations of the names that examples leave for the reader to define. An example's own definition takes
 * precedence.
 */
export const AMBIENT_DECLARATIONS = `
import type { HostOptions, NodeOptions, RaftApp, RaftHost, RaftNode } from '@lolraft/raft-core';
import type { RaftClient } from '@lolraft/raft-client';
import type { FileHandle } from 'node:fs/promises';

declare global {
  const options: Omit<NodeOptions<number, number, null, number>, 'services'> & Omit<HostOptions, 'services'>;
  const node: RaftNode<number, number, null, number>;
  const client: RaftClient;
  const signal: AbortSignal;

  const command: Uint8Array;
  const query: Uint8Array;
  const request: Uint8Array;
  const file: FileHandle;
  function show(event: Uint8Array): void;
  const messages: AsyncIterable<Uint8Array>;

  const ca: Buffer;
  const cert: Buffer;
  const key: Buffer;

  /** A store that refuses old tokens. */
  const store: { write(value: string, guard: { fence: number; signal: AbortSignal }): Promise<void> };
  /** Work on the leader. */
  function schedule(lead: { signal: AbortSignal; token: number }): Promise<void>;
  /** The database of a feed's consumer. */
  const copy: { total: number; position: string | undefined; save(total: number, position: string): Promise<void> };
  /** Methods of a service. */
  function acquire(node: unknown, request: Uint8Array, signal: AbortSignal): Promise<Uint8Array>;
  function watch(node: unknown, request: Uint8Array, signal: AbortSignal): AsyncIterable<Uint8Array>;

  /** An app of one's own. */
  class Pot implements RaftApp {
    constructor(colour: string);
    apply: RaftApp['apply'];
    query: RaftApp['query'];
    install: RaftApp['install'];
  }
  const SINCE: Readonly<Record<string, number>>;
  function decode(payload: Uint8Array): { type: string };
}
`;
