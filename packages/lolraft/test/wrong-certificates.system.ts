import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { RaftClient } from '@lolraft/raft-client';
import { diagnose, failsStatus, mayFail, problemLine, stopObstacle, survey } from '@lolraft/raft-client/internal';
import { nodeId } from '@lolraft/raft-core';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { defineApp, type NodeOptions, start } from '../src/index.js';
import { freeMembers, testNodes } from './support/cluster.js';

const app = defineApp({ name: 'counter', state: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });
const IDS = ['n1', 'n2', 'n3'];

describe('a wrong certificate', () => {
  const nodes = testNodes();
  const [known, other] = [new Authority('known'), new Authority('other')];
  const ca = known.cert + other.cert;
  let folder = '';
  before(() => void (folder = mkdtempSync(`${tmpdir()}/lol-files-`)));
  after(() => rmSync(folder, { recursive: true }));

  function publish(id: string, files: { cert?: string; key?: string; ca?: string }): void {
    for (const [name, text] of Object.entries(files)) writeFileSync(`${folder}/${id}.${name}`, text);
    process.emit('SIGHUP');
  }

  it('shows in the status with its remedy, until it is replaced', async () => {
    const members = await freeMembers(IDS);
    for (const id of IDS) members[id] = members[id]!.replace('ws:', 'wss:');
    const endpoints = Object.values(members);
    const run = async (id: string, more?: Partial<NodeOptions>) => {
      const [tlsCert, tlsKey, tlsCa] = ['cert', 'key', 'ca'].map((name) => `${folder}/${id}.${name}`);
      return nodes.adopt(
        await start({ ...nodes.options(id), app, members, tlsCert, tlsKey, tlsCa, endOnSignals: true, ...more }),
      );
    };
    const first = known.issue('n3', 1, new Date(Date.now() - 60_000));
    for (const id of IDS) publish(id, { ...known.issue(id), ca: known.cert });
    const running = await Promise.all(IDS.map((id) => run(id)));
    const transport = new WsClientTransport({ tls: { ca } });
    await using client = new RaftClient({ endpoints, transport });
    const find = async () => {
      // Only a new connection checks the certificate.
      await using fresh = new RaftClient({ endpoints, transport });
      return diagnose((await survey(fresh, endpoints)).answers);
    };
    const isHealthy = async () => !(await find()).problems.some(failsStatus);
    const shows = (line: RegExp) =>
      until(
        async () => (await find()).problems.some((each) => line.test(problemLine({ ...each, note: undefined }))),
        line.source,
      );
    await until(isHealthy, 'it is healthy');

    publish('n3', known.issue('n2'));
    await shows(/n3: tlsCert is not for URI:lol:\/\/node\/n3/);
    expect(stopObstacle(await find(), 'n3')?.reason).to.include('it would not start again');

    publish('n3', { ...other.issue('n3'), ca });
    await shows(/n3: new connections to n., n. fail on a certificate/);
    const found = await find();
    expect([await isHealthy(), mayFail(found)]).to.deep.equal([false, 0]);
    expect(IDS.filter((id) => stopObstacle(found, id) === undefined)).to.deep.equal([]);
    for (const id of IDS) publish(id, { ca });
    await until(isHealthy, 'all trust both authorities');

    publish('n1', { ca: known.cert });
    await shows(/n1: new connections to n3 fail on a certificate/);

    await running[2]?.close();
    await client.changeMembership([{ type: 'remove', id: nodeId('n3') }]);
    await until(async () => (await find()).problems.every(({ kind }) => kind !== 'certificate'), 'n3 does not count');
    publish('n3', first);
    const returning = run('n3', { bootstrap: 'manual', folder: `${folder}/empty` });
    await shows(/cannot ask .* n3 is revoked.*"raftctl cert create-node n3"/);
    expect(nodes.lines.join('\n'))
      .to.match(/cannot ask .* revoked.*create-node n3/)
      .and.not.include('raftctl init');
    publish('n3', known.issue('n3', -1, new Date(Date.now() - 2 * 86_400_000)));
    await shows(/handshake .* has expired.*raftctl cert create-node/);
    publish('n3', known.issue('n3', 1, new Date()));
    await client.changeMembership([{ type: 'add', id: nodeId('n3'), address: members['n3']!, role: 'voter' }]);
    await returning;
  });
});
