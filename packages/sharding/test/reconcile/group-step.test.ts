import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { ShardMap } from '../../src/index.js';
import { nextGroupStep } from '../../src/reconcile/group-step.js';
import { readGroupState } from '../../src/reconcile/reconcile-group.js';
import { changed, type Facts, finished, mapOf, stateOf, viewOf } from '../support/reports.js';

const THREE = ['h1', 'h2', 'h3'];
const placed = (map: ShardMap, ...hosts: string[]): ShardMap => changed(map, { type: 'place', group: 'main', hosts });

/** The next step for `main`, as a text. A change of the map is applied, and its record is given. */
function step(map: ShardMap, members: readonly string[], facts: Facts = {}, mayRepair = true): unknown {
  const next = nextGroupStep(viewOf(map, facts), 'main', stateOf(members), () => mayRepair);
  if (next?.type === 'members') return next.changes.map(({ type, id }) => `${type} ${id}`).join(', ');
  if (next === undefined) return undefined;
  const { founders: _, ...record } = changed(map, next.change).groups['main'] ?? expect.fail('main is gone');
  return record;
}

describe('the next step for a group', () => {
  const map = mapOf(5);
  const moving = placed(map, 'h1', 'h2', 'h4');

  it('is none if it is as the map has it, also with a learner that the map does not know', () => {
    expect(step(map, THREE)).to.equal(undefined);
    expect(step(map, [...THREE, 'h9?'])).to.equal(undefined);
  });

  it('adds and removes in one change, and then records the result', () => {
    expect(step(moving, [...THREE, 'h9?'])).to.equal('add h4, remove h3');
    expect(step(moving, [...THREE, 'h4?'])).to.equal('promote h4, remove h3');
    expect(step(moving, ['h1', 'h2', 'h4'])).to.deep.equal({ hosts: ['h1', 'h2', 'h4'], left: ['h3'] });
  });

  it('never removes a voter that the map does not know, with or without an id', () => {
    expect(step(map, [...THREE, 'h9'])).to.deep.equal({ hosts: [...THREE, 'h9'], left: [] });
    expect(step({ ...moving, id: undefined }, [...THREE, 'h9'])).to.equal('add h4, remove h3');
  });

  it('removes the learner of a cancelled placement, and keeps one that has got its vote meanwhile', () => {
    const cancelled = placed(moving, ...THREE);
    expect(step(cancelled, [...THREE, 'h4?'])).to.equal('remove h4');
    expect(step(cancelled, ['h1', 'h2', 'h4'])).to.deep.equal({ hosts: ['h1', 'h2', 'h4'], left: ['h3'] });
  });

  it('returns to a host under a new id', () => {
    const back = placed(finished(moving), ...THREE);
    const members = ['h1', 'h2', 'h4'];
    expect(step(back, members)).to.equal(`add h3.${back.epoch}, remove h4`);
  });

  it('gives a new id to a wanted host whose replica was removed externally', () => {
    const record = {
      hosts: ['h1'],
      left: ['h3'],
      wanted: ['h1', 'h2', 'h4'],
      replicaNumbers: { h2: moving.epoch + 1 },
    };
    expect(step(moving, ['h1'])).to.deep.equal(record);
  });

  it('renews a member whose host has another directory, but only if that has no entries of the group', () => {
    const withDisk = (lastIndex: number): Facts => ({
      change: (report) =>
        report.id === 'h3'
          ? { ...report, store: 'new', replicas: report.replicas.map((each) => ({ ...each, lastIndex })) }
          : report,
    });
    expect(step(map, THREE, withDisk(0))).to.equal('renew h3');
    expect(step(map, THREE, withDisk(0), false), 'while it is paused').to.equal(undefined);
    expect(step(map, THREE, withDisk(7))).to.equal(undefined);
    expect(step(map, ['h1', 'h2', 'h3?']), 'after an interrupted renewal').to.equal('promote h3');
  });

  it('is not decided from the status of a deposed leader', async () => {
    const client = {
      read: async () => ({ index: 9 }),
      status: async () => ({ ...stateOf(THREE), commitIndex: 8 }),
    };
    const failure = await readGroupState(client as never, map, 'main').catch((error: unknown) => error);
    expect(failure).to.include({ code: 'LEADERSHIP_LOST' });
  });
});
