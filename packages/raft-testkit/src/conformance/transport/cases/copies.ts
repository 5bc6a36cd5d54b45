import { testCase, type ConformanceGroup } from '../../case.js';
import { equal } from '../../checks.js';
import { heartbeat } from '../samples.js';
import type { TransportFactory } from '../suite.js';
import { inWorld, type TestNode, type World } from '../world.js';
import { exchangeHeartbeats } from './connections.js';

/** `copy` is refused, and `node` has only ever been connected with `original`. */
async function expectRefused(world: World, node: TestNode, original: TestNode, copy: TestNode): Promise<void> {
  await world.until('the copy is refused or up', () => {
    copy.send(node, heartbeat(7));
    return copy.refusedAsCopy.length > 0 || node.ups.some(({ incarnation }) => incarnation === 2);
  });
  equal(
    node.ups.map(({ incarnation }) => incarnation),
    [1],
    'incarnations that came up',
  );
  equal([copy.refusedAsCopy[0], original.refusedAsCopy], [node.id, []], 'refusals as a copy');
  equal([node.downs.length, node.arrived.length], [0, 0], 'downs and messages');
  await world.connected(node, original);
  await exchangeHeartbeats(world, node, original);
}

export function copyCases(factory: TransportFactory): ConformanceGroup {
  return {
    title: 'copies of a store',
    cases: [
      testCase('are refused while the original is connected', () =>
        inWorld(factory, async (world) => {
          const [a, original] = [await world.node('a'), await world.node('b')];
          original.setPeers(a);
          await world.connected(a, original);
          const copy = await world.node('b', { incarnation: 2, history: [1] });
          copy.setPeers(a);
          await expectRefused(world, a, original, copy);
        }),
      ),

      testCase('are refused if they dial first, and the original responds at its address', () =>
        inWorld(factory, async (world) => {
          // The order of the ids decides which connection of a pair stays.
          for (const name of ['a', 'c']) {
            const gone = await world.node('b');
            const { address } = gone;
            await gone.close();
            const copy = await world.node('b', { incarnation: 2, history: [1] });
            const node = await world.node(name);
            node.setPeers([gone.id, address]);
            await world.until('a dial has failed', () => node.refused.length > 0);
            const original = await world.node('b', {}, { address });
            copy.setPeers(node);
            await expectRefused(world, node, original, copy);
          }
        }),
      ),

      testCase('that are connected never cause the original to be refused as a copy', () =>
        inWorld(factory, async (world) => {
          const [a, copy] = [await world.node('a'), await world.node('b', { incarnation: 2, history: [1] })];
          copy.setPeers(a);
          await world.connected(a, copy);
          const original = await world.node('b');
          original.setPeers(a);
          await world.until('the original is refused', () => original.refused.length > 0);
          equal([original.refusedAsCopy, copy.refusedAsCopy], [[], []], 'refusals as a copy');
          equal([a.ups.length, a.downs.length], [1, 0], 'ups and downs');
        }),
      ),
    ],
  };
}
