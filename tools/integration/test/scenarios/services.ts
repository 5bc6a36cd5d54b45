import {
  AppError,
  MethodNotFoundError,
  type MethodContext,
  type MountedService,
  NotLeaderError,
  type RaftHost,
} from '@lolraft/raft-core';
import { RaftClient } from '@lolraft/raft-client';
import { ends, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { it } from 'mocha';
import { setTimeout as pause } from 'node:timers/promises';
import { Cluster } from '../support/cluster.js';
import { bytes, type Journal, text } from '../support/journal.js';
import { failureOf } from '../support/outcome.js';
import type { Surroundings } from '../support/surroundings.js';

const NAME = 'lol.scenario.v1.Journal';

/** The journal as a service, with the same kinds of calls as the lock service. */
function journalService(
  cluster: () => Cluster,
  id: string,
  signals: AbortSignal[],
): (host: RaftHost) => MountedService[] {
  return (host) => {
    let journal: Journal | undefined;
    const entries = (): readonly string[] => (journal ??= cluster().node(id).journal()).entries;
    const checkLeader = (): void => {
      const { role, leader, leaderAddress } = host.group('main').status();
      if (role === 'leader') return;
      throw new NotLeaderError(
        leader === undefined || leaderAddress === undefined ? undefined : { id: leader, address: leaderAddress },
      );
    };
    const reaches = async (count: number, { signal }: MethodContext): Promise<void> => {
      while (entries().length < count) {
        checkLeader();
        if (signal.aborted) throw new AppError('GIVEN_UP', 'nobody waits any more');
        await pause(5);
      }
      checkLeader();
    };
    return [
      {
        name: NAME,
        methods: {
          Append: {
            kind: 'unary',
            role: 'write',
            handle: async (request) => (await host.group('main').write(request)).value ?? new Uint8Array(),
          },
          Wait: {
            kind: 'unary',
            role: 'read',
            handle: async (request, context) => {
              signals.push(context.signal);
              const count = Number(text(request));
              await reaches(count, context);
              return bytes(entries()[count - 1] ?? '');
            },
          },
          Watch: {
            kind: 'stream',
            role: 'read',
            handle: async function* (request, context) {
              for (let count = Number(text(request)); ; count++) {
                await reaches(count, context);
                yield bytes(entries()[count - 1] ?? '');
              }
            },
          },
          Hold: {
            kind: 'unary',
            role: 'write',
            handle: (_request, { signal }) =>
              new Promise((_resolve, reject) => {
                signals.push(signal);
                signal.addEventListener('abort', () => reject(new AppError('NODE_GOES', String(signal.reason))));
              }),
          },
          Fail: {
            kind: 'unary',
            role: 'read',
            handle: async (request) => {
              throw new AppError('SESSION_GONE', 'the session is gone', { details: request });
            },
          },
        },
        duplex: {
          // Appends each message of the caller, and responds with its result.
          Dictate: {
            role: 'write',
            handle: async function* (messages, { signal }) {
              signals.push(signal);
              for await (const entry of messages)
                yield (await host.group('main').write(entry)).value ?? new Uint8Array();
            },
          },
        },
      },
    ];
  };
}

function running({ cluster }: { readonly cluster?: Cluster }): Cluster {
  if (cluster === undefined) throw new AppError('TOO_EARLY', 'the cluster is not there yet', { retryable: true });
  return cluster;
}

export function services(surroundings: Surroundings): void {
  it('calls, waiting calls and watches of an app service survive a leader change', async () => {
    const signals: AbortSignal[] = [];
    const holder: { cluster?: Cluster } = {};
    await using cluster = await Cluster.start(surroundings, {
      services: (id) => journalService(() => running(holder), id, signals),
    });
    holder.cluster = cluster;
    const leader = await cluster.leader();
    const endpoints = cluster.ids.map((id) => cluster.world.address(id));
    await using client = new RaftClient({ transport: cluster.world.client(), endpoints, timeout: 120_000 });
    const append = async (entry: string): Promise<string> =>
      text(await ends(client.call(NAME, 'Append', bytes(entry)), entry));

    const details = Uint8Array.of(0, 255, 5);
    const error = await failureOf(client.call(NAME, 'Fail', details), 'a call that fails');
    expect(error).to.be.instanceOf(AppError);
    expect(error).to.deep.include({
      code: 'APP_ERROR',
      appCode: 'SESSION_GONE',
      message: 'the session is gone',
      details,
    });
    expect(error).to.include({ outcome: 'not_applied', retryable: false });
    const unknown = await failureOf(client.call(NAME, 'Nothing', details), 'an unknown method');
    expect(unknown).to.be.instanceOf(MethodNotFoundError);

    const waits = client.call(NAME, 'Wait', bytes('3'), { waits: true, idempotent: true, timeout: 90_000 });
    const watch = client.stream(NAME, 'Watch', bytes('1'));
    const first = watch.next();
    expect(await append('one')).to.equal('1');
    expect(text((await ends(first, 'the first item')).value ?? bytes(''))).to.equal('one');
    expect(await append('two')).to.equal('2');
    expect(text((await ends(watch.next(), 'the second item')).value ?? bytes(''))).to.equal('two');

    // The handler is notified when its caller aborts, on every transport.
    const controller = new AbortController();
    const before = signals.length;
    const abandoned = failureOf(
      client.call(NAME, 'Wait', bytes('99'), { waits: true, signal: controller.signal }),
      'an aborted call',
    );
    await until(() => signals.length > before, 'it waits');
    controller.abort();
    expect(await abandoned).to.include({ code: 'ABORTED' });
    await until(() => signals[before]?.aborted === true, 'its method is notified');

    const held = signals.length;
    const last = failureOf(client.call(NAME, 'Hold', bytes(''), { waits: true }), 'a call whose node closes');
    await until(() => signals.length > held, 'it is held');
    const third = failureOf(watch.next(), 'a stream whose node stops');
    await cluster.stop(leader.id);
    const end = await third;
    expect(end.code).to.be.oneOf(['UNAVAILABLE', 'CLOSED', 'NOT_LEADER', 'APP_ERROR'], end.message);
    // A closing node lets its handlers send their own errors.
    expect(await last).to.include({ appCode: 'NODE_GOES', message: 'ClosedError: the node is closed' });
    await cluster.leader();
    const again = client.stream(NAME, 'Watch', bytes('3'), { idempotent: true });
    const next = again.next();
    expect(await append('three')).to.equal('3');
    expect(text((await ends(next, 'the third item')).value ?? bytes(''))).to.equal('three');
    await again.return();
    // The call kept waiting at the next leader after the first had stopped.
    expect(text(await ends(waits, 'the call that waits'))).to.equal('three');
    expect(await cluster.agree()).to.deep.equal(['one', 'two', 'three']);
  });
  it('a bidirectional stream of an app service runs until its leader stops', async () => {
    const signals: AbortSignal[] = [];
    const holder: { cluster?: Cluster } = {};
    await using cluster = await Cluster.start(surroundings, {
      services: (id) => journalService(() => running(holder), id, signals),
    });
    holder.cluster = cluster;
    const leader = await cluster.leader();
    const endpoints = cluster.ids.map((id) => cluster.world.address(id));
    await using client = new RaftClient({ transport: cluster.world.client(), endpoints, timeout: 120_000 });

    const entries = Array.from({ length: 200 }, (_, i) => `entry ${i}`);
    const seen: string[] = [];
    const dictate = async (): Promise<void> => {
      for await (const response of client.duplex(NAME, 'Dictate', entries.map(bytes))) seen.push(text(response));
    };
    await ends(dictate(), 'what is dictated');
    expect(seen).to.deep.equal(entries.map((_, i) => String(i + 1)));

    let isClosed = false;
    const endless = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
      try {
        yield bytes('the last');
        await new Promise(() => undefined);
      } finally {
        isClosed = true;
      }
    };
    const open = client.duplex(NAME, 'Dictate', endless());
    expect(text((await ends(open.next(), 'a response')).value ?? bytes(''))).to.equal('201');
    await open.return();
    await until(() => signals[1]?.aborted === true, 'the method is notified that its caller has left');
    // The caller's generator is blocked on its own promise, so it has not finished.
    expect(isClosed).to.equal(false);

    const last = client.duplex(NAME, 'Dictate', endless());
    expect(text((await ends(last.next(), 'a response')).value ?? bytes(''))).to.equal('202');
    const end = failureOf(last.next(), 'a call whose node stops');
    await cluster.stop(leader.id);
    expect(await end).to.include({ outcome: 'unknown' });
    expect((await end).code).to.be.oneOf(['UNAVAILABLE', 'CLOSED']);
    expect(signals[2]?.aborted).to.equal(true);
    await cluster.leader();
    const next = client.duplex(NAME, 'Dictate', [bytes('after it')]);
    expect(text((await ends(next.next(), 'a response of the next leader')).value ?? bytes(''))).to.equal('203');
  });
}
