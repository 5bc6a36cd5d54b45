import { RaftClient } from '@lolraft/raft-client';
import { nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { placeNew, type ShardMap } from '../../src/index.js';
import { leaderTransfers } from '../../src/reconcile/spread-leaders.js';
import { declared, mapOf, viewOf } from '../support/reports.js';
import { MapService } from '../support/service.js';

describe('the leaders of groups', () => {
  const isAtRest = ({ epoch, moves }: ShardMap): boolean => epoch > 0 && moves.length === 0;
  const leadersOn = (service: MapService, id: string): string[] =>
    [...service.nodes.get(id)!.host.groups.values()]
      .filter(({ consensusState }) => consensusState.role === 'leader')
      .map((group) => group.id);

  it('stay in shards whose members have different builds', () => {
    const map = mapOf(3, {}, ['b', 'd', 'f', 'h']);
    const moved = (idOf: (host: string) => string): string[] =>
      leaderTransfers(viewOf(map, { change: declared((host) => ({ id: idOf(host) })) }))
        .map(({ group }) => group)
        .filter((group) => group !== 'directory');
    expect(moved(() => 'equal')).not.to.deep.equal([]);
    expect(moved((host) => (host === 'h1' ? 'new' : 'old'))).to.deep.equal([]);
  });

  it('go from a host that leads most of them to the others, and stay where priorities want them', async () => {
    await using service = new MapService();
    await service.start(['h1', 'h2', 'h3'], { times: { interval: 20, spreadLeaders: 100 } });
    for (const from of ['b', 'd', 'f', 'h']) {
      const map = await service.untilMap('nothing is under way', isAtRest);
      await service.nodes.get('h1')!.directory.change({ type: 'move', range: { from }, to: placeNew(map) });
    }
    const { groups } = await service.untilMap(
      'all shards are there',
      (map) => isAtRest(map) && map.shards.length === 5,
    );
    const ids = Object.keys(groups);
    expect(ids).to.have.length(6);

    const chosen = ids.at(-1) ?? '';
    await using client = new RaftClient({
      ...{
        ...service.connection('h1', 'h2', 'h3'),
        group: chosen,
        timeout: 60_000,
      },
    });
    await client.changeMembership([{ type: 'prioritize', id: nodeId('h1'), priority: 1 }]);
    await service.untilMap('the chosen host leads it', () => leadersOn(service, 'h1').includes(chosen));
    // Make h1 lead all other groups too, so that only leader balancing moves their leaders away again.
    for (const { host } of service.nodes.values())
      for (const each of host.groups.values())
        if (each.consensusState.role === 'leader') await each.transferLeadership(nodeId('h1')).catch(() => undefined);
    await service.untilMap('leaders are balanced', () =>
      ['h1', 'h2', 'h3'].every((id) => leadersOn(service, id).length === 2),
    );
    expect(leadersOn(service, 'h1')).to.include(chosen);
  }).timeout(120_000);
});
