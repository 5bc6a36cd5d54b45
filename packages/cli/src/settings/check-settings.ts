import { backupSettings } from './backup-settings.js';
import { MAX_RESTORE_INDEX } from '../backup/restore-source.js';
import { commaList } from '../client/input/comma-list.js';
import { STORAGE_NAMES } from '@lolraft/data-directory/names';
import { clusterId, DEFAULT_GROUP, groupId, InvalidArgumentError, type MemberOption, nodeId } from '@lolraft/raft-core';
import { DEFAULT_COMPACTION, DEFAULT_CONSENSUS_OPTIONS } from '@lolraft/raft-core/internal';
import { defaultBootstrap, listenAddress } from '@lolraft/node/internal';
import { LOG_LEVELS } from '@lolraft/node/pino';
import { DEFAULT_DRAIN_TIMEOUT, DEFAULT_JOIN_TIMEOUT, DEFAULT_SHUTDOWN_TIMEOUT } from './defaults.js';
import {
  address,
  choice,
  duration,
  exactText,
  fail,
  type RawSettings,
  listOf,
  memberAddress,
  pathOf,
  text,
  integer,
} from './raw-settings.js';
import { dataPortsOf, type ServedPort } from '../serve/data-ports.js';
import type { NodeApp } from '../serve/node-app.js';
import { settingsOf } from './setting-list.js';
import { HTTP_TLS, type Settings } from './settings.js';
import { defaultSnapshotLocation, parseSnapshotLocation } from './snapshot-location.js';

/** `--check-config` prints the members of a joining node as an empty list. */
const isEmptyList = (value: unknown): boolean => Array.isArray(value) && value.length === 0;

/** Parses `join`, a list like `ws://127.0.0.1:7001,ws://...`. */
function joinOf(raw: RawSettings): string[] | undefined {
  const { join } = raw;
  if (join === undefined) return undefined;
  const list = listOf(join) ?? fail('join', 'a list like ws://127.0.0.1:7001,ws://...', join);
  if (typeof join === 'string' && list.length === 0) fail('join', 'a list like ws://127.0.0.1:7001,ws://...', join);
  if (raw['initial'] === 'new')
    throw new InvalidArgumentError('initial does not go with join, which never bootstraps: remove initial');
  return list.map((entry) => address('an address of join', entry));
}

/** A member as `--check-config` shows it. */
function memberPair(member: unknown): readonly [string, unknown] {
  if (typeof member === 'object' && member !== null && 'id' in member && 'address' in member)
    return [String(member.id), member.address];
  return fail('a member', 'like { "id": "n1", "address": "ws://127.0.0.1:7001" }', member);
}

/** Parses `members`: `n1=ws://127.0.0.1:7001,n2=...`, or in a file an object of the same, or a list of members. */
function membersOf(raw: RawSettings): MemberOption[] {
  const { members } = raw;
  if (members === undefined && raw['clusterId'] !== undefined) return [];
  if (members === undefined)
    throw new InvalidArgumentError(
      'members is missing: name the initial members, as in n1=ws://127.0.0.1:7001,n2=..., ' +
        'or join a running cluster with join',
    );
  const pairs =
    typeof members === 'string'
      ? commaList(members).map(
          (pair) =>
            [pair.slice(0, Math.max(0, pair.indexOf('='))).trim(), pair.slice(pair.indexOf('=') + 1).trim()] as const,
        )
      : Array.isArray(members)
        ? members.map(memberPair)
        : typeof members === 'object' && members !== null
          ? Object.entries(members as Record<string, unknown>)
          : fail('members', 'a list like n1=ws://127.0.0.1:7001,n2=...', members);
  if (typeof members === 'string' && pairs.length === 0)
    fail('members', 'a list like n1=ws://127.0.0.1:7001,n2=...', members);
  return pairs.map(([id, url]) => ({ id: nodeId(id), address: memberAddress(`the address of member ${id}`, url) }));
}

function groupsOf(raw: RawSettings, directory: string | undefined): string[] {
  const groups = raw['groups'] ?? directory ?? DEFAULT_GROUP;
  const names = listOf(groups) ?? fail('groups', 'a list of names', groups);
  if (typeof groups === 'string' && names.length === 0) fail('groups', 'a list of names', groups);
  if (directory !== undefined && names.join() !== directory)
    throw new InvalidArgumentError(`groups must be left out: group ${directory} says which ones this node runs`);
  return names.map((name) => groupId(name));
}

function httpNamesOf({ httpNames }: RawSettings): string[] | undefined {
  if (httpNames === undefined) return undefined;
  const names = listOf(httpNames);
  if (names?.every((name) => /^[\w.-]+$/.test(name)) === true) return names;
  return fail('httpNames', 'a list of host names without ports, like lock,lock.example', httpNames);
}

/**
 * Validates the merged flags, environment and file, and fills in the defaults.
 * @throws {InvalidArgumentError} that names the setting and what it must be.
 */
export function checkSettings<Own extends object>(app: NodeApp<Own>, raw: RawSettings): Settings & Own {
  const known = new Set(settingsOf(app).map((s) => s.key));
  for (const key of Object.keys(raw))
    if (!known.has(key)) throw new InvalidArgumentError(`there is no setting ${key}; see ${app.name} serve --help`);
  const name = text(raw, 'id');
  if (name === undefined) throw new InvalidArgumentError('id must be given: name this node, as in --id n1');
  const id = nodeId(name);
  const join = joinOf(raw);
  // A node that joins may keep its first command line. Of the members, it uses only its own address.
  const hasMembers = raw['members'] !== undefined && !isEmptyList(raw['members']);
  const listed = join === undefined || hasMembers ? membersOf(raw) : [];
  const members = join === undefined ? listed : [];
  const ownMember = listed.find((m) => m.id === id);
  const ownHost = ownMember?.address.replace(/^(wss?|grpcs?):\/\//, '');
  const listen = text(raw, 'listen') ?? ownHost;
  if (listen === undefined)
    throw new InvalidArgumentError(
      join === undefined
        ? `node ${id} is not among the members, so listen must say where it listens`
        : 'with join and without members, listen must say where the node listens',
    );
  const advertise = text(raw, 'advertise');
  if (advertise !== undefined) memberAddress('advertise', advertise);
  const [tlsCert, tlsKey] = [pathOf(raw, 'tlsCert'), pathOf(raw, 'tlsKey')];
  if ((tlsCert === undefined) !== (tlsKey === undefined))
    throw new InvalidArgumentError('tlsCert and tlsKey go together');
  const cluster = text(raw, 'clusterId');
  if (cluster !== undefined && join !== undefined)
    throw new InvalidArgumentError(
      'clusterId does not go with join: its members say which cluster it is. Remove one of the two',
    );
  // The data directory records the cluster's name and token as one line each.
  for (const key of ['clusterName', 'clusterToken'])
    if (String(raw[key]).trim().includes('\n')) fail(key, 'one line of text', raw[key]);
  const dataDir = pathOf(raw, 'dataDir') ?? `data/${id}`;
  const storage =
    raw['storage'] === undefined ? undefined : choice(raw, 'storage', 'memory', [...STORAGE_NAMES, 'memory']);
  const appSettings = app.check(raw);
  const groups = groupsOf(raw, app.directory?.(appSettings));
  const snapshots = exactText(raw, 'snapshots') ?? defaultSnapshotLocation(storage, dataDir);
  const location = parseSnapshotLocation(snapshots);
  const restore = pathOf(raw, 'restore');
  if (restore !== undefined && groups.length !== 1)
    throw new InvalidArgumentError('restore needs exactly one group: a file holds the state of one');
  if (restore !== undefined && location.type === 'none')
    throw new InvalidArgumentError('restore needs a snapshot location');
  if (raw['backupTo'] !== undefined && groups.length > 1)
    throw new InvalidArgumentError(
      '--backup-to archives one group or shards, and --groups names several: remove one of the two flags. ' +
        'To back up such groups, run "snapshot save --group" for each',
    );
  if (raw['backupTo'] !== undefined && location.type === 'none')
    throw new InvalidArgumentError('--backup-to needs a snapshot location: set --snapshots');
  const httpListen = text(raw, 'httpListen');
  if (httpListen !== undefined) listenAddress(httpListen);
  const httpTls = choice(raw, 'httpTls', 'off', HTTP_TLS);
  if (httpTls !== 'off' && tlsCert === undefined) throw new InvalidArgumentError('httpTls needs tlsCert and tlsKey');
  if (httpTls === 'mutual' && raw['tlsCa'] === undefined) throw new InvalidArgumentError('httpTls mutual needs tlsCa');
  const statusPage = choice(raw, 'statusPage', 'false', ['true', 'false']) === 'true';
  if (statusPage && httpListen === undefined)
    throw new InvalidArgumentError('statusPage needs httpListen, which says where to serve it');
  const settings: Settings & Own = {
    ...appSettings,
    id,
    dataDir,
    listen,
    advertise: advertise ?? (listen === ownHost ? undefined : ownMember?.address),
    members,
    join,
    joinTimeout: duration(raw, 'joinTimeout', DEFAULT_JOIN_TIMEOUT, 86_400_000),
    clusterName: exactText(raw, 'clusterName') ?? app.name,
    clusterToken: raw['clusterToken'] === '' ? '' : (exactText(raw, 'clusterToken') ?? ''),
    clusterId: cluster === undefined ? undefined : clusterId(cluster),
    initial: 'existing',
    ...(raw['autoRenew'] !== undefined && {
      autoRenew: choice(raw, 'autoRenew', 'true', ['true', 'false']) === 'true',
    }),
    groups,
    storage,
    heartbeatInterval: duration(raw, 'heartbeatInterval', DEFAULT_CONSENSUS_OPTIONS.heartbeatInterval, 60_000),
    electionTimeoutMin: duration(raw, 'electionTimeoutMin', DEFAULT_CONSENSUS_OPTIONS.electionTimeoutMin, 600_000),
    electionTimeoutMax: duration(raw, 'electionTimeoutMax', DEFAULT_CONSENSUS_OPTIONS.electionTimeoutMax, 600_000),
    tlsCert,
    tlsKey,
    tlsCa: pathOf(raw, 'tlsCa'),
    tlsNodeName: text(raw, 'tlsNodeName'),
    tlsRequire: choice(raw, 'tlsRequire', 'peers', ['peers', 'everybody']),
    accessFile: pathOf(raw, 'accessFile'),
    insecure: choice(raw, 'insecure', 'false', ['true', 'false']) === 'true',
    snapshots,
    snapshotEntries: integer(raw, 'snapshotEntries', DEFAULT_COMPACTION.entries, Number.MAX_SAFE_INTEGER),
    snapshotBytes: integer(raw, 'snapshotBytes', DEFAULT_COMPACTION.bytes, Number.MAX_SAFE_INTEGER),
    snapshotTrailing: integer(raw, 'snapshotTrailing', DEFAULT_COMPACTION.trailingEntries, Number.MAX_SAFE_INTEGER),
    snapshotKeep: integer(raw, 'snapshotKeep', DEFAULT_COMPACTION.keep, 1_000),
    s3Endpoint: text(raw, 's3Endpoint'),
    s3Region: text(raw, 's3Region'),
    s3PathStyle: choice(raw, 's3PathStyle', 'false', ['true', 'false']) === 'true',
    restore,
    ...backupSettings(raw),
    restoreIndex: raw['restoreIndex'] === undefined ? undefined : integer(raw, 'restoreIndex', 0, MAX_RESTORE_INDEX),
    leases: choice(raw, 'leases', 'false', ['true', 'false']) === 'true',
    forward: choice(raw, 'forward', 'false', ['true', 'false']) === 'true',
    httpListen,
    httpTls,
    httpNames: httpNamesOf(raw),
    statusPage,
    drainDelay: duration(raw, 'drainDelay', 0, 600_000, 0),
    drainTimeout: duration(raw, 'drainTimeout', DEFAULT_DRAIN_TIMEOUT, 600_000, 0),
    shutdownTimeout: duration(raw, 'shutdownTimeout', DEFAULT_SHUTDOWN_TIMEOUT, 3_600_000),
    logLevel: choice(raw, 'logLevel', 'info', LOG_LEVELS),
  };
  return { ...settings, ...bootstrapSettings(raw, settings, dataPortsOf(app, settings)) };
}

/** The default of `bootstrap` depends on the node's ports, and that of `initial` on `bootstrap`. */
function bootstrapSettings(
  raw: RawSettings,
  { members, join, clusterId: cluster, restore, restoreIndex }: Settings,
  ports: readonly ServedPort[],
): Pick<Settings, 'bootstrap' | 'choosesManual' | 'initial'> {
  const addresses = join ?? members.map((member) => member.address);
  const bootstrap = choice(raw, 'bootstrap', defaultBootstrap(addresses, ports), ['auto', 'manual']);
  const joins = cluster !== undefined || join !== undefined;
  const initial = choice(raw, 'initial', joins || bootstrap === 'manual' ? 'existing' : 'new', ['new', 'existing']);
  if (cluster !== undefined && initial === 'new' && bootstrap === 'auto')
    throw new InvalidArgumentError(
      'clusterId is for nodes that join: a new cluster gets its id from name, token and members',
    );
  if (restore === undefined && restoreIndex !== undefined && bootstrap !== 'manual')
    throw new InvalidArgumentError('restoreIndex needs restore: other clusters begin with the first index');
  return { bootstrap, choosesManual: raw.bootstrap !== undefined && bootstrap === 'manual', initial };
}
