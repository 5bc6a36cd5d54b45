import { expect } from 'chai';
import { BLANK_CONFIGURATION } from '../../src/model/configuration.js';
import { clusterId, groupId, nodeId, storeId } from '../../src/model/ids.js';
import { bootstrapConfiguration, initialSnapshotRecord } from '../../src/node/bootstrap/bootstrap.js';
import { type Membership, planStart, type StartFacts } from '../../src/node/bootstrap/start-plan.js';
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
      'compacted: used, bootstrapped',
    ]);
  });
});

describe('planStart', () => {
  const NEW: Membership = { cluster: { name: 'c', token: 't' }, initial: 'new', members };
  const EXISTING: Membership = { ...NEW, initial: 'existing' };

  function planOf(name: keyof typeof STORES, facts: Partial<StartFacts>): string {
    const plan = planStart({ id: 'n1', store: classifyStore(STORES[name]), members, hasBackup: false, ...facts });
    if (plan.type === 'wait') return `wait for ${plan.reason}`;
    return plan.type === 'gather' ? `gather ${plan.fact}` : plan.type;
  }

  const ROWS: readonly (readonly [keyof typeof STORES, Partial<StartFacts>, string])[] = [
    ['new', { configured: NEW }, 'create'],
    ['new', { configured: NEW, hasBackup: true, archive: 'unknown' }, 'restore'],
    ['new', { configured: EXISTING, hasBackup: true }, 'join'],
    ['new', { configured: EXISTING, archive: 'unknown' }, 'join'],
    ['new', { configured: NEW, archive: 'unknown' }, 'gather peers'],
    ['new', { configured: NEW, archive: 'unknown', peerHasCluster: true }, 'join'],
    ['new', { configured: NEW, archive: 'unknown', peerHasCluster: false }, 'gather archive'],
    ['new', { configured: NEW, archive: 'nothing', peerHasCluster: false }, 'create'],
    ['new', { configured: NEW, archive: 'backup', peerHasCluster: false }, 'wait for backup'],
    ['bound', { configured: NEW, archive: 'backup', peerHasCluster: false }, 'wait for backup'],
    ['new', { configured: NEW, archive: 'backup', peerHasCluster: true }, 'join'],
    ['new', { configured: NEW, archive: 'backup', found: NEW, hasBackup: true }, 'restore'],
    ['new', {}, 'wait for init'],
    ['bound', { hasBackup: true }, 'wait for init'],
    ['new', { found: NEW, archive: 'unknown' }, 'create'],
    ['new', { found: EXISTING }, 'join'],
    ['foreign', {}, 'open'],
    ['vacated', {}, 'open'],
    ['prepared', {}, 'refuse'],
    ['mixed', {}, 'open'],
    ['recorded', {}, 'open'],
  ];

  it('gives the plan of each row', () => {
    expect(ROWS.map(([name, facts]) => [name, facts, planOf(name, facts)])).to.deep.equal(ROWS);
  });

  it('opens each store that is not empty, whatever the options and the archive have', () => {
    for (const name of Object.keys(STORES).slice(3) as (keyof typeof STORES)[])
      for (const configured of [NEW, EXISTING])
        for (const hasBackup of [false, true])
          expect(planOf(name, { configured, hasBackup, archive: 'backup' }), name).to.equal('open');
  });
});
