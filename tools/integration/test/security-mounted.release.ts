import { freePorts } from '@lolraft/tool-process-kit';
import { beforeEach, describe } from 'mocha';
import { MountedTransport } from './security/mounted-transport.js';
import { reloadScenarios } from './security/reload.js';
import { revocationScenarios } from './security/revocation.js';
import { roleScenarios } from './security/roles.js';
import { TRANSPORTS, type TransportUnderTest } from './security/transports.js';

describe("security over WebSockets on the user's server", () => {
  const ports: number[] = [];
  beforeEach(async () => {
    if (ports.length < 16) ports.push(...(await freePorts(16)));
  });
  const adapter: TransportUnderTest = {
    ...TRANSPORTS[0]!,
    node: (options) => new MountedTransport(options, ports.pop()!),
  };
  roleScenarios(adapter);
  reloadScenarios(adapter);
  revocationScenarios(adapter);
});
