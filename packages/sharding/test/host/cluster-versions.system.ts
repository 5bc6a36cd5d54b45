// The rules of docs/reference/versions.md for the directory of a new service.
import { expect } from 'chai';
import { Hosts } from '../support/hosts.js';

const THREE = ['h1', 'h2', 'h3'];

describe('the cluster version of a new directory', function () {
  this.timeout(120_000);

  const RULES: [third: string, max: number | undefined, version: number][] = [
    ['runs', 10, 7],
    ['is down', undefined, 5],
    ['supports 6', 6, 5],
    ['supports 4', 4, 1],
  ];
  for (const [third, max, version] of RULES)
    it(`is ${version} if a member ${third}`, async () => {
      await using hosts = new Hosts(THREE);
      // Only with a bootstrap record does a service begin while a member is down.
      const options = max === undefined ? { members: await hosts.record() } : {};
      await Promise.all([hosts.start(['h1', 'h2'], options), max && hosts.start(['h3'], { build: { min: 1, max } })]);
      // The hosts follow the map several times during a split.
      await hosts.split('m', ['h1', 'h2']);
      expect(hosts.replica('h1', 'directory')?.configuration.clusterVersion).to.equal(version);
    });
});
