import { describe, it } from 'mocha';
import { abuseScenarios } from './security/abuse.js';
import { exposureScenarios } from './security/exposure.js';
import { identityScenarios } from './security/identity.js';
import { renewalCases } from './security/renewal.js';
import { reloadScenarios } from './security/reload.js';
import { revocationScenarios } from './security/revocation.js';
import { roleScenarios } from './security/roles.js';
import { TRANSPORTS } from './security/transports.js';

for (const adapter of TRANSPORTS) {
  describe(`security over ${adapter.name}`, () => {
    identityScenarios(adapter);
    roleScenarios(adapter);
    exposureScenarios(adapter);
    reloadScenarios(adapter);
    revocationScenarios(adapter);
    abuseScenarios(adapter);
  });
}

describe('connections with certificates that live for seconds', () => {
  const { follows } = renewalCases();
  it('follow a reload, with all calls in order', () => follows(TRANSPORTS[0]!, 'abc')).timeout(60_000);
});
