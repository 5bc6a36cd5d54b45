import {
  CONSENSUS,
  consensusOptions,
  DEFAULT_CONSENSUS_OPTIONS,
  type ConsensusOptions,
} from '../../consensus/options.js';
import { settingsOf, type Configuration } from '../../model/configuration.js';
import { InvalidArgumentError } from '../../model/errors.js';
import {
  checkGroupSettings,
  DEFAULT_GROUP_SETTINGS,
  GROUP_SETTINGS,
  type GroupSettings,
} from '../../model/group-settings.js';
import type { Setting, SettingScope, SettingValue } from '../../model/service.js';
import { checkSettingValue, type SettingDefinition } from '../../model/setting-definition.js';
import { checkFitsInMessage } from '../message-size.js';
import { DEFAULT_HOST_LIMITS, hostLimits, LIMITS, type HostLimits } from '../limits.js';
import {
  COMPACTION,
  compactionOptions,
  DEFAULT_COMPACTION,
  type CompactionOptions,
} from '../snapshots/compaction-options.js';

/** A group's settings on one node, grouped by name prefix. */
export interface Settings {
  readonly consensus: ConsensusOptions;
  /** Undefined if the host has no snapshot store. */
  readonly compaction: CompactionOptions | undefined;
  readonly limits: HostLimits;
  readonly configuration: Configuration;
  /** The transport's message size limit, which the size settings must not exceed. */
  readonly maxMessageBytes: number;
}

/** The validated new node settings. A section is undefined if it does not change. */
export interface NodeChanges {
  readonly consensus: ConsensusOptions | undefined;
  readonly compaction: CompactionOptions | undefined;
  readonly limits: HostLimits | undefined;
}

/** A change of node settings, which applies at once, or of group settings, which goes through the log. */
export type SettingChanges =
  | ({ readonly scope: 'node' } & NodeChanges)
  | { readonly scope: 'group'; readonly settings: Partial<GroupSettings> };

/** Settings that are fixed for the cluster at bootstrap (rule 9), or when a group starts. */
const FIXED: ReadonlySet<string> = new Set(['consensus.electionTimeoutMin', 'consensus.logCacheBytes']);

interface Section {
  readonly prefix: 'consensus' | 'compaction' | 'limits' | 'group';
  readonly scope: 'node' | 'group';
  readonly definitions: Readonly<Record<string, SettingDefinition>>;
  readonly defaults: Readonly<Record<string, SettingValue>>;
}

/** Casts a settings object for lookup by name. */
const byName = <T>(all: object): Readonly<Record<string, T>> => all as Readonly<Record<string, T>>;

const SECTIONS: readonly Section[] = [
  {
    prefix: 'compaction',
    scope: 'node',
    definitions: COMPACTION,
    defaults: byName(DEFAULT_COMPACTION),
  },
  {
    prefix: 'consensus',
    scope: 'node',
    definitions: CONSENSUS,
    defaults: byName(DEFAULT_CONSENSUS_OPTIONS),
  },
  {
    prefix: 'group',
    scope: 'group',
    definitions: GROUP_SETTINGS,
    defaults: byName(DEFAULT_GROUP_SETTINGS),
  },
  { prefix: 'limits', scope: 'node', definitions: LIMITS, defaults: byName(DEFAULT_HOST_LIMITS) },
];

function valuesOf(settings: Settings, prefix: Section['prefix']): Readonly<Record<string, SettingValue>> {
  return byName(prefix === 'group' ? settingsOf(settings.configuration) : (settings[prefix] ?? {}));
}

function described(section: Section, key: string, value: SettingValue): Setting {
  const name = `${section.prefix}.${key}`;
  const scope: SettingScope = FIXED.has(name) ? 'fixed' : section.scope;
  const initial = section.defaults[key];
  const definition = section.definitions[key];
  return {
    name,
    value,
    scope,
    ...(initial === undefined ? undefined : { default: initial }),
    ...(definition?.kind === 'number'
      ? { unit: definition.unit, min: definition.min, max: definition.max }
      : definition?.kind === 'choice'
        ? { choices: definition.choices }
        : undefined),
  };
}

/** All settings, sorted by their names, such as `compaction.entries`. */
export function listSettings(settings: Settings): Setting[] {
  return listed(settings, () => true);
}

function listed(
  settings: Settings,
  isWanted: (section: Section, key: string, value: SettingValue) => boolean,
): Setting[] {
  return SECTIONS.flatMap((section) =>
    Object.entries(valuesOf(settings, section.prefix))
      .filter(([key, value]) => isWanted(section, key, value))
      .map(([key, value]) => described(section, key, value)),
  ).sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** The settings that differ from their defaults. */
export function changedSettings(settings: Settings): Setting[] {
  return listed(settings, ({ defaults }, key, value) => defaults[key] !== undefined && value !== defaults[key]);
}

/**
 * Groups the requested settings by section and validates them together, so that one invalid setting rejects all.
 * @throws {InvalidArgumentError} for an unknown or fixed setting, an invalid value or combination of values, or a mix
 * of node and group settings.
 */
export function settingChanges(settings: Settings, wanted: ReadonlyMap<string, SettingValue>): SettingChanges {
  const known = new Map(listSettings(settings).map((setting) => [setting.name, setting]));
  const requested: Record<Section['prefix'], Record<string, SettingValue>> = {
    compaction: {},
    consensus: {},
    group: {},
    limits: {},
  };
  for (const [name, value] of wanted) {
    const setting = known.get(name);
    if (setting === undefined) throw new InvalidArgumentError(`there is no setting ${JSON.stringify(name)}`);
    if (setting.scope === 'fixed')
      throw new InvalidArgumentError(`${name} is fixed when the node starts, or for the whole cluster`);
    if (typeof value !== typeof setting.value)
      throw new InvalidArgumentError(`${name} takes a ${typeof setting.value}, not ${JSON.stringify(value)}`);
    const section = SECTIONS.find(({ prefix }) => name.startsWith(`${prefix}.`));
    const key = name.slice(name.indexOf('.') + 1);
    const definition = section?.definitions[key];
    if (section === undefined || definition === undefined) continue;
    checkSettingValue(name, definition, value);
    requested[section.prefix][key] = value;
  }
  const some = (values: object): boolean => Object.keys(values).length > 0;
  const { compaction, consensus, group, limits } = requested;
  if (some(group)) {
    if (some(compaction) || some(consensus) || some(limits))
      throw new InvalidArgumentError(
        'settings of the node and settings of the group must be changed in separate calls',
      );
    return { scope: 'group', settings: checkGroupSettings(group) };
  }
  checkFitsInMessage(settings.maxMessageBytes, limits, consensus);
  return {
    scope: 'node',
    consensus: some(consensus) ? consensusOptions(consensus, settings.consensus) : undefined,
    compaction: some(compaction) ? compactionOptions(compaction, settings.compaction) : undefined,
    limits: some(limits) ? hostLimits(limits, settings.limits) : undefined,
  };
}
