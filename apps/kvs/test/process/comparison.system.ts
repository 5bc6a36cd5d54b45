import { existingFormat } from '@lolraft/data-directory';
import { encodeCommand } from '@lolraft/kvs-client/internal';
import { DEFAULT_GROUP, EntryKind, nodeId } from '@lolraft/raft-core';
import { freePorts, isListening, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { NumberedWrites } from '@lolraft/tool-demo';
import { kvs } from '../support/call.js';
import { put } from '../support/requests.js';
import { Fleet } from './support/fleet.js';
import { RecordedLoad } from './support/recorded-load.js';
import { retryUnavailable } from './support/processes.js';

const IDS = ['n1', 'n2', 'n3'];
const ALARM = '"msg":"replicas differ"';

describe('the comparison of replicas', function () {
  this.timeout(300_000);

  it('finds and repairs a node that has skipped a command, and keeps its state', async () => {
    await using fleet = await Fleet.bootstrap(IDS);
    const client = fleet.client(...IDS);
    const { index } = await client.write(encodeCommand(put('lost', 'value')));
    await fleet.waitForStatus('n3', 'has a report of the write', ({ appliedIndex }) => appliedIndex >= index + 2);
    await fleet.terminate('n3');
    const { dataDir } = fleet.node('n3');
    const nothing = { kind: EntryKind.Noop, session: 0, sequence: 0, payload: new Uint8Array(0) };
    await (await existingFormat(dataDir)).replaceEntry(dataDir, DEFAULT_GROUP, index, () => nothing);
    await fleet.start('n3');
    await until(
      () => fleet.log('n3').includes('"msg":"the replica agrees with the majority again"'),
      () => `n3 is repaired:\n${fleet.log('n3').slice(-2_000)}`,
    );
    expect(IDS.filter((id) => fleet.log(id).includes(ALARM))).to.deep.equal(['n3']);
    const { clusterId, divergence } = await fleet.waitForStatus('n3', 'responds', () => true);
    expect(divergence).to.equal(undefined);
    const kept = path.join(dataDir, 'snapshots', clusterId, DEFAULT_GROUP, 'n3', '0'.repeat(32));
    expect(readdirSync(kept)).to.have.length(1);
  });

  it("gives no backup and no watch through etcd's API while a node waits for a repair", async () => {
    const [port = 0] = await freePorts(1);
    await using fleet = await Fleet.bootstrap(['n1'], ['--etcd-listen', `127.0.0.1:${port}`]);
    const { index } = await fleet.client('n1').write(encodeCommand(put('lost', 'value')));
    await fleet.waitForStatus('n1', 'has a report of the write', ({ appliedIndex }) => appliedIndex >= index + 2);
    await fleet.kill('n1');
    const { dataDir } = fleet.node('n1');
    const nothing = { kind: EntryKind.Noop, session: 0, sequence: 0, payload: new Uint8Array(0) };
    await (await existingFormat(dataDir)).replaceEntry(dataDir, DEFAULT_GROUP, index, () => nothing);
    await fleet.launch('n1');
    await fleet.waitForStatus('n1', 'waits for a repair', ({ divergence }) => divergence?.repairing === true);
    const requests = { 'maintenance/snapshot': {}, watch: { create_request: { key: 'YQ==' } } };
    await until(() => isListening(port), 'it listens');
    // Each request waits some seconds for the repair, so both are sent at once.
    const checks = Object.entries(requests).map(async ([route, request]) => {
      const response = await fetch(`http://127.0.0.1:${port}/v3/${route}`, {
        method: 'POST',
        body: JSON.stringify(request),
      });
      // The gateway reports the failure of a stream in its first message, with gRPC's code for UNAVAILABLE.
      const reader = response.body?.getReader();
      expect(new TextDecoder().decode((await reader?.read())?.value), route).to.match(/code":14\b/);
      await reader?.cancel();
    });
    await Promise.all(checks);
    const { address } = fleet.node('n1');
    const { err } = await kvs([
      'snapshot',
      'save',
      `${dataDir}.kvs`,
      '--endpoints',
      address,
      '--node',
      address,
      '--stale',
      '--timeout',
      '3000',
    ]);
    expect(err).to.include('kvs: warning: this backup may have a wrong state');
  });

  it('raises no alarm while members turn it off and on, under load', async () => {
    await using fleet = await Fleet.bootstrap(IDS);
    await using load = new RecordedLoad(fleet, IDS);
    const writes = new NumberedWrites(fleet.client(...IDS));
    const administrator = fleet.client(...IDS);
    const checkEvery = (id: string, milliseconds: number): Promise<unknown> =>
      retryUnavailable(() =>
        administrator.tune(new Map([['consensus.checkInterval', milliseconds]]), { node: fleet.node(id).address }),
      );
    const change = async (id: string, compares: boolean): Promise<void> => {
      await fleet.terminate(id);
      await fleet.start(id);
      await checkEvery(id, compares ? 20 : Infinity);
      await writes.many(8, 3);
      await load.more(8);
      // Each node leads with the comparison on and off, and applies what the others have written.
      await until(async () => {
        await Promise.allSettled([administrator.transferLeadership(nodeId(id))]);
        return (await fleet.status(id))?.role === 'leader';
      }, `${id} leads`);
      await load.more(8);
    };
    for (const id of IDS) await checkEvery(id, 20);
    for (const compares of [false, true]) for (const id of IDS) await change(id, compares);
    await load.check();
    for (const id of IDS) {
      expect(await writes.problemOn(fleet.transport, fleet.node(id).address, false), id).to.equal(undefined);
      expect(fleet.log(id), id).to.not.include(ALARM);
    }
  });
});
