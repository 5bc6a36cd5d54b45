import type { WatchBegin } from '@lolraft/kvs-client/internal';
import { PermissionDeniedError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Readable } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import { execute } from '../../src/machine/state/machine.js';
import { Store } from '../../src/machine/state/store.js';
import { StreamWatch } from '../../src/service/watch/stream-watch.js';
import { WatchHub } from '../../src/service/watch/watch-hub.js';
import { WatchStream } from '../../src/service/watch/watch-stream.js';
import { bytes, put } from '../support/requests.js';

const ALL: WatchBegin = {
  ...{ id: 1, range: { key: bytes('a'), rangeEnd: bytes('') }, revision: 2 },
  ...{ previous: false, only: undefined, credit: 2 ** 30 },
};

function storeWith(changes: number, value: string): Store {
  const store = Store.empty();
  for (let i = 0; i < changes; i++) execute(store, put('a', value));
  return store;
}

describe('a stream of watches', function () {
  this.timeout(300_000);

  it('sends a watch events up to its credit, including the one that exceeds it', async () => {
    const store = storeWith(10, 'x');
    const hub = new WatchHub(() => store);
    let taken = 0;
    const watch = new StreamWatch(
      hub,
      {
        put: (_watch, _revision, _encoder, most) => ((taken += most), most),
        compacted: () => expect.fail('it ended'),
        fail: () => expect.fail('it failed'),
        moved: () => expect.fail('it moved'),
      },
      { ...ALL, credit: 100 },
    );
    // Each event takes 66 bytes of credit.
    for (let i = 0; i < 20; i++) await turn();
    expect([taken, watch.revision]).to.deep.equal([2, 3]);
    watch.grant(33);
    while (taken < 3) await turn();
    for (let i = 0; i < 20; i++) await turn();
    expect([taken, watch.revision]).to.deep.equal([3, 4]);
  });

  it('sends nothing more once its client may not read, not even what waits already', async () => {
    const store = storeWith(1, 'secret');
    const hub = new WatchHub(() => store);
    const denied = new PermissionDeniedError('users are enabled');
    const admit = (): void => {
      throw denied;
    };
    const stream = new WatchStream({ hub: () => hub, admit, reserve: () => undefined, onEnd: () => undefined });
    const watch = new StreamWatch(hub, stream, ALL);
    while (watch.revision < store.revision) await turn();
    expect(await stream.next().catch((error: unknown) => error)).to.equal(denied);
  });

  it('begins no watch before the node is ready', async () => {
    const store = storeWith(1, 'secret');
    const hub = new WatchHub(() => store);
    const log: string[] = [];
    const stream = new WatchStream({
      whenReady: () => turn().then(() => void log.push('ready')),
      hub: () => (log.push('begun'), hub),
      reserve: () => undefined,
      onEnd: () => undefined,
    });
    await stream.listen(Readable.from([new Uint8Array()]));
    expect(log).to.deep.equal(['ready', 'begun']);
  });

  it('buffers little for a client that does not read, and sends the remainder when it does', async () => {
    const store = storeWith(1_000, 'x'.repeat(1_000));
    const hub = new WatchHub(() => store);
    const stream = new WatchStream({ hub: () => hub, reserve: () => undefined, onEnd: () => undefined });
    const watch = new StreamWatch(hub, stream, ALL);
    while (watch.revision < 50) await turn();
    for (let i = 0; i < 100; i++) await turn();
    expect(watch.revision).to.be.below(80);
    while (watch.revision < store.revision) await stream.next();
  });
});
