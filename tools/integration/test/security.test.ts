import { describe } from 'mocha';
import { abuseScenarios } from './security/abuse.js';
import { identityScenarios } from './security/identity.js';
import { reloadScenarios } from './security/reload.js';
import { roleScenarios } from './security/roles.js';
import { SITES } from './security/site.js';

for (const adapter of SITES) {
  describe(`security over ${adapter.name}`, () => {
    identityScenarios(adapter);
    roleScenarios(adapter);
    reloadScenarios(adapter);
    abuseScenarios(adapter);
  });
}
