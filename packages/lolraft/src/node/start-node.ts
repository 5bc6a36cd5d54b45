import { isIP } from 'node:net';
import path from 'node:path';
import { openStorage } from '@lolraft/data-directory';
import { RaftClient } from '@lolraft/raft-client';
import { InvalidArgumentError, RaftNode, type CodedApp } from '@lolraft/raft-core';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { endOnSignal } from './end-on-signal.js';
import { logOf, type NodeOptions } from './options.js';
import { logTroubles } from './troubles.js';

/** A node that runs, and a client of its cluster. */
export interface RunningNode<C, R, Q = C, A = R> {
  readonly raft: RaftNode<C, R, Q, A>;
  readonly client: RaftClient;
  /** Hands leadership to another node if this one leads, stops the node, and closes the client. */
  readonly close: () => Promise<void>;
}

/** Milliseconds; the longest that timers can wait. The calls of a node wait for their cluster, however long it takes. */
const NO_TIMEOUT = 2 ** 31 - 1;

/**
 * Starts a node for any form of app. The caller has passed the options through `checkStartOptions`.
 * @throws {RaftError} that says what to do. Nothing is left running then.
 */
export async function startNode<C, R, Q, A>(
  app: CodedApp<C, R, Q, A>,
  options: NodeOptions,
): Promise<RunningNode<C, R, Q, A>> {
  const { id, cluster, members, join = false, tls, access, credential, endOnSignals = true } = options;
  const log = logOf(options);
  if (!/^[\w-]{1,63}$/.test(cluster))
    throw new InvalidArgumentError(`cluster ${JSON.stringify(cluster)} is no name: 1 to 63 letters, digits, - or _`);
  const address = options.address ?? members[id];
  if (address === undefined)
    throw new InvalidArgumentError(`members has no ${id}: add it, or for a node that joins, give its address`);
  const dialling = new WsClientTransport(tls === undefined ? {} : { tls });
  for (const each of [address, ...Object.values(members)]) dialling.checkAddress(each);
  const transport = new WsTransport({
    ...{ listen: options.listen ?? listenOf(address), advertise: address },
    ...(tls === undefined ? undefined : { tls }),
    ...(access === undefined ? undefined : { access }),
  });
  const folder = options.folder ?? path.join('data', cluster, id);
  const raft = await RaftNode.start({
    id,
    // Two clusters that were given one name, such as a test's and the real one, must not take each other for their own.
    cluster: { name: cluster, token: JSON.stringify(Object.values(members).sort()) },
    initial: join ? 'existing' : 'new',
    members: Object.entries(members).map(([member, at]) => ({ id: member, address: at })),
    app,
    transport,
    storage: await openStorage(folder, { storage: options.storage }),
    snapshots: new FsSnapshots(path.join(folder, 'snapshots')),
    forward: { transport: dialling },
  });
  const client = new RaftClient({
    transport: dialling,
    endpoints: [...new Set([address, ...Object.values(members)])],
    timeout: NO_TIMEOUT,
    ...(credential === undefined ? undefined : { credential }),
  });
  const ends = [logTroubles(raft, members, log)];
  // The client lives on until the process is gone: what waits for it need not hear of the end.
  if (endOnSignals) ends.push(endOnSignal(() => raft.shutdown()));
  const close = async (): Promise<void> => {
    await raft.shutdown();
    for (const end of ends) end();
    await client.close();
  };
  return { raft, client, close };
}

function listenOf(address: string): string {
  const { hostname, port, protocol } = new URL(address);
  const at = port === '' ? (protocol === 'wss:' ? '443' : '80') : port;
  const isHere = hostname === 'localhost' || isIP(hostname.replace(/^\[|\]$/g, '')) !== 0;
  return `${isHere ? hostname : '0.0.0.0'}:${at}`;
}
