import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Configurations } from '../../../src/consensus/membership/configurations.js';
import type { Configuration } from '../../../src/model/configuration.js';
import { nodeId } from '../../../src/model/ids.js';
import { storeOf } from '../../support/net.js';

const of = (...ids: string[]): Configuration => ({
  voters: ids.map((id) => ({ id: nodeId(id), address: `mem:${id}` })),
  outgoing: [],
  learners: [],
  clusterVersion: 1,
});

describe('configurations', () => {
  it('are shared by all groups with the same members', () => {
    const [first, second, third] = [of('a', 'b'), of('a', 'b'), of('a', 'c')].map(
      (configuration) => new Configurations(0, configuration).current.configuration,
    );
    expect(first).to.equal(second).and.to.deep.equal(of('a', 'b'));
    expect(third).to.deep.equal(of('a', 'c'));
  });

  it('are unaffected if the caller mutates its input', () => {
    const input = of('a', 'b');
    const { current } = new Configurations(0, input);
    (input.voters as unknown[]).pop();
    expect(current.configuration).to.deep.equal(of('a', 'b'));
  });

  it('allow lease reads only once a leader has appended one, because initial settings may differ', () => {
    const leased = { ...of('a', 'b'), settings: { leases: true } };
    expect(new Configurations(0, leased).leasesSince).to.equal(Infinity);
    const [first, ...others] = leased.voters;
    const agreed = { ...leased, voters: [{ ...first, store: storeOf('a') }, ...others] } as Configuration;
    expect(new Configurations(7, agreed).leasesSince).to.equal(7);
  });
});
