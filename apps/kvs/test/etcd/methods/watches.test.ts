import type { Command } from '@lolraft/kvs-client';
import { OverloadedError } from '@lolraft/raft-core';
import { decodeMessage, encodeMessage } from '@lolraft/proto-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { setImmediate as turn } from 'node:timers/promises';
import { EtcdWatches } from '../../../src/api/etcd/watch/watches.js';
import { proto } from '../../../src/api/etcd/wire.js';
import { execute } from '../../../src/machine/state/machine.js';
import { Store } from '../../../src/machine/state/store.js';
import { WatchHub } from '../../../src/service/watch/watch-hub.js';
import { bytes, compact, del, put, text, txn } from '../../support/requests.js';

const { FilterType } = proto.WatchCreateRequest;
const show = (value: Uint8Array | null | undefined): string => text(value ?? bytes(''));

describe("watches of etcd's API", () => {
  it('stay within the memory limit of the node, and release their memory', () => {
    const store = Store.empty();
    const received: proto.WatchResponse.$Properties[] = [];
    let free = 2_500;
    const deps = {
      hub: new WatchHub(() => store),
      header: (revision: number) => ({ revision }),
      admit: () => undefined,
      reserve: (bytes: number) => {
        if (bytes > free) throw new OverloadedError('full');
        free -= bytes;
      },
    };
    const watches = new EtcdWatches(deps, {
      send: (one) => received.push(one) > 0,
      fail: (error) => expect.fail(String(error)),
    });
    const create = (): void =>
      watches.receive({ create_request: proto.WatchCreateRequest.decode(new Uint8Array([10, 1, 97])) });
    for (let i = 0; i < 3; i++) create();
    expect(received.map(({ watch_id, canceled = false }) => [watch_id, canceled])).to.deep.equal([
      [0, false],
      [1, false],
      [-1, true],
    ]);
    expect(received.at(-1)?.cancel_reason).to.equal('etcdserver: too many requests');
    watches.receive({ cancel_request: { watch_id: 0 } });
    create();
    expect(received.at(-1)).to.include({ watch_id: 2, created: true }).and.not.to.have.property('canceled');
    watches.end();
    expect(free).to.equal(2_500);
  });

  it('wait for a barrier that began after their request, and may be cancelled or forbidden meanwhile', async () => {
    const store = Store.empty();
    for (const key of ['a', 'b', 'c', 'd']) execute(store, put(key, '1'));
    const received: proto.WatchResponse.$Properties[] = [];
    const barriers: (() => void)[] = [];
    let rights = { forbidden: '' };
    const watches = new EtcdWatches(
      {
        hub: new WatchHub(() => store),
        header: (revision) => ({ revision }),
        admit: () => undefined,
        permit: ({ from }) => expect(from).not.to.equal(rights.forbidden),
        rights: () => rights,
        barrier: () => new Promise((resolve) => void barriers.push(resolve)),
        reserve: () => undefined,
      },
      { send: (one) => received.push(one) > 0, fail: (error) => expect.fail(String(error)) },
    );
    const afterBarrier = async (): Promise<string[]> => {
      received.length = 0;
      barriers.shift()?.();
      for (let i = 0; i < 3; i++) await turn();
      return received.map(({ watch_id, canceled }) => `${watch_id} ${canceled === true ? 'canceled' : 'events'}`);
    };
    for (const key of ['a', 'b', 'c', 'd'])
      watches.receive({ create_request: { key: bytes(key), range_end: bytes(''), start_revision: 1 } });
    expect(await afterBarrier()).to.deep.equal(['0 events']);
    watches.receive({ cancel_request: { watch_id: 1 } });
    rights = { forbidden: 'c' };
    expect(await afterBarrier()).to.deep.equal(['2 canceled', '3 events']);
    expect(barriers).to.have.lengthOf(0);
    watches.end();
  });

  it('can begin with the compacted revision, of which only the previous values are gone', async () => {
    const store = Store.empty();
    const hub = new WatchHub(() => store);
    const run = (command: Command): void => void execute(store, command);
    run(put('a', '1'));
    run(put('b', '2'));
    // Revision 4; then both keys change again.
    run(txn([], [put('a', '3'), del('b')]));
    run(del('a'));
    run(put('b', '4'));
    hub.compacting();
    run(compact(4));
    hub.changed();

    const watch = async (request: proto.WatchCreateRequest.$Properties): Promise<string[]> => {
      const received: string[] = [];
      const watches = new EtcdWatches(
        { hub, header: (revision) => ({ revision }), admit: () => undefined, reserve: () => undefined },
        {
          send: ({ created, compact_revision, events = [] }) => {
            if (compact_revision) received.push(`compacted ${String(compact_revision)}`);
            else if (created !== true)
              received.push(
                (events ?? [])
                  .map(({ kv, prev_kv }) => `${show(kv?.key)}=${show(kv?.value)} was ${show(prev_kv?.value)}`)
                  .join(),
              );
            // Backpressure: the events of the compacted revision are sent anyway.
            return request.fragment !== true;
          },
          fail: (error) => expect.fail(String(error)),
        },
      );
      const { WatchCreateRequest } = proto;
      const bare = encodeMessage(WatchCreateRequest, request);
      watches.receive({ create_request: decodeMessage('WatchCreateRequest', WatchCreateRequest, bare) });
      await turn();
      await turn();
      watches.end();
      return received;
    };
    const all = { key: Uint8Array.of(0), range_end: Uint8Array.of(0), prev_kv: true };
    const rest = ['a= was 3,b=4 was '];
    expect(await watch({ ...all, start_revision: 4 })).to.deep.equal(['a=3 was ,b= was ', ...rest]);
    expect(await watch({ ...all, start_revision: 4, fragment: true })).to.deep.equal(['a=3 was ,b= was ']);
    expect(await watch({ ...all, start_revision: 4, filters: [FilterType.NOPUT] })).to.deep.equal([
      'b= was ',
      'a= was 3',
    ]);
    expect(await watch({ key: bytes('c'), start_revision: 4 })).to.deep.equal([]);
    expect(await watch({ ...all, start_revision: 3 })).to.deep.equal(['compacted 4']);
  });
});
