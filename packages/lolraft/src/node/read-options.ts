import { existsSync } from 'node:fs';
import { STORAGE_NAMES } from '@lolraft/data-directory/names';
import { checkRestoreEarly, readBackup, warnIfNotLocal, listenAddress } from '@lolraft/node/internal';
import { clusterId, InvalidArgumentError } from '@lolraft/raft-core';
import {
  aBoolean,
  aClientTransport,
  aDuration,
  aSnapshotStore,
  aStorage,
  aString,
  aTransport,
  checkHostSettings,
  isObject,
  type OptionRules,
  oneOf,
  readLog,
  readOptions,
  type Rule,
  rule,
  SETTINGS_RULES,
  servicesRule,
  type Warn,
} from '@lolraft/raft-core/internal';
import type { TlsOptions } from '@lolraft/transport-ws';
import { checkClusterName } from '../cluster-check.js';
import { checkGroupName } from '../groups/names.js';
import { idOf } from './network.js';
import { type CheckedOptions, type NodeOptions } from './options.js';
import { dataDirectoryOf } from './stores.js';

/** The options that only some kinds of app have. */
interface AppOptions {
  readonly app: unknown;
  readonly shards?: unknown;
  readonly groups?: readonly string[] | undefined;
  readonly dev?: boolean | undefined;
}

/** The rules for all options but `log`, which `readLog` checks first, because it gets the warnings of the others. */
type Rules = OptionRules<Omit<NodeOptions, 'log'> & AppOptions, CheckedOptions & AppOptions>;

// A key that is passed by mistake must not appear in an error, as the name of a missing file.
const aFile = rule<string>('the path of a file', (value) => typeof value === 'string' && !/^$|-----BEGIN/.test(value));
const isText = (value: unknown): boolean => typeof value === 'string' && value !== '';
const isPortOrText = (value: unknown): boolean => typeof value === 'number' || isText(value);

/** Adds a check to a rule. */
function refined<T>(base: Rule<T>, check: (value: T, name: string, warn: Warn) => unknown): Rule<T> {
  return (value, name, warn) => {
    const checked = base(value, name, warn);
    check(checked, name, warn);
    return checked;
  };
}

const RULES: Rules = {
  id: { required: refined(aString, idOf) },
  cluster: { required: checkClusterName },
  members: {
    required(value) {
      if (isObject(value) && !(value instanceof Map) && Object.values(value).every((each) => typeof each === 'string'))
        return value as NodeOptions['members'];
      throw new InvalidArgumentError("members must map ids to addresses, such as { n1: 'ws://10.0.0.1:7001' }");
    },
  },
  app: {
    required: rule(
      'the result of defineApp or shardApp, or a function that makes a RaftApp',
      (value) => isObject(value) || typeof value === 'function',
    ),
  },
  dev: aBoolean,
  bootstrap: oneOf('auto', 'manual'),
  autoRenew: aBoolean,
  signal: rule('an AbortSignal', (value) => value instanceof AbortSignal),
  folder: refined(aString, warnIfNotLocal),
  clusterId: refined(aString, clusterId),
  storage: (value, name, warn) =>
    (typeof value === 'object' ? aStorage : oneOf(...STORAGE_NAMES, 'memory'))(value, name, warn),
  address: aString,
  // The constructor of the transport checks the contents of `listen`, `tls` and `access`, and opens nothing.
  listen: rule('host:port or a port', (value) => isPortOrText(value) || isObject(value)),
  tls: rule<TlsOptions>(
    'an object with cert and key',
    (value) => isObject(value) && value['cert'] !== undefined && value['key'] !== undefined,
  ),
  access: rule(
    'a policy with lists of tokens and certificates, such as from parseAccessFile',
    (value) =>
      isObject(value) &&
      [value['tokens'], value['certificates']].every((list) => Array.isArray(list) && list.every(isObject)),
  ),
  join: aBoolean,
  tlsCert: aFile,
  tlsKey: aFile,
  tlsCa: aFile,
  tlsRequire: oneOf('peers', 'everybody', 'nobody'),
  tlsNodeName: aString,
  accessFile: aFile,
  insecure: aBoolean,
  credential: rule('a token', isText),
  endOnSignals: aBoolean,
  snapshots: aSnapshotStore,
  transport: (value, name, warn) =>
    typeof value === 'function'
      ? () => aTransport((value as () => unknown)(), `the result of ${name}`, warn)
      : aTransport(value, name, warn),
  clientTransport: aClientTransport,
  services: servicesRule,
  restore: rule(
    'the path of a file from "raftctl snapshot save", of an archive, or of a SQLite database',
    (value) => isText(value) || Object(value) === value,
  ),
  backup: (value, _, warn) => readBackup(value, warn),
  drill: aBoolean,
  allowSql: aBoolean,
  onError: rule('a function', (value) => typeof value === 'function'),
  // The sharded app checks the contents.
  shards: rule('an object, such as { replicas: 3 }', (value) => typeof value === 'object'),
  groups: refined(rule<readonly string[]>("a list of names, such as ['eu', 'us']", Array.isArray), (names) =>
    names.forEach(checkGroupName),
  ),
  sqlite: rule("the name of a module, such as 'node:sqlite'", (value) => typeof value === 'string'),
  http: refined(rule<number | string>('host:port or a port', isPortOrText), (value) => listenAddress(String(value))),
  statusPage: aBoolean,
  timeout: aDuration,
  attemptTimeout: aDuration,
  ...SETTINGS_RULES,
};

/**
 * Checks the options of `start`, and opens nothing. A type with an option that has no rule does not compile.
 * @throws {InvalidArgumentError}
 */
export function readStartOptions<Input extends Partial<Record<keyof Rules | 'log', unknown>>>(
  input: (Input & Record<Exclude<keyof Input, keyof Rules | 'log'>, never>) | undefined,
): CheckedOptions & Pick<AppOptions, 'groups'> & { readonly app: Input['app'] } {
  const log = readLog(input?.log, (line) => console.error(`${String(input?.cluster)}/${String(input?.id)}: ${line}`));
  const rules: OptionRules<NodeOptions & AppOptions, CheckedOptions & AppOptions> = { ...RULES, log: () => log };
  const options = { ...readOptions('start', input, rules, { warn: log, only: true }), log };
  checkHostSettings(options);
  checkCombinations(options);
  const { restore, join, dev, storage, id } = options;
  const mayHaveData = dev === true || typeof storage === 'object' || existsSync(dataDirectoryOf(options, idOf(id)));
  checkRestoreEarly(restore, mayHaveData || join === true, log);
  return options;
}

function checkCombinations(options: CheckedOptions & Pick<AppOptions, 'groups'>): void {
  const { transport, clientTransport, tls, tlsCert, tlsKey, tlsCa, tlsRequire, tlsNodeName } = options;
  if (options.clusterId !== undefined && options.restore !== undefined)
    throw new InvalidArgumentError('restore makes a new cluster, so it takes no clusterId');
  if (options.statusPage === true && options.http === undefined)
    throw new InvalidArgumentError('statusPage needs http, which says where to serve it, such as http: 9464');
  if ((transport === undefined) !== (clientTransport === undefined))
    throw new InvalidArgumentError('transport and clientTransport go together: give both, or neither');
  const ignored = (['listen', 'tls', 'access'] as const).find((name) => options[name] !== undefined);
  if (transport !== undefined && ignored !== undefined)
    throw new InvalidArgumentError(`${ignored} is for the default transport: give it to your own transport instead`);
  if (transport !== undefined && options.insecure === true)
    throw new InvalidArgumentError('insecure is for the default transport: give it to your own transport instead');
  const usesFiles = (tlsCert ?? tlsKey ?? tlsCa ?? tlsRequire ?? tlsNodeName) !== undefined;
  if (usesFiles && (tls !== undefined || tlsCert === undefined || tlsKey === undefined))
    throw new InvalidArgumentError('give either tls alone, or both tlsCert and tlsKey');
  if (options.access !== undefined && options.accessFile !== undefined)
    throw new InvalidArgumentError('give either access or accessFile');
}
