import { mock } from 'node:test';
import {
  AbortedError,
  type ClientTransport,
  DEFAULT_GROUP,
  RaftHost,
  type Timer,
  waitForInit,
} from '@lolraft/raft-core';
import { SURVEY_TIMEOUT_MS, waitFor } from '@lolraft/raft-core/client/internal';
import type { WaitingControl } from '@lolraft/raft-core/internal';
import { MemoryNetwork, VirtualClock } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { findCluster, probePeers, type SearchOptions } from '../src/cluster/search.js';
import { textLog } from '../src/log/text-log.js';
import { CountingApp } from './support/cluster.js';

describe('members behind a slow link', () => {
  const members = ['n1', 'n2'].map((id) => ({ id, address: `mem:${id}` }));
  let clock: VirtualClock;
  let network: MemoryNetwork;
  beforeEach(() => {
    clock = new VirtualClock();
    network = new MemoryNetwork({ clock });
  });

  /** Advances the clock until `work` has settled. */
  async function finish<T>(work: Promise<T>): Promise<T> {
    let isSettled = false;
    void Promise.allSettled([work]).then(() => (isSettled = true));
    await clock.until(() => isSettled, 'the end of the work', { step: 100, within: 120_000 });
    return work;
  }

  /** A transport whose dials each take this many milliseconds. */
  function slowClients(milliseconds: number): ClientTransport {
    return {
      async connect(address, { signal } = {}) {
        await waitFor(clock, milliseconds, signal);
        if (signal?.aborted === true) throw new AbortedError('not_applied');
        return network.client().connect(address);
      },
    };
  }

  it('are initialized if a dial and the dial back each take most of the timeout', async () => {
    const end = new AbortController();
    const controls: WaitingControl[] = [];
    const hooks = { checkEmpty: async () => undefined, onListening: (node: WaitingControl) => controls.push(node) };
    const options = { members, clock, hooks, clients: slowClients(0.75 * SURVEY_TIMEOUT_MS), signal: end.signal };
    const waits = members.map(({ id, address }) =>
      waitForInit({ ...options, id, storage: new MemoryStorage(), transport: () => network.transport(address) }),
    );
    try {
      await clock.until(() => controls.length === members.length, 'all listen');
      await finish(controls[0]!.init());
      expect(await finish(Promise.race(waits))).to.include({ initial: 'new' });
    } finally {
      end.abort();
      await finish(Promise.allSettled(waits));
    }
  });

  describe('in the search for a cluster', () => {
    let host: RaftHost;
    beforeEach(async () => {
      host = await finish(
        RaftHost.start({
          id: 'n1',
          cluster: { name: 'distant', token: '' },
          initial: 'new',
          members,
          groups: { [DEFAULT_GROUP]: { app: new CountingApp() } },
          storage: new MemoryStorage(),
          transport: network.transport('mem:n1'),
          clock,
        }),
      );
    });
    afterEach(() => finish(host.close()));

    /** The search takes no clock, so this replaces the system's. A probe takes `duration` milliseconds. */
    async function search<T>(duration: number, run: (options: SearchOptions) => Promise<T>): Promise<T> {
      mock.method(performance, 'now', () => clock.now());
      mock.method(globalThis, 'setTimeout', (callback: () => void, delay: number) => clock.setTimer(delay, callback));
      mock.method(globalThis, 'clearTimeout', (timer: Timer) => timer.cancel());
      try {
        return await finish(run({ addresses: ['mem:n1'], group: DEFAULT_GROUP, clients: slowClients(duration) }));
      } finally {
        mock.reset();
      }
    }

    it('have the timeout of a survey for a single probe', async () => {
      expect(await search(0.9 * SURVEY_TIMEOUT_MS, probePeers)).to.have.length(1);
    });

    it('are found by a later, longer attempt', async () => {
      const log = textLog(() => undefined);
      const peer = await search(2 * SURVEY_TIMEOUT_MS, (options) => findCluster(options, 60_000, log));
      expect(peer).to.include({ id: 'n1', clusterId: host.clusterId });
    });
  });
});
