import { expect } from 'chai';
import { BLANK_CONFIGURATION } from '../../src/model/configuration.js';
import { clusterId, groupId, nodeId, storeId } from '../../src/model/ids.js';
import { bootstrapConfiguration, initialSnapshotRecord } from '../../src/node/bootstrap/bootstrap.js';
import {
  derivedId,
  type Membership,
  planStart,
  type StartFacts,
  type StartRule,
} from '../../src/node/bootstrap/start-plan.js';
import { classifyStore } from '../../src/node/bootstrap/store-class.js';
import type { StoredGroup, StoredState } from '../../src/ports/storage.js';

const store = storeId('1'.repeat(32));
const identity = { cluster: clusterId('a'.repeat(32)), node: nodeId('n1') };
const members = [{ id: 'n1', address: 'n1' }];
const UNBOUND = bootstrapConfiguration(members);
const BOUND = bootstrapConfiguration([{ id: 'n1', address: 'n1', initialStore: store }]);

function group(configuration = BLANK_CONFIGURATION, index = 0, lastIndex = index): StoredGroup {
  const snapshot = { ...initialSnapshotRecord(configuration), index };
  const hardState = { term: 0, votedFor: undefined };
  return { group: groupId('main'), hardState, snapshot, firstIndex: index + 1, lastIndex };
}

const withGroups = (...groups: StoredGroup[]): StoredState => ({ store, identity, groups });

const STORES = {
  new: { store, identity: undefined, groups: [] },
  bound: withGroups(),
  foreign: { ...withGroups(), identity: { ...identity, node: nodeId('n2') } },
  vacated: { ...withGroups(), removed: [groupId('main')] },
  joining: withGroups(group()),
  prepared: withGroups(group(UNBOUND)),
  recorded: withGroups(group(BOUND)),
  mixed: withGroups(group(UNBOUND), group()),
  restoring: withGroups(group(UNBOUND, 9)),
  led: withGroups(group(UNBOUND, 0, 1), group()),
  begun: withGroups(group(UNBOUND, 0, 1)),
  compacted: withGroups(group(BOUND, 9)),
} satisfies Record<string, StoredState>;

describe('classifyStore', () => {
  it('tells a store with data from one whose cluster exists', () => {
    const rows = Object.entries(STORES).map(([name, stored]) => {
      const { kind, hasBootstrapped } = classifyStore(stored);
      return `${name}: ${kind}${hasBootstrapped ? ', bootstrapped' : ''}`;
    });
    expect(rows).to.deep.equal([
      'new: empty',
      'bound: empty',
      'foreign: empty',
      'vacated: vacated',
      'joining: joining',
      'prepared: prepared',
      'recorded: recorded, bootstrapped',
      'mixed: mixed',
      'restoring: used',
      'led: used, bootstrapped',
      'begun: used, bootstrapped',
      'compacted: used, bootstrapped',
    ]);
  });
});

describe('planStart', () => {
  type Store = keyof typeof STORES;
  type Facts = Partial<Omit<StartFacts, 'rule'>> & { readonly hasJoinedShards?: boolean };
  type Row = readonly [store: Store, rule: Partial<StartRule>, facts: Facts, plan: string];

  const AUTO: StartRule = { id: 'n1', members, bootstrap: 'auto', name: 'c', derivedFrom: { name: 'c', token: 't' } };
  const MANUAL = { bootstrap: 'manual' } as const;
  const NEVER = { bootstrap: 'never' } as const;
  const JOIN = { ...NEVER, members: [], name: undefined, derivedFrom: undefined, join: ['n2'] } as const;
  const IDS = { derived: clusterId(derivedId(AUTO) ?? ''), stored: identity.cluster, other: 'b'.repeat(32) };
  const NEW: Membership = { cluster: { id: IDS.other }, initial: 'new', members };
  const EXISTING: Membership = { ...NEW, initial: 'existing' };

  const peer = (id: keyof typeof IDS, clusterName: string | undefined, hasBootstrapped = true) => ({
    address: 'n2',
    clusterId: IDS[id],
    clusterName,
    hasBootstrapped,
  });

  function factsOf(name: Store, rule: Partial<StartRule>, { hasJoinedShards = false, ...facts }: Facts): StartFacts {
    const store = { ...classifyStore(STORES[name]), hasJoinedShards };
    return { rule: { ...AUTO, ...rule }, store, hasBackup: false, ...facts };
  }

  /** The facts of a store that the automatic bootstrap has made with these options. */
  const derived = (name: Store): Facts => ({
    store: classifyStore({ ...STORES[name], identity: { ...identity, cluster: IDS.derived } }),
  });

  function describePlan(facts: StartFacts): string {
    const plan = planStart(facts);
    if (plan.type === 'wait') return `wait for ${plan.reason}`;
    if (plan.type === 'gather') return `gather ${plan.fact}`;
    if (plan.type === 'refuse') return `${plan.error.code}: ${plan.error.message}`;
    const { cluster, initial } = plan.membership;
    const id = 'id' in cluster ? Object.entries(IDS).find(([, each]) => each === cluster.id)?.[0] : 'by name';
    return `${plan.type} ${id}, ${initial}`;
  }

  function expectPlans(rows: readonly Row[]): void {
    const plans = rows.map(([name, rule, facts]) => [name, rule, facts, describePlan(factsOf(name, rule, facts))]);
    expect(plans).to.deep.equal(rows);
  }

  it('lets an empty node begin by itself only after it has looked at its members and its archive', () => {
    expectPlans([
      ['new', {}, {}, 'gather peers'],
      ['new', {}, { archive: 'unknown' }, 'gather peers'],
      ['new', {}, { peers: [] }, 'create by name, new'],
      ['new', {}, { peers: [peer('derived', 'c', false)] }, 'create by name, new'],
      ['new', {}, { peers: [], archive: 'unknown' }, 'gather archive'],
      ['new', {}, { peers: [], archive: 'nothing' }, 'create by name, new'],
      ['new', {}, { peers: [], archive: 'backup' }, 'wait for archive'],
      ['new', {}, { peers: [], archive: 'unreadable' }, 'wait for archive'],
      ['bound', {}, { peers: [], archive: 'backup' }, 'wait for archive'],
      ['new', {}, { hasBackup: true, archive: 'unknown' }, 'restore by name, new'],
    ]);
  });

  it('lets an empty node join the cluster of a member, without its archive', () => {
    expectPlans([
      ['new', {}, { peers: [peer('derived', undefined)], archive: 'unknown' }, 'join derived, existing'],
      ['new', {}, { peers: [peer('derived', 'c')], archive: 'unreadable' }, 'join derived, existing'],
      ['new', {}, { peers: [peer('other', 'c')] }, 'join other, existing'],
      ['new', {}, { peers: [peer('other', 'c'), peer('derived', 'c')] }, 'join derived, existing'],
      ['new', { token: 't' }, { peers: [peer('other', 'd'), peer('derived', 'c')] }, 'join derived, existing'],
    ]);
  });

  it('lets an empty node wait for init with the manual bootstrap, and follows the end of the wait', () => {
    expectPlans([
      ['new', MANUAL, {}, 'wait for init'],
      ['bound', MANUAL, { hasBackup: true }, 'wait for init'],
      ['new', MANUAL, { found: NEW, archive: 'unknown' }, 'create other, new'],
      ['new', MANUAL, { found: NEW, hasBackup: true }, 'restore other, new'],
      ['new', MANUAL, { found: EXISTING, hasBackup: true }, 'join other, existing'],
      ['new', {}, { found: NEW, archive: 'unreadable' }, 'create other, new'],
      ['led', {}, { found: NEW }, 'open other, new'],
      ['new', { ...MANUAL, whyNoInit: 'no port' }, {}, 'gather peers'],
      ['new', { ...MANUAL, whyNoInit: 'no port' }, { peers: [peer('other', 'c')] }, 'join other, existing'],
    ]);
  });

  it('finds the cluster of a node that only joins', () => {
    expectPlans([
      ['new', { ...NEVER, clusterId: IDS.other }, { hasBackup: true, archive: 'unknown' }, 'join other, existing'],
      ['new', NEVER, {}, 'gather peers'],
      ['new', NEVER, { peers: [] }, 'join derived, existing'],
      ['new', NEVER, { peers: [peer('other', 'c')] }, 'join other, existing'],
      ['new', NEVER, { peers: [peer('other', 'd')] }, 'join derived, existing'],
      ['new', { ...NEVER, needsPeerToJoin: true }, {}, 'gather firstPeer'],
      ['new', { ...NEVER, needsPeerToJoin: true }, { peers: [peer('other', 'c')] }, 'join other, existing'],
      ['new', JOIN, {}, 'gather firstPeer'],
      ['new', JOIN, { peers: [peer('other', 'd')] }, 'join other, existing'],
      ['bound', NEVER, {}, 'open stored, existing'],
    ]);
  });

  it('opens a store in the cluster that it names, however that began', () => {
    const unlisted = { members: [{ id: 'n2', address: 'n2' }] };
    expectPlans([
      ['led', {}, derived('led'), 'open by name, new'],
      ['prepared', {}, derived('prepared'), 'open by name, new'],
      ['led', MANUAL, derived('led'), 'open derived, existing'],
      ['prepared', MANUAL, derived('prepared'), 'open derived, existing'],
      ['led', {}, { storedName: 'c', hasBackup: true, archive: 'backup' }, 'open stored, existing'],
      ['recorded', MANUAL, { hasBackup: true }, 'open stored, existing'],
      ['vacated', {}, {}, 'open stored, existing'],
      ['begun', { idsOf: () => [IDS.other, IDS.stored] }, {}, 'open stored, existing'],
      ['begun', { idsOf: () => [IDS.other] }, { storedName: 'c' }, 'open stored, existing'],
      ['led', { idsOf: () => [IDS.other] }, {}, 'open stored, existing'],
      ['recorded', { idsOf: () => [IDS.other] }, {}, 'open stored, existing'],
      ['restoring', { idsOf: () => [IDS.other] }, {}, 'open stored, new'],
      ['bound', {}, { hasJoinedShards: true }, 'open stored, existing'],
      ['restoring', {}, {}, 'open stored, new'],
      ['restoring', MANUAL, {}, 'open stored, existing'],
      ['led', { addsGroups: true }, {}, 'open stored, new'],
      ['led', { addsGroups: true, ...unlisted }, {}, 'open stored, existing'],
      ['joining', { addsGroups: true }, {}, 'open stored, existing'],
      ['led', JOIN, {}, 'gather peers'],
      ['led', JOIN, { storedName: 'c', peers: [] }, 'open stored, existing'],
      ['led', JOIN, { peers: [peer('other', 'c'), peer('stored', 'c')] }, 'open stored, existing'],
    ]);
  });

  const REFUSALS: readonly (readonly [what: string, ...Row])[] = [
    ['the store of another node', 'foreign', MANUAL, {}, 'the data directory belongs to node n2, not to n1'],
    ['a store of another token', 'led', { token: 't' }, { storedName: 'c', storedToken: 'u' }, 'another cluster token'],
    ['a store of another name', 'led', {}, { storedName: 'd', storeText: 'f' }, 'f was made with another cluster name'],
    ['a store with another id', 'led', { ...NEVER, clusterId: IDS.other }, {}, `not to ${IDS.other}`],
    ['a store that no member to join shares', 'led', JOIN, { peers: [peer('other', 'c')] }, 'and n2 to cluster'],
    [
      'a backup for a prepared store',
      'prepared',
      {},
      { ...derived('prepared'), hasBackup: true },
      'without the backup',
    ],
    ['a backup for a store with a record', 'recorded', {}, { hasBackup: true }, 'without the backup'],
    [
      'a store that was prepared for other members',
      'prepared',
      { members: [{ id: 'n1', address: 'n9' }] },
      {},
      'other members',
    ],
    ['a store without a name whose id shows another one', 'begun', { idsOf: () => [IDS.other] }, {}, 'name or token'],
    ['a member of another name', 'new', {}, { peers: [peer('other', 'd')] }, 'n2 runs the cluster "d", not "c"'],
    ['a member without a name', 'new', {}, { peers: [peer('other', undefined)] }, 'n2 runs another service'],
    ['a member with another token', 'new', { token: 't' }, { peers: [peer('other', 'c')] }, 'begins none'],
    ['a member that prepares another cluster', 'new', {}, { peers: [peer('other', 'c', false)] }, 'spelled alike'],
    ['an unknown cluster', 'new', { allowsUnnamedPeers: true }, { peers: [peer('other', undefined)] }, 'begins none'],
    [
      'to join shards of another name',
      'new',
      { ...NEVER, needsPeerToJoin: true },
      { peers: [peer('other', 'd')] },
      'n2 runs the cluster "d"',
    ],
  ];
  for (const [what, name, rule, facts, text] of REFUSALS)
    it(`refuses ${what}`, () => {
      expect(describePlan(factsOf(name, rule, facts)))
        .to.match(/^IDENTITY_MISMATCH: /)
        .and.to.include(text);
    });

  it('refuses to wait for an init that cannot reach the node', () => {
    expectPlans([['new', { ...MANUAL, whyNoInit: 'no port' }, { peers: [] }, 'INVALID_ARGUMENT: no port']]);
  });

  it('begins a cluster in no other combination, and never lets a store with groups wait', () => {
    const rules: Partial<StartRule>[] = [{}, { token: 't' }, MANUAL, { ...MANUAL, whyNoInit: '?' }, NEVER, JOIN];
    const peers = [peer('derived', 'c', false), peer('derived', 'c'), peer('other', 'c', false), peer('other', 'd')];
    const all = (Object.keys(STORES) as Store[]).flatMap((name) =>
      rules.flatMap((rule) =>
        peers.flatMap((each) =>
          ([undefined, 'unknown', 'unreadable', 'nothing', 'backup'] as const).map((archive) => {
            const facts = factsOf(name, rule, { peers: [each], archive });
            const isAllowed = ['new', 'bound'].includes(name) && facts.rule.bootstrap === 'auto' && each === peers[0];
            return { facts, creates: isAllowed && (archive === undefined || archive === 'nothing') };
          }),
        ),
      ),
    );
    for (const { facts, creates } of all) {
      const { type } = planStart(facts);
      expect(type === 'create', JSON.stringify(facts)).to.equal(creates);
      if (facts.store.hasGroups) expect(type, JSON.stringify(facts)).to.be.oneOf(['open', 'refuse']);
    }
  });
});
