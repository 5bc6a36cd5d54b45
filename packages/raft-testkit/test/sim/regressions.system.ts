import { DEFAULT_CONSENSUS_OPTIONS } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { readFileSync } from 'node:fs';
import { decodeReplay, runScenario, runSeed, type Scenario, steadyScenario } from '../../src/sim/index.js';

const STEADY = steadyScenario(3);
const TIMEOUT = 500;
const CONSENSUS = {
  ...DEFAULT_CONSENSUS_OPTIONS,
  electionTimeoutMin: TIMEOUT,
  electionTimeoutMax: 2 * TIMEOUT,
  heartbeatInterval: 100,
};
const QUIET: Scenario = {
  ...STEADY,
  consensus: CONSENSUS,
  duration: 10 * TIMEOUT,
  clients: 1,
  thinkMax: 200,
  burst: 1,
};

function faults(weights: Partial<Scenario['faults']>, every: number): Partial<Scenario> {
  return { faults: { ...STEADY.faults, ...weights }, faultEvery: every };
}

/** Small scenarios in which the library once broke a rule, with seeds that showed it. */
const CASES: readonly (readonly [title: string, seeds: readonly number[], scenario: Partial<Scenario>])[] = [
  [
    'the first node of a grown cluster loses its disk, and no second cluster lasts',
    [1, 2],
    { nodes: 1, growth: { voters: 2, learners: 0 }, losses: { every: 2 * TIMEOUT, neglect: 8 * TIMEOUT } },
  ],
  [
    'hosts with many groups hold elections after a pause of all hosts',
    [1],
    { groups: 90, duration: 3_000, faultsFrom: 1_000, ...faults({ pauseAll: 1 }, 700), failover: true },
  ],
  [
    'groups that wait to be added keep no other group from its election',
    [1],
    { duration: 2_000, newGroups: { count: 60, members: 1, absent: 'down' } },
  ],
  ['a copy of a running node stops, and the original goes on', [1, 2], { duplicates: { every: TIMEOUT, copies: 1 } }],
  ['no peer drops a node for an empty twin', [1], { duplicates: { every: TIMEOUT, copies: 0 } }],
  [
    'a majority with a record begins a group while another member restarts in a loop',
    [1, 2],
    { duration: TIMEOUT, explicitBootstrap: 3, newGroups: { count: 0, members: 3, absent: 'restarting' } },
  ],
  [
    'a group without a record waits for a member that restarts in a loop',
    [1, 2],
    { duration: TIMEOUT, newGroups: { count: 0, members: 3, absent: 'restarting' } },
  ],
  ['two empty members begin no second cluster beside a silent third', [1, 2], { emptyStarts: 2 }],
  [
    'a learner of a quiescent group gives up a dead leader',
    [1, 2],
    { nodes: 2, growth: { voters: 0, learners: 1 }, consensus: { ...CONSENSUS, rest: true }, failover: true },
  ],
  [
    'a member that starts late sends only what the codec accepts',
    [6],
    {
      lateStart: { nodes: 1, delay: 40_000, atFailover: true },
      explicitBootstrap: 3,
      duration: 12_000,
      faultsFrom: 7_000,
      ...faults({ crash: 1 }, 1_000),
    },
  ],
  [
    'a lease holds if a lost host beat wakes a quiescent follower',
    [1, 6, 7],
    {
      groups: 3,
      consensus: { ...CONSENSUS, rest: true },
      settings: { leases: true, maxClockDrift: 0 },
      network: { ...STEADY.network, beatLoss: 0.8 },
      duration: 15_000,
      thinkMax: 500,
      ...faults({ restartGroup: 8, cutLink: 3 }, 200),
    },
  ],
  [
    'an old copy is refused after starts that have failed',
    [1, 2],
    {
      losses: { every: TIMEOUT, neglect: 10 * TIMEOUT, onlyOldCopies: true, failedStarts: 2 },
      duration: 30 * TIMEOUT,
      ...faults({ crash: 1 }, 4 * TIMEOUT),
    },
  ],
];

describe('regression scenarios', () => {
  for (const [title, seeds, scenario] of CASES) {
    it(title, async () => {
      for (const seed of seeds) {
        const { violation } = await runScenario({ seed, scenario: { ...QUIET, ...scenario } });
        expect(violation, `seed ${seed}: ${violation?.rule}: ${violation?.what}`).to.equal(undefined);
      }
    });
  }

  it('a group begins although a member has lost its disk before that', async () => {
    const { violation } = await runSeed(1799172387);
    expect(violation, `${violation?.rule}: ${violation?.what}`).to.equal(undefined);
  });

  it('a group finds a leader after its first leaders have failed within their first entries', async () => {
    const file = new URL('../../../test/sim/first-leaders-fail.json', import.meta.url);
    const { violation } = await runScenario(decodeReplay(readFileSync(file, 'utf8')));
    expect(violation, `${violation?.rule}: ${violation?.what}`).to.equal(undefined);
  });
});
