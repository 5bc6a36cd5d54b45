import { mkdirSync, readdirSync, readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { put } from '@lolraft/tool-demo';
import { SingleNode } from '../support/serve.js';

describe('kvs serve and its directory', function () {
  this.timeout(300_000);

  describe('of one node', () => {
    let node: SingleNode;
    before(async () => {
      node = await SingleNode.create();
      await node.start();
    });
    after(() => node[Symbol.asyncDispose]());

    it('is refused while another process has it open', async () => {
      const { code, stderr } = await node.failToStart();
      expect(code).to.equal(1);
      expect(stderr).to.match(/^kvs: .*(in use|open|locked)/);
      expect(stderr).to.include(node.dataDir);
      // The process that holds the directory is unaffected.
      await put(node.client, 'still', 'here');
    });

    it('is refused to another node, and to another cluster', async () => {
      await node.stop();
      const otherNode = await node.failToStart({ id: 'n2' });
      expect(otherNode.code).to.equal(1);
      expect(otherNode.stderr).to.match(/^kvs: the data directory \S+ belongs to node n1, not to n2/);
      const otherCluster = await node.failToStart({ token: 'green' });
      expect(otherCluster.code).to.equal(1);
      expect(otherCluster.stderr).to.match(/^kvs: the data directory \S+ was made with another cluster token/);
      await node.start();
      await put(node.client, 'key', 'again');
    });

    it('is never served without acknowledged writes after damage', async () => {
      for (let i = 0; i < 50; i++) await put(node.client, `key${i}`, 'value');
      await node.stop();
      damage(node.dataDir);
      const { code, stderr } = await node.failToStart();
      expect(code).to.equal(1);
      expect(stderr).to.match(/^kvs: .*(has lost what it acknowledged|is damaged)/);
    });
  });

  it('refuses a directory with foreign files', async () => {
    await using node = await SingleNode.create();
    const dataDir = path.join(node.folder, 'photos');
    mkdirSync(dataDir);
    writeFileSync(path.join(dataDir, 'holiday.jpg'), 'not ours');
    const { code, stderr } = await node.failToStart({ dataDir });
    expect(code).to.equal(1);
    expect(stderr)
      .to.match(/^kvs: /)
      .and.include(dataDir);
    expect(readdirSync(dataDir), 'untouched').to.deep.equal(['holiday.jpg']);
  });
});

/** Cuts the content of the storage's largest file, its log, in half. The file may end with preallocated zeros. */
function damage(dataDir: string): void {
  const files = readdirSync(dataDir, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(log|sst)$/.test(name))
    .map((name) => path.join(dataDir, name))
    .sort((a, b) => statSync(b).size - statSync(a).size);
  const [largest] = files;
  if (largest === undefined) throw new Error('there is nothing to damage');
  const bytes = readFileSync(largest);
  truncateSync(largest, Math.floor(bytes.findLastIndex((byte) => byte !== 0) / 2));
}
