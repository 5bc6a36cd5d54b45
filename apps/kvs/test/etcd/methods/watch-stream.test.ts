import type { Command } from '@lolraft/kvs-client';
import { decodeMessage, encodeMessage } from '@lolraft/proto-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { setImmediate as turn, setTimeout } from 'node:timers/promises';
import type { Authenticator } from '../../../src/api/etcd/auth/authenticator.js';
import type { EtcdCall } from '../../../src/api/etcd/contract.js';
import { etcdError } from '../../../src/api/etcd/errors.js';
import { watchStreams } from '../../../src/api/etcd/watch/watch-handler.js';
import { EtcdWatches, type WatchDeps } from '../../../src/api/etcd/watch/watches.js';
import { proto } from '../../../src/api/etcd/wire.js';
import { execute } from '../../../src/machine/state/machine.js';
import { Store } from '../../../src/machine/state/store.js';
import { WatchHub } from '../../../src/service/watch/watch-hub.js';
import type { GroupStream, WatchService } from '../../../src/service/watch/watch-service.js';
import { bytes, compact, put } from '../../support/requests.js';

/** One stream on a store of its own. */
class Stream {
  readonly store = Store.empty();
  readonly hub = new WatchHub(() => this.store);
  readonly watches: EtcdWatches;
  responses: proto.WatchResponse.$Properties[] = [];
  /** The number of responses until backpressure begins. */
  capacity = Infinity;

  constructor(deps: Partial<WatchDeps> = {}) {
    this.watches = new EtcdWatches(
      {
        hub: this.hub,
        header: (revision) => ({ revision }),
        admit: () => undefined,
        reserve: () => undefined,
        ...deps,
      },
      {
        send: (response) => {
          this.responses.push(response);
          return --this.capacity > 0;
        },
        fail: (error) => expect.fail(String(error)),
      },
    );
  }

  watch(key: string, options: proto.WatchCreateRequest.$Properties = {}): void {
    const type = proto.WatchCreateRequest;
    const request = encodeMessage(type, { key: bytes(key), ...options });
    this.watches.receive({ create_request: decodeMessage('WatchCreateRequest', type, request) });
    this.responses.pop();
  }

  run(...commands: Command[]): void {
    for (const command of commands) execute(this.store, command);
    this.hub.changed();
  }

  /** Waits for so many responses. Each is its watch, its header's revision, and the revisions of its events. */
  async next(count: number): Promise<unknown[]> {
    while (this.responses.length < count) await turn();
    return this.responses
      .splice(0)
      .map(({ watch_id, header, events, canceled }) => [
        watch_id,
        header?.revision,
        canceled === true ? 'canceled' : (events ?? []).map(({ kv }) => kv?.mod_revision).join(),
      ]);
  }

  drain(capacity: number): void {
    this.capacity = capacity;
    this.watches.drained();
  }
}

describe("a stream of watches of etcd's API", () => {
  it('sends one response for all progress requests that arrive during backpressure', () => {
    const stream = new Stream();
    stream.capacity = 1;
    for (let i = 0; i < 1_000; i++) stream.watches.receive({ progress_request: {} });
    expect(stream.responses).to.have.length(1);
    stream.drain(Infinity);
    stream.drain(Infinity);
    expect(stream.responses).to.have.length(2);
  });

  it('reports no progress before the start revision of a watch', async () => {
    const stream = new Stream();
    stream.watch('a', { start_revision: 3, progress_notify: true });
    const requestProgress = async (): Promise<void> => {
      await turn();
      stream.watches.receive({ progress_request: {} });
      stream.watches.tick();
    };
    for (let revision = 1; revision < 3; revision++) {
      await requestProgress();
      expect(stream.responses).to.deep.equal([]);
      stream.run(put('b', 'v'));
    }
    await requestProgress();
    expect(await stream.next(2)).to.deep.equal([
      [-1, 3, ''],
      [0, 3, ''],
    ]);
  });

  it('cancels only the watch whose right has ended, before its next event', async () => {
    let rights = { denied: '' };
    const stream = new Stream({
      rights: () => rights,
      permit: ({ from }) => {
        if (from === rights.denied) throw etcdError('permissionDenied');
      },
    });
    for (const key of ['a', 'b']) stream.watch(key);
    rights = { denied: 'a' };
    stream.run(put('a', 'secret'), put('b', 'v'));
    while (stream.responses.length === 0) await turn();
    expect(stream.responses[0]?.cancel_reason).to.include('permission denied');
    expect(await stream.next(2)).to.deep.equal([
      [0, 3, 'canceled'],
      [1, 3, '3'],
    ]);
  });

  it('responds once to the cancel of a compacted watch', async () => {
    const stream = new Stream();
    stream.run(put('a', '1'), put('a', '2'), compact(3));
    stream.watch('a', { start_revision: 1 });
    await stream.next(1);
    for (let i = 0; i < 2; i++) stream.watches.receive({ cancel_request: { watch_id: 0 } });
    expect(await stream.next(0)).to.deep.equal([[0, 3, 'canceled']]);
  });

  it('keeps the id of a compacted watch until it is cancelled', async () => {
    const stream = new Stream();
    stream.run(put('a', '1'), put('a', '2'), compact(3));
    stream.watch('a', { start_revision: 1, watch_id: 7 });
    await stream.next(1);
    const isRefused = (): boolean => {
      stream.watches.receive({
        create_request: { key: bytes('a'), range_end: bytes(''), start_revision: 0, watch_id: 7 },
      });
      return stream.responses.pop()?.canceled === true;
    };
    expect(isRefused()).to.equal(true);
    stream.watches.receive({ cancel_request: { watch_id: 7 } });
    expect(isRefused()).to.equal(false);
  });

  it("sends a watch that catches up many revisions at once, with the store's revision, and then each alone", async () => {
    const stream = new Stream();
    stream.run(put('a', '1'), put('a', '2'), put('a', '3'), put('b', '4'));
    stream.watch('a', { start_revision: 2 });
    stream.run(put('a', '5'), put('a', '6'));
    expect(await stream.next(3)).to.deep.equal([
      [0, 7, '2,3,4'],
      [0, 6, '6'],
      [0, 7, '7'],
    ]);
  });

  it('stops a catch-up when its client does not read', async () => {
    const stream = new Stream();
    stream.run(...Array.from({ length: 30 }, () => put('a', 'v'.repeat(100_000))));
    stream.watch('a', { start_revision: 2 });
    stream.capacity = 1;
    for (let i = 0; i < 20; i++) await turn();
    const revisions = (): unknown[] =>
      stream.responses.flatMap(({ events }) => (events ?? []).map(({ kv }) => kv?.mod_revision));
    expect(revisions().length).to.be.within(1, 3);
    stream.drain(Infinity);
    while (revisions().length < 30) await turn();
    expect(revisions()).to.deep.equal(Array.from({ length: 30 }, (_, i) => i + 2));
  });

  it('that needs a leader outlasts a short election, and ends if no leader comes', async () => {
    const { hub } = new Stream();
    const joined: GroupStream[] = [];
    const join: WatchService['join'] = (_group, stream) => {
      joined.push(stream);
      return {
        hub,
        hasLeader: true,
        electionTimeout: 1,
        leave: () => undefined,
        barrier: () => undefined,
        reserve: () => undefined,
      };
    };
    const open = watchStreams({ join } as WatchService, {} as Authenticator, (revision) => ({ revision }));
    const failures: string[] = [];
    for (const name of ['short', 'long'])
      open({ needsLeader: true } as EtcdCall, {
        send: () => true,
        end: () => undefined,
        fail: ({ message }) => failures.push(`${name}: ${message}`),
      });
    for (const stream of joined) stream.hasLeader = false;
    joined[0]!.hasLeader = true;
    // Timers of one length fire in their order.
    while (failures.length === 0) await setTimeout(1);
    joined[0]!.fail(new Error('closed'));
    expect(failures).to.deep.equal(['long: etcdserver: no leader', 'short: closed']);
  });

  it('resumes each of many blocked watches about once', async () => {
    const stream = new Stream();
    for (let i = 0; i < 200; i++) stream.watch('a');
    let resumed = 0;
    const resume = stream.hub.resume.bind(stream.hub);
    stream.hub.resume = (watch) => {
      resumed++;
      resume(watch);
    };
    stream.capacity = 1;
    stream.run(put('a', 'v'.repeat(40_000)));
    while (stream.responses.length < 200) {
      await turn();
      if (stream.capacity <= 0) stream.drain(2);
    }
    expect(new Set(stream.responses.map(({ watch_id }) => watch_id)).size).to.equal(200);
    expect(resumed).to.be.below(400);
  });
});
