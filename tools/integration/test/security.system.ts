import { describe } from 'mocha';
import { abuseScenarios } from './security/abuse.js';
import { identityScenarios } from './security/identity.js';
import { reloadScenarios } from './security/reload.js';
import { roleScenarios } from './security/roles.js';
import { TRANSPORTS } from './security/transports.js';

for (const adapter of TRANSPORTS) {
  describe(`security over ${adapter.name}`, () => {
    identityScenarios(adapter);
    roleScenarios(adapter);
    reloadScenarios(adapter);
    abuseScenarios(adapter);
  });
}
