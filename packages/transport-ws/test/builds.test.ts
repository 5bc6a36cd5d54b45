import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, describe, it } from 'mocha';
import { Node } from './support/node.js';

const REFUSAL = /old runs a build without cluster version 10, .* Stop all nodes, upgrade them, and then start them$/;

describe('a peer of an earlier release', () => {
  const nodes: Node[] = [];
  afterEach(() => Promise.all(nodes.splice(0).map((node) => node.close())));

  async function start(id: string, clusterVersionMax: number): Promise<Node> {
    const node = await Node.start(id, {}, 1, { clusterVersionMax });
    nodes.push(node);
    return node;
  }

  it('is refused when it dials without the floor, and both sides report why', async () => {
    const [own, old] = [await start('own', 11), await start('old', 9)];
    old.setPeers(['own', own.address]);
    await until(() => own.refused.length > 0 && old.refused.length > 0, 'both report the refusal');
    for (const { refused, up } of [own, old]) {
      expect(refused[0]).to.match(REFUSAL);
      expect([...up]).to.deep.equal([]);
    }
  });

  it('is refused when it responds without the floor, and both sides report why', async () => {
    const [own, old] = [await start('own', 11), await start('old', 9)];
    own.setPeers(['old', old.address]);
    await until(() => own.refused.length > 0 && old.downs.length > 0, 'both report the refusal');
    expect(own.refused[0]).to.match(REFUSAL);
    expect(old.downs[0]).to.include('old runs a build without cluster version 10');
    expect([...own.up]).to.deep.equal([]);
  });

  it('is accepted with the floor, in both directions', async () => {
    const [own, dialling, dialled] = [await start('own', 11), await start('a', 10), await start('b', 10)];
    dialling.setPeers(['own', own.address]);
    own.setPeers(['b', dialled.address]);
    await until(() => own.up.size === 2, 'both are connected');
    expect(own.refused).to.deep.equal([]);
  });
});
