import { checkWantedAppVersion, withAppVersion } from './app-version.js';
import {
  checkPriority,
  findMember,
  isJoint,
  MAX_MEMBERS,
  memberIn,
  membersOf,
  settingsOf,
  validateConfiguration,
  type Configuration,
  type Member,
} from './configuration.js';
import { InvalidArgumentError } from './errors.js';
import { SINCE } from './features.js';
import { changedSettings, checkGroupSettings, GROUP_SETTING_NAMES, type GroupSettings } from './group-settings.js';
import type { NodeId, StoreId } from './ids.js';
import { recordRemovals, recordReturns } from './removals.js';
import { hostOfReplica, isNumbered, resolveMember } from './replica-ids.js';
import { CLUSTER_VERSION } from './versions.js';

/** One operation on the membership. Several can be combined into one change. */
export type MemberChange =
  /**
   * A new member, or a learner that becomes a voter. A removed id returns only with a new data directory. To bring a
   * group back to a host that keeps its directory, use `addReplica`.
   */
  | {
      readonly type: 'add';
      readonly id: NodeId;
      readonly address: string;
      readonly role: 'voter' | 'learner';
      /** @internal A learner that is meant to vote: see `Member.promoting`. Only at the leader, not on the wire. */
      readonly promoting?: true;
    }
  | { readonly type: 'remove'; readonly id: NodeId }
  /** A learner becomes a voter, once it has caught up. */
  | { readonly type: 'promote'; readonly id: NodeId }
  /** A voter becomes a learner, or a learner is no longer meant to vote. */
  | { readonly type: 'demote'; readonly id: NodeId }
  /** `by` replaces `id`, and inherits its role and priority. */
  | { readonly type: 'replace'; readonly id: NodeId; readonly by: { readonly id: NodeId; readonly address: string } }
  /** The member returns with a new data directory, because its bound one is lost (rule 19). */
  | { readonly type: 'renew'; readonly id: NodeId }
  | {
      readonly type: 'move';
      readonly id: NodeId;
      readonly address: string;
      /** @internal The member has responded at this address, so another member that is listed there is out of date. */
      readonly found?: true;
    }
  | { readonly type: 'prioritize'; readonly id: NodeId; readonly priority: number };

/** A change of the group settings or of a version. It cannot be combined with others, and affects no quorum. */
export type AgreementChange =
  /** Changes the named settings from this entry on. */
  | { readonly type: 'settings'; readonly settings: Partial<GroupSettings> }
  /** Raises the cluster version, irreversibly (rule 20). */
  | { readonly type: 'clusterVersion'; readonly version: number }
  /** Raises the version of the app, irreversibly. */
  | { readonly type: 'appVersion'; readonly version: number };

/** Any change to a configuration. */
export type ConfigurationChange = MemberChange | AgreementChange;

/** Deep-copies the changes. */
export function copyChanges<T extends ConfigurationChange>(changes: readonly T[]): T[] {
  return changes.map((change) => {
    if (change.type === 'replace') return { ...change, by: { ...change.by } };
    return change.type === 'settings' ? { ...change, settings: { ...change.settings } } : { ...change };
  });
}

/** The target of a change. */
export interface MembershipGoal {
  /** The target configuration, which is never joint. It has the store bindings from the time of the request. */
  readonly configuration: Configuration;
  /** The members being renewed, each with its lost store. */
  readonly renewed: ReadonlyMap<NodeId, StoreId>;
}

function requireMember(members: ReadonlyMap<NodeId, Member>, id: NodeId): Member {
  const member = members.get(id);
  if (member === undefined) throw new InvalidArgumentError(`${id} is not a member`);
  return member;
}

/** The members of a configuration that is being edited. */
class Draft {
  readonly voters = new Map<NodeId, Member>();
  readonly learners = new Map<NodeId, Member>();
  readonly renewed = new Map<NodeId, StoreId>();
  readonly #removed: ReadonlySet<NodeId>;

  constructor(configuration: Configuration) {
    for (const member of configuration.voters) this.voters.set(member.id, member);
    for (const member of configuration.learners) this.learners.set(member.id, member);
    this.#removed = new Set(configuration.removed);
  }

  get lists(): Pick<Configuration, 'voters' | 'learners'> {
    return { voters: [...this.voters.values()], learners: [...this.learners.values()] };
  }

  #listOf(id: NodeId): Map<NodeId, Member> {
    return this.voters.has(id) ? this.voters : this.learners;
  }

  #set(member: Member): void {
    this.#listOf(member.id).set(member.id, member);
  }

  #add(member: Member, list: Map<NodeId, Member>): void {
    if (this.#removed.has(member.id) && isNumbered(member.id))
      throw new InvalidArgumentError(`${member.id} was removed, and numbers are never reused: use a higher one`);
    if (this.voters.has(member.id) || this.learners.has(member.id))
      throw new InvalidArgumentError(`${member.id} is a member already`);
    list.set(member.id, member);
  }

  apply(change: MemberChange): void {
    const members = [...this.voters.values(), ...this.learners.values()];
    const id = change.type === 'add' ? change.id : resolveMember(members, change.id);
    switch (change.type) {
      case 'add': {
        const learner = this.learners.get(id);
        const known = learner ?? this.voters.get(id);
        if (known !== undefined && known.address !== change.address)
          throw new InvalidArgumentError(`${id} is a member already, at ${known.address}: move it first`);
        if (change.role === 'voter' && learner?.address === change.address) this.apply({ type: 'promote', id });
        else if (change.role === 'voter') this.#add({ id, address: change.address }, this.voters);
        else this.#add(withPromoting({ id, address: change.address }, change.promoting === true), this.learners);
        return;
      }
      case 'remove':
        requireMember(this.#listOf(id), id);
        this.voters.delete(id);
        this.learners.delete(id);
        return;
      case 'promote':
        if (this.voters.has(id)) throw new InvalidArgumentError(`${id} is a voter already`);
        this.voters.set(id, withPromoting(requireMember(this.learners, id), false));
        this.learners.delete(id);
        return;
      case 'demote':
        if (this.learners.has(id) && this.learners.get(id)?.promoting !== true)
          throw new InvalidArgumentError(`${id} is a learner already`);
        this.learners.set(id, withPromoting(requireMember(this.#listOf(id), id), false));
        this.voters.delete(id);
        return;
      case 'replace': {
        const list = this.#listOf(id);
        const { priority, promoting } = requireMember(list, id);
        list.delete(id);
        // Resume an earlier attempt that left the replacement as a learner.
        const learner = this.learners.get(change.by.id);
        if (learner?.address === change.by.address) this.learners.delete(learner.id);
        this.#add(
          { ...change.by, ...(priority === undefined ? undefined : { priority }) },
          promoting ? this.voters : list,
        );
        return;
      }
      case 'renew': {
        const { store, ...rest } = requireMember(this.#listOf(id), id);
        if (store === undefined)
          throw new InvalidArgumentError(
            `${id} is bound to no data directory: start it, and promote it if it should vote`,
          );
        this.renewed.set(id, store);
        this.#set(rest);
        return;
      }
      case 'move':
        this.#set({ ...requireMember(this.#listOf(id), id), address: change.address });
        return;
      case 'prioritize': {
        const { priority: _, ...rest } = requireMember(this.#listOf(id), id);
        const member = change.priority === 0 ? rest : { ...rest, priority: change.priority };
        checkPriority(member);
        this.#set(member);
        return;
      }
    }
  }
}

/**
 * The result of applying the changes in order.
 * @throws {InvalidArgumentError} if a change is invalid, the membership would not change, or no voter would be left.
 */
export function goalOf(configuration: Configuration, changes: readonly ConfigurationChange[]): MembershipGoal {
  if (isJoint(configuration)) throw new InvalidArgumentError('the configuration is joint: a change is under way');
  const [first] = changes;
  if (first === undefined) throw new InvalidArgumentError('no change was requested');
  if (isAgreementChange(first)) {
    if (changes.length > 1) throw new InvalidArgumentError(`${first.type} cannot be combined with other changes`);
    return { configuration: applyAgreementChange(configuration, first), renewed: new Map() };
  }
  const draft = new Draft(configuration);
  for (const change of changes) {
    if (isAgreementChange(change))
      throw new InvalidArgumentError(`${change.type} cannot be combined with other changes`);
    draft.apply(change);
  }
  const goal = recordReturns({ ...configuration, ...draft.lists });
  if (goal.voters.length === 0) throw new InvalidArgumentError('no voter would be left');
  if (configuration.voters.every(({ id }) => draft.renewed.has(id)))
    throw new InvalidArgumentError('every voter would lose its data directory: no copy of the data would remain');
  validateConfiguration(goal);
  checkReplicas(configuration, goal);
  checkAddresses(configuration, goal, changes);
  // Old and new members coexist during the change, so the limit applies to their union.
  const all = new Set([...membersOf(configuration), ...membersOf(goal)].map(({ id }) => id));
  if (all.size > MAX_MEMBERS)
    throw new InvalidArgumentError(
      `there would be more than ${MAX_MEMBERS} members, with those that leave: change fewer at once`,
    );
  if (draft.renewed.size === 0 && sameMembership(configuration, goal))
    throw new InvalidArgumentError('the membership is already as requested');
  return { configuration: goal, renewed: draft.renewed };
}

/** The goal in which these learners vote. `goalOf` has checked it when the promotion was requested. */
export function promotionGoal(configuration: Configuration, ids: readonly NodeId[]): MembershipGoal {
  const draft = new Draft(configuration);
  for (const id of ids) draft.apply({ type: 'promote', id });
  return { configuration: { ...configuration, ...draft.lists }, renewed: draft.renewed };
}

/**
 * Checks only members that are new or get a vote. An interrupted replacement may have left two members on one host,
 * and that must not block other changes.
 * @throws {InvalidArgumentError} if two members would be on one host, which runs only one of them.
 */
function checkReplicas(before: Configuration, goal: Configuration): void {
  const members = membersOf(goal);
  const gainsVote = (id: NodeId): boolean =>
    memberIn(goal.voters, id) !== undefined && memberIn(before.voters, id) === undefined;
  for (const { id } of members) {
    if (findMember(before, id) !== undefined && !gainsVote(id)) continue;
    const host = hostOfReplica(id);
    const other = members.find((member) => member.id !== id && hostOfReplica(member.id) === host);
    if (other !== undefined)
      throw new InvalidArgumentError(`${id} and ${other.id} would both be on ${host}: remove or replace ${other.id}`);
  }
}

/**
 * Checks only addresses that the changes assign, so that members which share one already do not block other changes.
 * @throws {InvalidArgumentError} if a member gets an address that another member of the goal has.
 */
function checkAddresses(before: Configuration, goal: Configuration, changes: readonly ConfigurationChange[]): void {
  const members = membersOf(goal);
  for (const { id, address } of members) {
    if (findMember(before, id)?.address === address) continue;
    if (changes.some((change) => change.type === 'move' && change.id === id && change.found === true)) continue;
    const other = members.find((member) => member.id !== id && member.address === address);
    if (other === undefined) continue;
    throw new InvalidArgumentError(
      `${id} and ${other.id} would both be at ${address}: give ${id} another address, or move or remove ${other.id}`,
    );
  }
}

function isAgreementChange(change: ConfigurationChange): change is AgreementChange {
  return change.type === 'settings' || change.type === 'clusterVersion' || change.type === 'appVersion';
}

/** @throws {InvalidArgumentError} if the change is invalid or needs a later cluster version. */
function applyAgreementChange(configuration: Configuration, change: AgreementChange): Configuration {
  const { clusterVersion, appVersion = 0 } = configuration;
  if (change.type === 'appVersion') {
    checkWantedAppVersion(change.version);
    if (change.version < appVersion)
      throw new InvalidArgumentError(
        `app version ${appVersion} is in force: there is no way back to ${change.version}`,
      );
    return withAppVersion(configuration, change.version);
  }
  if (change.type === 'clusterVersion') {
    const { version } = change;
    if (!Number.isSafeInteger(version) || version < 1)
      throw new InvalidArgumentError(`a cluster version must be an integer above 0, not ${version}`);
    // Leaders raise to the floor by themselves, so a caller that needs a version up to it has what it needs.
    if (version < clusterVersion && version <= CLUSTER_VERSION) return configuration;
    if (version < clusterVersion)
      throw new InvalidArgumentError(`the cluster has version ${clusterVersion}: there is no way back to ${version}`);
    return { ...configuration, clusterVersion: version };
  }
  const wanted = checkGroupSettings(change.settings);
  for (const name of Object.keys(wanted) as (keyof GroupSettings)[])
    if (SINCE.groupSettings[name] > clusterVersion)
      throw new InvalidArgumentError(
        `${name} is a setting since cluster version ${SINCE.groupSettings[name]}, ` +
          `and the cluster has ${clusterVersion}: raise it first`,
      );
  return withSettings(configuration, changedSettings(configuration.settings, wanted));
}

function withSettings(configuration: Configuration, settings: Configuration['settings']): Configuration {
  const { settings: _, ...rest } = configuration;
  return settings === undefined ? rest : { ...rest, settings };
}

/** Whether the settings and the versions are equal. */
function sameAgreement(a: Configuration, b: Configuration): boolean {
  if (a.appVersion !== b.appVersion) return false;
  const [before, after] = [settingsOf(a), settingsOf(b)];
  return a.clusterVersion === b.clusterVersion && GROUP_SETTING_NAMES.every((name) => before[name] === after[name]);
}

function sameList(a: readonly Member[], b: readonly Member[]): boolean {
  const of = new Map(b.map((member) => [member.id, member]));
  return (
    a.length === b.length &&
    a.every((member) => {
      const other = of.get(member.id);
      return (
        other?.address === member.address && other.priority === member.priority && other.promoting === member.promoting
      );
    })
  );
}

/** The same members in the same roles, whatever stores they are bound to. */
function sameMembership(a: Configuration, b: Configuration): boolean {
  return sameList(a.voters, b.voters) && sameList(a.learners, b.learners);
}

/** The next step towards a goal. */
export type MembershipStep =
  | { readonly type: 'reached' }
  | { readonly type: 'append'; readonly configuration: Configuration }
  /** These learners must catch up before they are promoted. */
  | { readonly type: 'wait'; readonly for: readonly NodeId[] };

/**
 * The next step from a committed, non-joint configuration to the goal. A new voter is a learner first, so that no
 * majority depends on a node without the log (thesis §4.2.1). A renewed voter is demoted until its new store has
 * caught up, so that nothing depends on the lost store's promises.
 */
export function nextStep(
  current: Configuration,
  goal: MembershipGoal,
  isReady: (id: NodeId) => boolean,
): MembershipStep {
  const lost = (member: Member): boolean => member.store !== undefined && goal.renewed.get(member.id) === member.store;
  const keptVoters = new Map(current.voters.filter((m) => !lost(m)).map((m) => [m.id, m]));
  const learning = [...current.learners, ...current.voters.filter(lost)].map((m) =>
    lost(m) ? withStore(m, undefined) : m,
  );
  const newcomers = membersOf(goal.configuration).filter(({ id }) => findMember(current, id) === undefined);
  if (newcomers.length > 0 || learning.length > current.learners.length || current.learners.some(lost)) {
    const learners = [...learning, ...newcomers].map((m) => withPromoting(m, isPromoting(current, goal, m.id)));
    const next = recordReturns({ ...current, voters: [...keptVoters.values()], learners });
    return { type: 'append', configuration: transitionTo(current, next) };
  }
  const waiting = goal.configuration.voters.filter(({ id }) => !keptVoters.has(id) && !isReady(id));
  if (waiting.length > 0) return { type: 'wait', for: waiting.map(({ id }) => id) };
  if (sameMembership(current, goal.configuration) && sameAgreement(current, goal.configuration))
    return { type: 'reached' };
  const bound = (member: Member): Member => withStore(member, findMember(current, member.id)?.store);
  const next = {
    ...withAppVersion(withSettings(current, goal.configuration.settings), goal.configuration.appVersion),
    clusterVersion: goal.configuration.clusterVersion,
    voters: goal.configuration.voters.map(bound),
    learners: goal.configuration.learners.map(bound),
  };
  return { type: 'append', configuration: transitionTo(current, next) };
}

/** Whether a learner is to vote even if the change ends early. A replacement is not: that would be half a change. */
function isPromoting(current: Configuration, { configuration }: MembershipGoal, id: NodeId): boolean {
  const { voters, learners } = configuration;
  if (memberIn(voters, id) === undefined) return memberIn(learners, id)?.promoting === true;
  if (memberIn(current.voters, id) !== undefined || memberIn(current.learners, id)?.promoting === true) return true;
  return current.voters.every((voter) => memberIn(voters, voter.id) !== undefined);
}

function withPromoting({ promoting: _, ...member }: Member, promoting: boolean): Member {
  return promoting ? { ...member, promoting } : member;
}

/** The member, bound to `store` and no other. */
function withStore({ store: _, ...member }: Member, store: StoreId | undefined): Member {
  return store === undefined ? member : { ...member, store };
}

/** Uses joint consensus if the voters differ (Raft §6). Other changes affect no quorum and take one step. */
function transitionTo(current: Configuration, next: Configuration): Configuration {
  const ids = new Set(next.voters.map((m) => m.id));
  if (current.voters.length === ids.size && current.voters.every((m) => ids.has(m.id)))
    return recordRemovals(current, next);
  // Each id has one address, so the outgoing half takes the new addresses.
  const outgoing = current.voters.map((member) =>
    withStore(withPromoting(findMember(next, member.id) ?? member, false), member.store),
  );
  return recordRemovals(current, { ...next, outgoing });
}

/** Leaves joint consensus, keeping only the new half. */
export function leave(joint: Configuration): Configuration {
  return recordRemovals(joint, { ...joint, outgoing: [] });
}
