import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { findFreePorts, findUsualPorts, LOOPBACK } from '../../src/local/ports.js';

describe('the ports of a local cluster', () => {
  it('are the default ones, unless one of them is in use', async () => {
    const usual = await findFreePorts(3);
    expect(await findUsualPorts(3, usual)).to.equal(usual);
    const other = createServer().listen(usual + 2, LOOPBACK);
    await once(other, 'listening');
    try {
      const found = await findUsualPorts(3, usual);
      expect(found + 2 < usual + 2 || found > usual + 2).to.equal(true);
      expect(await findUsualPorts(2, usual)).to.equal(usual);
    } finally {
      other.close();
      await once(other, 'close');
    }
  });
});
