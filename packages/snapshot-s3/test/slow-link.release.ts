import { namesIn } from '@lolraft/tool-storage-testkit/suites';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { S3Archive } from '../src/index.js';
import { proxied } from './support/proxied.js';
import { clientConfig, fauxqs } from './support/servers.js';

describe('S3Archive, on a link that is too slow for its short attempts', () => {
  const world = proxied(fauxqs());

  it('stores an object, and sends the next one only once', async () => {
    const { bucket, proxy } = world();
    const archive = new S3Archive({ bucket, client: clientConfig(proxy.endpoint) });
    proxy.fault = ({ action }) => (action === 'PutObject' ? { kind: 'slow', milliseconds: 7_000 } : undefined);
    try {
      for (const name of ['a/1', 'a/2']) await archive.put(name, [Buffer.from('x')]);
      expect(await namesIn(archive, 'a/')).to.deep.equal(['a/1', 'a/2']);
      expect(proxy.seen.filter(({ key }) => key === 'a/2')).to.have.length(1);
    } finally {
      archive.close();
    }
  }).timeout(120_000);
});
