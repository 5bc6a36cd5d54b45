import { GroupNotFoundError, UnavailableError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { surveyGroups } from '../src/diagnosis/groups.js';

describe('a survey of many groups', () => {
  it('stops calling a node that does not respond, but not one that lacks a group', async () => {
    const calls: string[] = [];
    const surveys = await surveyGroups(
      (group, address) => {
        calls.push(address);
        const isDown = address === 'down';
        return Promise.reject(isDown ? new UnavailableError('down', 'not_applied') : new GroupNotFoundError(group));
      },
      new Map(Array.from({ length: 1000 }, (_, i) => [`t${i}`, ['down', 'up']])),
    );
    expect(calls.filter((address) => address === 'up')).to.have.length(1000);
    expect(calls.filter((address) => address === 'down').length).to.be.below(50);
    expect(surveys.at(-1)?.answers.map((each) => 'error' in each && each.error.code)).to.deep.equal([
      'UNAVAILABLE',
      'GROUP_NOT_FOUND',
    ]);
  });
});
