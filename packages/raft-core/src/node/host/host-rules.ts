// The rule for each option of a host. `checkedOptions` checks how the options fit together.
import { CONSENSUS, consensusOptions } from '../../consensus/options.js';
import { toMilliseconds } from '../../input/duration.js';
import {
  aBoolean,
  aDuration,
  anObject,
  hasMethods,
  isObject,
  oneOf,
  type OptionRules,
  readOptions,
  type Rule,
  rule,
} from '../../input/option-rules.js';
import { aClientTransport, aSnapshotStore, aStorage, aTransport } from '../../input/port-rules.js';
import { withDefaults } from '../../internal/with-defaults.js';
import { InvalidArgumentError } from '../../model/errors.js';
import { type BootstrapSettings, GROUP_SETTINGS, checkBootstrapSettings } from '../../model/group-settings.js';
import { clusterId, nodeId } from '../../model/ids.js';
import { refuseStoredName } from '../../model/replica-names.js';
import { checkServices } from '../../model/service-description.js';
import { checkSettingValue, type SettingDefinition, type SettingDefinitions } from '../../model/setting-definition.js';
import { warnOfUnknownOptions } from '../../model/unknown-options.js';
import type { MountedService, Mounting } from '../../ports/mounted-service.js';
import type { ClusterOption } from '../bootstrap/bootstrap.js';
import type { RestoreSource } from '../bootstrap/restore.js';
import type { ForwardOptions } from '../calls/forwarder.js';
import { LIMITS, hostLimits } from '../limits.js';
import { COMPACTION, compactionOptions } from '../snapshots/compaction-options.js';
import type { HostOptions } from './host-options.js';

type Settings = Pick<HostOptions, 'consensus' | 'compaction' | 'limits' | 'settings'>;

function settingsRule<T extends object>(definitions: SettingDefinitions<T>): Rule<Partial<T> | undefined> {
  return (value, name, warn) => {
    const settings = withDefaults<Record<string, unknown>>({}, anObject(value, name, warn));
    for (const [key, definition] of Object.entries<SettingDefinition>(definitions)) {
      if (!(key in settings)) continue;
      if (definition.kind === 'number' && definition.unit === 'ms')
        settings[key] = toMilliseconds(settings[key], `${name}.${key}`);
      checkSettingValue(`${name}.${key}`, definition, settings[key]);
    }
    return settings as Partial<T>;
  };
}

export const SETTINGS_RULES: OptionRules<Settings> = {
  consensus: settingsRule(CONSENSUS),
  compaction: settingsRule(COMPACTION),
  limits: settingsRule(LIMITS),
  settings: settingsRule<BootstrapSettings>(GROUP_SETTINGS),
};

/** Checks the names of the settings, and how they fit together, as a host will. @throws {InvalidArgumentError} */
export function checkHostSettings({ consensus, compaction, limits, settings = {} }: Settings): void {
  consensusOptions(consensus);
  compactionOptions(compaction);
  hostLimits(limits);
  checkBootstrapSettings(settings);
}

function listOf<T>(
  expected: string,
  accepts: (item: Readonly<Record<string, unknown>>) => boolean,
): Rule<readonly T[]> {
  return rule(expected, (value) => Array.isArray(value) && value.every((item) => isObject(item) && accepts(item)));
}

const serviceList = listOf<MountedService>(
  'a list of objects with a name and methods, or a function that returns one',
  ({ name, methods }) => typeof name === 'string' && isObject(methods),
);

export const servicesRule: Rule<Mounting<unknown>> = (value, name, warn) => {
  if (typeof value === 'function')
    return (owner) => {
      const result = (value as (owner: unknown) => unknown)(owner);
      return result === null || result === false ? [] : serviceList(result, name, warn);
    };
  const services = serviceList(value, name, warn);
  checkServices(services);
  return services;
};

export const restoreRule: Rule<RestoreSource> = rule(
  'a function that returns the bytes of a backup, such as () => createReadStream(file)',
  (value) => typeof value === 'function',
);

const clusterRule: Rule<ClusterOption> = (value) => {
  const cluster = isObject(value) ? value : {};
  const { initialVersion, ...documented } = cluster;
  warnOfUnknownOptions('cluster', documented, { id: true, name: true, token: true });
  const { id, name, token } = cluster;
  const version = typeof initialVersion === 'number' && { initialVersion };
  if ('id' in cluster) return { id: clusterId(id as string), ...version };
  if (typeof name === 'string' && name !== '' && typeof token === 'string') return { name, token, ...version };
  throw new InvalidArgumentError('cluster needs a name and a token, both strings, or the id of a cluster to join');
};

const FORWARD_RULES: OptionRules<ForwardOptions> = {
  transport: { required: aClientTransport },
  connectTimeout: aDuration,
  clients: aBoolean,
  readYourWrites: aBoolean,
};
const FORWARD_NAMES = { ...FORWARD_RULES, transport: true };

const forwardRule: Rule<ForwardOptions> = (value, name, warn) => {
  const input = rule<ForwardOptions>('an object, such as { transport: new WsClientTransport() }', isObject)(
    value,
    name,
    warn,
  );
  // Unlike `readOptions`, this rule refuses no unknown name.
  warnOfUnknownOptions(name, input, FORWARD_NAMES);
  const known = Object.keys(FORWARD_NAMES).map((key) => [key, input[key as keyof ForwardOptions]]);
  return readOptions(name, Object.fromEntries(known), FORWARD_RULES, { warn, prefix: `${name}.` });
};

type CommonOptions = Omit<HostOptions, 'groups'> & { readonly services?: Mounting<unknown> | undefined };

/** The rules for the options that `RaftHost` and `RaftNode` have in common. */
export const HOST_RULES: OptionRules<CommonOptions> = {
  id: {
    required(value) {
      const id = nodeId(value as string);
      refuseStoredName('node', id);
      return id;
    },
  },
  cluster: { required: clusterRule },
  initial: { required: oneOf('new', 'existing') },
  members: listOf("a list, such as [{ id: 'n1', address: 'ws://10.0.0.1:7001' }]", ({ id }) => typeof id === 'string'),
  transport: { required: aTransport },
  storage: { required: aStorage },
  snapshots: aSnapshotStore,
  forward: forwardRule,
  credential: rule('a token', (value) => typeof value === 'string'),
  problems: listOf(
    'a list of objects with a name and a method problem',
    ({ name, problem }) => typeof name === 'string' && typeof problem === 'function',
  ),
  autoRenew: aBoolean,
  clock: rule('a Clock', (value) => hasMethods(value, 'now', 'random', 'setTimer', 'defer')),
  storedGroups: rule('a function', (value) => typeof value === 'function'),
  services: servicesRule,
  ...SETTINGS_RULES,
};
