import { withDefaults } from '../../internal/with-defaults.js';
import { consensusOptions, DEFAULT_CONSENSUS_OPTIONS, type ConsensusOptions } from '../../consensus/options.js';
import { InvalidArgumentError } from '../../model/errors.js';
import { checkBootstrapSettings } from '../../model/group-settings.js';
import { groupId, nodeId, type GroupId, type NodeId } from '../../model/ids.js';
import { checkOptionNames, type OptionNames, REQUIRED } from '../../model/option-names.js';
import { refuseStoredName } from '../../model/replica-names.js';
import { MAX_REALM } from '../../model/snapshot-record.js';
import type { Clock } from '../../ports/clock.js';
import type { SnapshotStore } from '../../ports/snapshots.js';
import type { RaftStorage } from '../../ports/storage.js';
import type { Transport } from '../../ports/transport.js';
import { checkFitsInMessage } from '../message-size.js';
import type { ForwardOptions } from '../calls/forwarder.js';
import type { ProblemCheck } from '../calls/host-problems.js';
import { bootstrapConfiguration, type ClusterOption, type MemberOption } from '../bootstrap/bootstrap.js';
import { hostLimits, type HostLimits } from '../limits.js';
import { compactionOptions } from '../snapshots/compaction-options.js';
import { systemClock } from '../system-clock.js';
import { hasMethods, isObject, type OptionRules, readOptions, rule } from '../../input/option-rules.js';
import { warnOnce } from '../../internal/warn-once.js';
import type { Mounting } from '../../ports/mounted-service.js';
import type { GroupOptions, HostOptions, NewGroupOptions } from './host-options.js';
import { HOST_RULES, restoreRule } from './host-rules.js';
import type { OptionsInput } from '../../input/options-input.js';
import { detachedClock } from '../../internal/detached.js';

export interface CheckedHostOptions {
  readonly id: NodeId;
  readonly cluster: ClusterOption;
  readonly initial: 'new' | 'existing';
  readonly members: readonly MemberOption[];
  readonly groups: ReadonlyMap<GroupId, GroupOptions>;
  readonly storedGroups: (group: GroupId) => GroupOptions | undefined;
  /** Validates the options of a group added later, and fills in the host's defaults. @throws {InvalidArgumentError} */
  readonly checkGroup: (name: string, options: GroupOptions) => GroupOptions;
  readonly transport: Transport;
  readonly storage: RaftStorage;
  readonly snapshots: SnapshotStore | undefined;
  readonly forward: ForwardOptions | undefined;
  readonly credential: string | undefined;
  readonly problems: readonly ProblemCheck[];
  readonly services: Mounting<unknown>;
  readonly autoRenew: boolean | undefined;
  readonly clock: Clock;
  readonly consensus: ConsensusOptions;
  readonly limits: HostLimits;
}

const GROUP_OPTIONS: OptionNames<GroupOptions> = { app: REQUIRED, compaction: true, settings: true, restore: true };

/** The option names of a group, including those that only `createGroup` uses. */
const ANY_GROUP_OPTIONS: OptionNames<GroupOptions & Partial<NewGroupOptions>> = {
  ...GROUP_OPTIONS,
  initial: true,
  members: true,
  replica: true,
  clusterVersion: true,
};

type Input = HostOptions & { readonly services?: Mounting<unknown> | undefined };

const RULES: OptionRules<Input> = {
  ...HOST_RULES,
  groups: { required: rule('an object, such as { main: { app } }', isObject) },
};

/** Validates a group's options, and fills in the host's defaults. @throws {InvalidArgumentError} */
function checkedGroup(
  name: string,
  group: GroupOptions,
  host: Pick<HostOptions, 'snapshots' | 'compaction' | 'settings'>,
): GroupOptions {
  checkOptionNames(`group ${name}`, group, ANY_GROUP_OPTIONS);
  refuseStoredName('group', name);
  const { app, compaction, settings, restore } = group;
  for (const method of ['apply', 'query', 'install'] as const)
    if (!hasMethods(app, method)) throw new InvalidArgumentError(`the app of group ${name} has no method ${method}`);
  if (host.snapshots !== undefined && app.snapshot === undefined && app.fold === undefined)
    throw new InvalidArgumentError(
      `the app of group ${name} makes no snapshots: give it snapshot() or fold(), or the host no snapshot store`,
    );
  if (app.durableState !== undefined && (app.snapshot === undefined || host.snapshots === undefined))
    throw new InvalidArgumentError(
      `the app of group ${name} has a durable state: it needs snapshot() and a snapshot store`,
    );
  if (restore !== undefined && host.snapshots === undefined)
    throw new InvalidArgumentError(`group ${name} is to be restored, and the host has no snapshot store`);
  return {
    app,
    compaction: compactionOptions(withDefaults(host.compaction ?? {}, compaction)),
    settings: checkBootstrapSettings(withDefaults(withDefaults({}, host.settings), settings)),
    restore: restore === undefined ? undefined : restoreRule(restore, 'restore', warnOnce),
  };
}

/** @throws {InvalidArgumentError} that says which option is wrong. */
export function checkedOptions(input: HostOptions): CheckedHostOptions {
  const options = readOptions('a node', input, RULES, { warn: warnOnce });
  const checkGroup = (name: string, group: GroupOptions): GroupOptions => checkedGroup(name, group, options);
  const groups = new Map<GroupId, GroupOptions>();
  for (const [name, group] of Object.entries(options.groups)) groups.set(groupId(name), checkGroup(name, group));
  const realm = options.snapshots?.realm;
  if (realm !== undefined && (realm.length === 0 || realm.length > MAX_REALM))
    throw new InvalidArgumentError(`the realm of the snapshot store must have 1 to ${MAX_REALM} characters`);
  // Copy the members: they are read after the storage has loaded, when the caller may have changed them.
  const members = (options.members ?? []).map((member) => ({ ...member }));
  const maxMessageBytes = options.transport.capabilities.maxMessageBytes;
  checkFitsInMessage(maxMessageBytes, options.limits ?? {}, options.consensus ?? {});
  if (options.initial === 'new') bootstrapConfiguration(members);
  return {
    id: nodeId(options.id),
    cluster: options.cluster,
    initial: options.initial,
    members,
    groups,
    storedGroups: options.storedGroups ?? (() => undefined),
    checkGroup,
    transport: options.transport,
    storage: options.storage,
    snapshots: options.snapshots,
    forward: options.forward,
    credential: options.credential,
    problems: options.problems ?? [],
    services: options.services ?? [],
    autoRenew: options.autoRenew,
    clock: detachedClock(options.clock ?? systemClock()),
    consensus: consensusOptions({
      ...options.consensus,
      maxAppendBytes:
        options.consensus?.maxAppendBytes ?? Math.min(DEFAULT_CONSENSUS_OPTIONS.maxAppendBytes, maxMessageBytes),
    }),
    limits: hostLimits(options.limits),
  };
}

/** Closes the transport and the stores after a failed start. From plain JavaScript, each of them may be anything. */
export async function closeAdapters(
  options: OptionsInput<Pick<HostOptions, 'transport' | 'storage' | 'snapshots'>> | undefined,
): Promise<void> {
  const adapters = [options?.transport, options?.storage, options?.snapshots];
  await Promise.all(adapters.filter((each) => hasMethods(each, 'close')).map(async (each) => each?.close()));
}
