import { DEFAULT_LIMITS } from '@lolraft/transport-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { connectionLimits, descriptorLimit } from '../src/serve/descriptors.js';

describe('connections and open files', () => {
  it('leave half of the descriptors to the node itself, however few there are', () => {
    for (const descriptors of [128, 256, 1_024, 4_096]) {
      const { transport, http, app } = connectionLimits(descriptors);
      const { maxConnections = 0, maxPendingConnections = 0 } = transport;
      expect(maxConnections + maxPendingConnections + http, String(descriptors)).to.be.at.most(descriptors / 2);
      expect(app, 'with a port of the app, a quarter is left').to.equal(descriptors / 4);
      expect(maxConnections).to.equal((descriptors * 3) / 8);
    }
  });

  it('keep the default limits if there are many descriptors', () => {
    const { maxConnections, maxPendingConnections } = DEFAULT_LIMITS;
    expect(connectionLimits(1_000_000)).to.deep.equal({
      transport: { maxConnections, maxPendingConnections },
      http: 256,
      app: 4_096,
    });
  });

  it('use the limit that the system reports, if any', function () {
    if (process.platform !== 'linux') this.skip();
    expect(descriptorLimit()).to.be.above(16);
  });
});
