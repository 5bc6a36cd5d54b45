import {
  type GroupId,
  InvalidArgumentError,
  type MemberChange,
  type NodeId,
  ProtocolError,
  type ServiceRequest,
  type Setting,
  type SettingValue,
} from '@lolraft/raft-core';
import { MAX_ADDRESS, MAX_PRIORITY } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import {
  type CallMessage,
  decodeClientFrame,
  decodeServerFrame,
  encodeClientFrame,
  encodeServerFrame,
  type ServerMessage,
} from '../../src/index.js';
import { delimited, number } from '../support/hand-made.js';

const group = 'main' as GroupId;
const n1 = 'n1' as NodeId;
const call = (request: ServiceRequest): CallMessage => ({
  type: 'call',
  id: 1,
  timeout: undefined,
  traceparent: undefined,
  credential: undefined,
  request,
});
const change = (...changes: MemberChange[]): CallMessage =>
  call({ type: 'changeMembership', group, changes, expected: undefined, force: false });
const tune = (...settings: [string, SettingValue][]): CallMessage =>
  call({ type: 'tune', group, settings: new Map(settings) });
const tuned = (...settings: Setting[]): ServerMessage => ({
  type: 'reply',
  id: 1,
  response: { type: 'tune', settings },
});
const sent = (message: CallMessage): unknown => decodeClientFrame(encodeClientFrame([message]))[0];

/** An admin request, as a third party might encode it. */
const rawRequest = (field: number, ...content: number[]): number[] =>
  delimited(1, [...number(1, 1), ...delimited(field, [...delimited(1, 'main'), ...content])]);
const changing = (...content: number[]): number[] => rawRequest(11, ...delimited(2, content));
const setting = (...content: number[]): number[] => rawRequest(13, ...delimited(2, content));
const double = (field: number, value: number): number[] => {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setFloat64(0, value, true);
  return [(field << 3) | 1, ...bytes];
};
const named = (content: readonly number[]): number[] => [...delimited(1, 'a.b'), ...content];

describe('requests of administrators', () => {
  it('carry the ids of later replicas', () => {
    const id = 'n1.17' as NodeId;
    const changes = change(
      { type: 'add', id, address: 'a', role: 'voter' },
      { type: 'replace', id, by: { id: 'n1.18' as NodeId, address: 'a' } },
      ...(['remove', 'promote', 'renew'] as const).map((type) => ({ type, id })),
    );
    for (const message of [changes, call({ type: 'transferLeadership', group, target: id })])
      expect(sent(message)).to.deep.equal(message);
  });

  it('carry as much as is allowed', () => {
    const moves = Array.from(
      { length: 1024 },
      (_, i): MemberChange => ({ type: 'move', id: `n${i}` as NodeId, address: 'é'.repeat(MAX_ADDRESS) }),
    );
    expect(sent(change(...moves))).to.deep.equal(change(...moves));
    const settings = Array.from({ length: 256 }, (_, i): [string, SettingValue] => [
      `${'x'.repeat(120)}.${i}`,
      'é'.repeat(1024),
    ]);
    expect(sent(tune(...settings))).to.deep.equal(tune(...settings));
    const highest: MemberChange = { type: 'prioritize', id: n1, priority: MAX_PRIORITY };
    expect(sent(change(highest))).to.deep.equal(change(highest));
  });

  it('distinguish configuration index 0 from an absent index', () => {
    for (const expected of [0, undefined]) {
      const message = call({ type: 'changeMembership', group, changes: [], expected, force: false });
      expect(sent(message)).to.deep.equal(message);
    }
  });

  it('preserve numeric settings exactly, including Infinity', () => {
    for (const value of [0, -1, 0.1, 2 ** 60, Number.MAX_VALUE, Infinity]) {
      expect(sent(tune(['a.b', value]))).to.deep.equal(tune(['a.b', value]));
    }
  });

  describe('encode refuses', () => {
    const address = 'ws://n1';
    const bad: Record<string, CallMessage> = {
      'an invalid id': change({ type: 'remove', id: '../n1' as NodeId }),
      'an invalid successor': change({ type: 'replace', id: n1, by: { id: '' as NodeId, address } }),
      'an empty address': change({ type: 'add', id: n1, address: '', role: 'voter' }),
      'a long address': change({ type: 'move', id: n1, address: 'x'.repeat(MAX_ADDRESS + 1) }),
      'a priority below 0': change({ type: 'prioritize', id: n1, priority: -1 }),
      'a fractional priority': change({ type: 'prioritize', id: n1, priority: 0.5 }),
      'a priority that is too high': change({ type: 'prioritize', id: n1, priority: MAX_PRIORITY + 1 }),
      'too many changes': change(...Array.from({ length: 1025 }, (): MemberChange => ({ type: 'promote', id: n1 }))),
      'a configuration of index -1': call({
        type: 'changeMembership',
        group,
        changes: [],
        expected: -1,
        force: false,
      }),
      'a target with an invalid id': call({ type: 'transferLeadership', group, target: 'n 2' as NodeId }),
      'a setting without name': tune(['', 1]),
      'a setting with a long name': tune(['x'.repeat(129), 1]),
      'a setting that is NaN': tune(['a.b', NaN]),
      'a setting of -Infinity': tune(['a.b', -Infinity]),
      'a setting of a long text': tune(['a.b', 'x'.repeat(1025)]),
      'too many settings': tune(...Array.from({ length: 257 }, (_, i): [string, number] => [`a.${i}`, i])),
    };
    for (const [what, message] of Object.entries(bad)) {
      it(what, () => expect(() => encodeClientFrame([message])).to.throw(InvalidArgumentError));
    }
  });

  describe('decode refuses', () => {
    const refused: Record<string, [number[], RegExp]> = {
      'a change of no type': [changing(), /of no type that this build knows/],
      'a change of an unknown type': [changing(...delimited(9, delimited(1, 'n1'))), /of no type/],
      'a known change beside an unknown one': [
        rawRequest(11, ...delimited(2, delimited(2, delimited(1, 'n1'))), ...delimited(2, delimited(31, []))),
        /of no type/,
      ],
      'an addition without role': [changing(...delimited(1, [...delimited(1, 'n1'), ...delimited(2, 'x')])), /role/],
      'an addition in an unknown role': [
        changing(...delimited(1, [...delimited(1, 'n1'), ...delimited(2, 'x'), ...number(3, 3)])),
        /role of a new member/,
      ],
      'an addition without address': [
        changing(...delimited(1, [...delimited(1, 'n1'), ...number(3, 1)])),
        /address of 0 characters/,
      ],
      'a removal without id': [changing(...delimited(2, [])), /node id/],
      'a replacement without successor': [
        changing(...delimited(5, [...delimited(1, 'n1'), ...delimited(3, 'ws://x')])),
        /node id/,
      ],
      'a move to a long address': [
        changing(...delimited(7, [...delimited(1, 'n1'), ...delimited(2, 'x'.repeat(513))])),
        /address of 513/,
      ],
      'a priority that is too high': [
        changing(...delimited(8, [...delimited(1, 'n1'), ...number(2, 1_000_001)])),
        /priority of n1/,
      ],
      'too many changes': [
        rawRequest(11, ...Array.from({ length: 1025 }, () => delimited(2, delimited(2, delimited(1, 'n1')))).flat()),
        /1025 changes/,
      ],
      'a configuration of index 2^53': [rawRequest(11, ...number(3, 2n ** 53n)), /2\^53/],
      'a target with an invalid id': [rawRequest(12, ...delimited(2, '')), /node id/],
      'a setting without name': [setting(...double(2, 1)), /name of a setting/],
      'a setting with a name of two lines': [setting(...delimited(1, 'a\nb'), ...double(2, 1)), /name of a setting/],
      'a setting without value': [setting(...named([])), /value of a\.b is missing/],
      'a setting that is NaN': [setting(...named(double(2, NaN))), /NaN/],
      'a setting of -Infinity': [setting(...named(double(2, -Infinity))), /-Infinity/],
      'a setting of a long text': [setting(...named(delimited(3, 'x'.repeat(1025)))), /more than 1024/],
      'a setting that is named twice': [
        rawRequest(13, ...delimited(2, named(double(2, 1))), ...delimited(2, named(double(2, 2)))),
        /named twice/,
      ],
      'too many settings': [
        rawRequest(
          13,
          ...Array.from({ length: 257 }, (_, i) => delimited(2, [...delimited(1, `a.${i}`), ...double(2, 1)])).flat(),
        ),
        /257 settings/,
      ],
    };
    for (const [what, [bytes, message]] of Object.entries(refused)) {
      it(what, () => expect(() => decodeClientFrame(Uint8Array.from(bytes))).to.throw(ProtocolError, message));
    }
  });
});

describe('responses to administrators', () => {
  it('are rejected by encode if a client would reject them', () => {
    const one: Setting = { name: 'a.b', value: 1, scope: 'node' };
    const bad: ServerMessage[] = [
      tuned(one, one),
      tuned({ ...one, value: NaN }),
      tuned({ ...one, default: NaN }),
      tuned({ ...one, min: NaN }),
      tuned({ ...one, unit: 'x'.repeat(129) }),
      tuned({ ...one, choices: Array.from({ length: 257 }, (_, i) => `${i}`) }),
      { type: 'reply', id: 1, response: { type: 'transferLeadership', leader: '' as NodeId, term: 1 } },
      { type: 'reply', id: 1, response: { type: 'changeMembership', index: -1 } },
    ];
    for (const message of bad) expect(() => encodeServerFrame([message])).to.throw(InvalidArgumentError);
  });

  const refused: Record<string, [number[], RegExp]> = {
    'a new leader with an invalid id': [delimited(8, number(2, 1)), /node id/],
    'a setting that is NaN': [delimited(9, delimited(1, named(double(2, NaN)))), /NaN/],
    'a setting without value': [delimited(9, delimited(1, named([]))), /value of a\.b is missing/],
  };
  for (const [what, [bytes, message]] of Object.entries(refused)) {
    it(`decode refuses ${what}`, () => {
      const frame = Uint8Array.from(delimited(1, [...number(1, 1), ...bytes]));
      expect(() => decodeServerFrame(frame)).to.throw(ProtocolError, message);
    });
  }
});
