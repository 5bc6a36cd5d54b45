// One node of the baseline. Arguments: the id, the folder, and the members as JSON.
import path from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { DEFAULT_GROUP, RaftHost } from '@lolraft/raft-core';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { WalStorage } from '@lolraft/storage-wal';
import { WsTransport } from '@lolraft/transport-ws';
import { appendApp } from './append-app.js';

// `kvs serve` sets this too.
setFlagsFromString('--heap-growing-percent=200');

const [id = '', folder = '', members = ''] = process.argv.slice(2);
const addresses = JSON.parse(members) as Record<string, string>;
await RaftHost.start({
  id,
  cluster: { name: 'bench', token: 'baseline' },
  initial: 'new',
  members: Object.entries(addresses).map(([member, address]) => ({ id: member, address })),
  groups: { [DEFAULT_GROUP]: { app: appendApp(`${folder}.commands`) } },
  transport: new WsTransport({ listen: new URL(addresses[id] ?? '').host }),
  storage: await WalStorage.open(folder),
  snapshots: new FsSnapshots(path.join(folder, 'snapshots')),
});
