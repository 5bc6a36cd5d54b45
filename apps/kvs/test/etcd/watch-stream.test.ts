import type { Command } from '@lolraft/kvs-client';
import { decodeMessage, encodeMessage } from '@lolraft/proto-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { setImmediate as turn } from 'node:timers/promises';
import { EtcdWatches, type WatchSite } from '../../src/etcd/watches.js';
import { proto } from '../../src/etcd/wire.js';
import { execute } from '../../src/state/machine.js';
import { Store } from '../../src/state/store.js';
import { WatchHub } from '../../src/watch/watch-hub.js';
import { bytes, put } from '../support/requests.js';

/** One stream on a store of its own. */
class Stream {
  readonly store = Store.empty();
  readonly hub = new WatchHub(() => this.store);
  readonly watches: EtcdWatches;
  responses: proto.WatchResponse.$Properties[] = [];
  /** So many more responses fill the stream. */
  room = Infinity;

  constructor(site: Partial<WatchSite> = {}) {
    this.watches = new EtcdWatches(
      {
        hub: this.hub,
        header: (revision) => ({ revision }),
        admit: () => undefined,
        reserve: () => undefined,
        ...site,
      },
      {
        send: (response) => {
          this.responses.push(response);
          return --this.room > 0;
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

  drain(room: number): void {
    this.room = room;
    this.watches.drained();
  }
}

describe("a stream of watches of etcd's API", () => {
  it('answers all progress requests that come while its client does not read with one response', () => {
    const stream = new Stream();
    stream.room = 1;
    for (let i = 0; i < 1_000; i++) stream.watches.receive({ progress_request: {} });
    expect(stream.responses).to.have.length(1);
    stream.drain(Infinity);
    stream.drain(Infinity);
    expect(stream.responses).to.have.length(2);
  });

  it('resumes each of many blocked watches about once', async () => {
    const stream = new Stream();
    for (let i = 0; i < 200; i++) stream.watch('a');
    let resumed = 0;
    const resume = stream.hub.resume.bind(stream.hub);
    stream.hub.resume = (watch) => (resumed++, resume(watch));
    stream.room = 1;
    stream.run(put('a', 'v'.repeat(40_000)));
    while (stream.responses.length < 200) {
      await turn();
      if (stream.room <= 0) stream.drain(2);
    }
    expect(new Set(stream.responses.map(({ watch_id }) => watch_id)).size).to.equal(200);
    expect(resumed).to.be.below(400);
  });
});
