import { expect } from 'chai';
import { describe, it } from 'mocha';
import { isAtForeignName } from '../../src/http/rebinding.js';
import { HttpServer } from '../../src/index.js';

describe('DNS rebinding', () => {
  const browsers = [{ origin: 'http://page.example' }, { origin: 'null' }, { 'sec-fetch-site': 'same-origin' }];

  it('is suspected only if a browser uses a name other than localhost', async () => {
    await using server = await HttpServer.start({ listen: '127.0.0.1:0', routes: [] });
    for (const host of ['page.example', 'page.example:80', 'localhost.example', '127.0.0.1.example:1', '[x]', '']) {
      for (const browser of browsers) expect(server.mayBeRebound({ ...browser, host }), host).to.equal(true);
      // Node's fetch sends `sec-fetch-mode` too, so that header does not identify a browser.
      expect(server.mayBeRebound({ host, 'sec-fetch-mode': 'cors' }), host).to.equal(false);
    }
    for (const host of ['localhost', 'LOCALHOST:80', '127.0.0.1:8080', '192.0.2.1', '[::1]', '[::1]:8080'])
      for (const browser of browsers) expect(server.mayBeRebound({ ...browser, host }), host).to.equal(false);
  });

  it('cannot use a name of the node', () => {
    const own = new Set(['n1.example']);
    const hosts = ['n1.example', 'N1.Example:9464', 'localhost', '[::1]:1', 'x.n1.example', 'n1.example.org', ''];
    expect(hosts.filter((host) => isAtForeignName({ host }, own))).to.deep.equal(hosts.slice(4));
  });
});
