// The rules for options that take an adapter. They check enough methods to tell one kind of adapter from another.
import type { SnapshotStore } from '../ports/snapshots.js';
import type { RaftStorage } from '../ports/storage.js';
import type { ClientTransport, Transport } from '../ports/transport.js';
import { hasMethods, isObject, type Rule, rule } from './option-rules.js';

export const aTransport: Rule<Transport> = rule(
  'a transport, such as new WsTransport({ listen })',
  (value) => hasMethods(value, 'start', 'setPeers', 'close') && isObject((value as Transport).capabilities),
);

export const aClientTransport: Rule<ClientTransport> = rule(
  'a client transport, such as new WsClientTransport()',
  (value) => hasMethods(value, 'connect'),
);

export const aStorage: Rule<RaftStorage> = rule('an open storage, such as await openStorage(folder)', (value) =>
  hasMethods(value, 'load', 'write', 'close'),
);

export const aSnapshotStore: Rule<SnapshotStore> = rule('a snapshot store, such as new FsSnapshots(folder)', (value) =>
  hasMethods(value, 'create', 'close'),
);
