import { readFileSync } from 'node:fs';
import { decodeText } from '@lolraft/cli/internal';
import {
  type Configuration,
  InvalidArgumentError,
  type Member,
  type MemberChange,
  nodeId,
  type NodeId,
  storeId,
} from '@lolraft/raft-core';
import { goalOf } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { changeText, parseChange } from '../src/membership/change-text.js';
import { type DeclaredMember, parseDeclared } from '../src/membership/declared.js';
import { changesTo } from '../src/membership/plan.js';
import { stepsOf, tolerance } from '../src/membership/steps.js';

const ids = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'].map(nodeId);
const address = fc.integer({ min: 1, max: 4 }).map((port) => `ws://h:${port}`);
/** An address for each id. A declaration has no address twice, but two often give one to different members. */
const addresses = fc.shuffledSubarray(
  ids.map((_, i) => `ws://h:${i + 1}`),
  { minLength: ids.length },
);
const priority = fc.oneof(fc.constant(0), fc.integer({ min: 1, max: 1_000_000 }));

/** Some of the ids, each with a role, an address and a priority; at least one votes. */
const declaration: fc.Arbitrary<DeclaredMember[]> = fc
  .tuple(
    fc.subarray(ids, { minLength: 1 }),
    fc.array(fc.record({ priority, role: fc.constantFrom('voter' as const, 'learner' as const) }), {
      minLength: ids.length,
      maxLength: ids.length,
    }),
    addresses,
  )
  .map(([some, rest, at]) =>
    some.map((id, i) => ({ id, address: at[i]!, ...rest[i]!, ...(i === 0 ? { role: 'voter' as const } : {}) })),
  );

function configuration(members: readonly DeclaredMember[], stores = false): Configuration {
  const inRole = (role: string): Member[] =>
    members
      .filter((member) => member.role === role)
      .map(({ id, address, priority }) => ({
        id,
        address,
        ...(stores ? { store: storeId('5a'.repeat(16)) } : {}),
        ...(priority === 0 ? {} : { priority }),
      }));
  return { voters: inRole('voter'), outgoing: [], learners: inRole('learner'), clusterVersion: 1 };
}

function declared({ voters, learners }: Configuration): DeclaredMember[] {
  const of = (list: readonly Member[], role: 'voter' | 'learner') =>
    list.map(({ id, address, priority = 0 }) => ({ id, address, role, priority }));
  return [...of(voters, 'voter'), ...of(learners, 'learner')].sort((a, b) => (a.id < b.id ? -1 : 1));
}

describe('a plan', () => {
  it('leads from any membership to any other when the leader applies it', () => {
    fc.assert(
      fc.property(declaration, declaration, fc.boolean(), (from, to, stores) => {
        const current = configuration(from, stores);
        const changes = changesTo(current, to);
        const same = JSON.stringify(declared(current)) === JSON.stringify(declared(configuration(to)));
        expect(changes.length === 0).to.equal(same);
        const reached = same ? current : goalOf(current, changes).configuration;
        expect(declared(reached)).to.deep.equal(declared(configuration(to)));
        // Once the declared membership is reached, no change is left to make.
        expect(changesTo(reached, to)).to.deep.equal([]);
      }),
      { numRuns: 500 },
    );
  });

  it('contains only the differences', () => {
    const before = configuration([
      { id: ids[0]!, address: 'a:1', role: 'voter', priority: 0 },
      { id: ids[1]!, address: 'a:2', role: 'learner', priority: 0 },
      { id: ids[2]!, address: 'a:3', role: 'voter', priority: 2 },
    ]);
    const changes = changesTo(before, [
      { id: ids[0]!, address: 'a:1', role: 'voter', priority: 0 },
      { id: ids[1]!, address: 'a:9', role: 'voter', priority: 7 },
      { id: ids[3]!, address: 'a:4', role: 'learner', priority: 0 },
    ]);
    expect(changes.map(changeText)).to.deep.equal([
      'move n2 a:9',
      'promote n2',
      'prioritize n2 7',
      'add n4 a:4 learner',
      'remove n3',
    ]);
  });
});

describe('the steps of a plan', () => {
  const three = configuration(ids.slice(0, 3).map((id) => ({ id, address: `a:${id}`, role: 'voter', priority: 0 })));
  const steps = (...texts: string[]): string[] => stepsOf(three, texts.map(parseChange));

  it('let a new member catch up before it votes, and use joint consensus', () => {
    expect(steps('add n4 a:4')).to.deep.equal([
      'n4 joins as a learner, at a:4',
      'wait until n4 has caught up',
      'joint: a majority of n1, n2 and n3 and a majority of n1, n2, n3 and n4 decide',
      'n1, n2, n3 and n4 decide alone',
    ]);
    expect(steps('replace n2 n4 a:4')).to.deep.equal([
      'n4 joins as a learner, at a:4',
      'wait until n4 has caught up',
      'n2 is removed',
      'joint: a majority of n1, n2 and n3 and a majority of n1, n3 and n4 decide',
      'n1, n3 and n4 decide alone',
    ]);
  });

  it('are a single step if no majority changes', () => {
    expect(steps('add n4 a:4 learner')).to.deep.equal(['n4 joins as a learner, at a:4']);
    expect(steps('move n1 b:1', 'prioritize n2 4')).to.deep.equal(['n1 is reached at b:1', 'n2 has priority 4']);
  });

  it('make a member with a lost data directory a learner until it has caught up', () => {
    const bound: Configuration = {
      ...three,
      voters: three.voters.map((member) => ({ ...member, store: storeId('5a'.repeat(16)) })),
    };
    expect(stepsOf(bound, [parseChange('renew n3')])).to.deep.equal([
      'n3 gives up its data directory, and becomes a learner until the new one has caught up',
      'joint: a majority of n1, n2 and n3 and a majority of n1 and n2 decide',
      'n1 and n2 decide alone',
      'wait until n3 has caught up',
      'joint: a majority of n1 and n2 and a majority of n1, n2 and n3 decide',
      'n1, n2 and n3 decide alone',
    ]);
  });

  it('exist for every plan', () => {
    fc.assert(
      fc.property(declaration, declaration, (from, to) => {
        const current = configuration(from);
        const changes = changesTo(current, to);
        if (changes.length > 0) expect(stepsOf(current, changes)).to.not.be.empty;
      }),
    );
  });

  it('report how many failures the cluster tolerates', () => {
    const sizes = [1, 2, 3, 4, 5].map((size) => ({
      ...three,
      voters: ids.slice(0, size).map((id) => ({ id, address: 'x' })),
    }));
    expect(sizes.map(tolerance)).to.deep.equal([0, 0, 1, 1, 2]);
  });
});

describe('the text form of changes', () => {
  const id = fc.constantFrom(...ids);
  const change: fc.Arbitrary<MemberChange> = fc.oneof(
    fc.record({
      type: fc.constant('add' as const),
      id,
      address,
      role: fc.constantFrom('voter' as const, 'learner' as const),
    }),
    fc.record({
      type: fc.constantFrom('remove' as const, 'promote' as const, 'demote' as const, 'renew' as const),
      id,
    }),
    fc.record({ type: fc.constant('replace' as const), id, by: fc.record({ id, address }) }),
    fc.record({ type: fc.constant('move' as const), id, address }),
    fc.record({ type: fc.constant('prioritize' as const), id, priority }),
  );

  it('is parsed correctly', () => {
    fc.assert(
      fc.property(change, (each) => {
        expect(parseChange(changeText(each))).to.deep.equal(each);
      }),
    );
    expect(parseChange('  remove   n1 ')).to.deep.equal({ type: 'remove', id: 'n1' as NodeId });
  });

  it('is rejected if malformed, with the expected syntax', () => {
    for (const [text, why] of [
      ['', /must begin with one of add, remove/],
      ['toString n1', /must begin with one of/],
      ['drop n1', /must begin with one of/],
      ['add n1', /form: add ID ADDRESS \[learner\]/],
      ['add n1 a:1 voter', /form: add/],
      ['remove', /form: remove ID/],
      ['remove n1 n2', /form: remove ID/],
      ['replace n1 n2', /form: replace/],
      ['move n1', /form: move/],
      ['prioritize n1 high', /a priority must be an integer/],
      ['promote ../n1', /node id/],
      ['add n1 a:1 learner now', /form: add/],
    ] as const)
      expect(() => parseChange(text), text).to.throw(InvalidArgumentError, why);
  });
});

describe('a declared membership', () => {
  const parse = (value: unknown) => parseDeclared(JSON.stringify(value));
  const member = { id: 'n1', address: 'ws://h:1' };

  it('has defaults', () => {
    expect(parse({ members: [member, { id: 'n2', address: 'ws://h:2', role: 'learner', priority: 3 }] })).to.deep.equal(
      {
        cluster: undefined,
        members: [
          { ...member, role: 'voter', priority: 0 },
          { id: 'n2', address: 'ws://h:2', role: 'learner', priority: 3 },
        ],
      },
    );
    expect(parse({ cluster: 'ab'.repeat(16), members: [member] }).cluster).to.equal('ab'.repeat(16));
  });

  it('is rejected with the location of the mistake', () => {
    expect(() => parseDeclared('members: []')).to.throw(InvalidArgumentError, /not valid JSON/);
    for (const [value, why] of [
      [[], /the file must be an object/],
      [{ member: [] }, /the file has a field "member"; it may have cluster, members/],
      [{ members: {} }, /members must be a list, not \{\}/],
      [{}, /members must be a list/],
      [{ members: [] }, /members must have at least one voter/],
      [{ members: [{ ...member, role: 'learner' }] }, /at least one voter/],
      [{ members: [1] }, /members\[0\] must be an object, not 1/],
      [{ members: [{ address: 'ws://h:1' }] }, /members\[0\]\.id: node id/],
      [{ members: [{ ...member, id: 'a b' }] }, /members\[0\]\.id: node id "a b"/],
      [{ members: [{ id: 'n1' }] }, /members\[0\]\.address must be an address/],
      [{ members: [{ ...member, address: 'ws://h 1' }] }, /members\[0\]\.address must be an address/],
      [{ members: [{ ...member, role: 'leader' }] }, /members\[0\]\.role must be "voter" or "learner", not "leader"/],
      [{ members: [{ ...member, priority: -1 }] }, /members\[0\]\.priority must be an integer/],
      [{ members: [{ ...member, port: 1 }] }, /members\[0\] has a field "port"/],
      [{ members: [member, { ...member, address: 'ws://h:2' }] }, /members\[1\]\.id is that of an earlier member/],
      [{ members: [member, { ...member, id: 'n2' }] }, /members\[1\]\.address is that of an earlier member/],
      [{ cluster: 'demo', members: [member] }, /cluster: cluster id "demo"/],
    ] as const)
      expect(() => parse(value), JSON.stringify(value)).to.throw(InvalidArgumentError, why);
  });
});

describe('a declared membership from a template', () => {
  it('may have a priority as a text, and null for what is not set', () => {
    const members = [
      { id: 'n1', address: 'ws://h:1', role: null, priority: '10' },
      { id: 'n2', address: 'ws://h:2', priority: null },
    ];
    expect(parseDeclared(JSON.stringify({ cluster: null, members }))).to.deep.equal({
      cluster: undefined,
      members: members.map((member, i) => ({ ...member, role: 'voter', priority: i === 0 ? 10 : 0 })),
    });
  });
});

describe('the example of a declared membership', () => {
  it('in the help is valid', () => {
    const source = readFileSync(new URL('../../src/online/members/plan-commands.ts', import.meta.url), 'utf8');
    const [json = ''] = /^ {2}\{$[\s\S]*?^ {2}\}$/m.exec(source) ?? [];
    expect(parseDeclared(json).members.map(({ id, role }) => `${id} ${role}`)).to.deep.equal([
      'n1 voter',
      'n2 voter',
      'n3 learner',
    ]);
  });

  it('is parsed, also as Windows saves it', () => {
    const bytes = readFileSync(new URL('../../../../docs/files/members.jsonc', import.meta.url));
    const { cluster, members } = parseDeclared(decodeText(bytes));
    expect(cluster).to.equal('0123456789abcdef'.repeat(2));
    expect(members.map(({ id, role, priority }) => [id, role, priority])).to.deep.equal([
      ['n1', 'voter', 10],
      ['n2', 'voter', 0],
      ['n3', 'voter', 0],
      ['n4', 'learner', 0],
    ]);
    const windows = Buffer.from(`\uFEFF${bytes.toString().replaceAll('\n', '\r\n')}`, 'utf16le');
    expect(parseDeclared(decodeText(windows)).members).to.deep.equal(members);
  });
});
