import { expect } from 'chai';
import { describe, it } from 'mocha';
import { EntryBatch } from '../../../src/model/entry-batch.js';
import { EntryKind } from '../../../src/model/entry.js';
import { RaftError, StorageFullError } from '../../../src/model/errors.js';
import { nodeId, storeId } from '../../../src/model/ids.js';
import { isTransfer, type PeerMessage } from '../../../src/model/messages.js';
import type { ForwardOptions } from '../../../src/node/calls/forwarder.js';
import { RaftHost } from '../../../src/node/host/host.js';
import type { HostLimits } from '../../../src/node/limits.js';
import type { AppliedCommand, RaftApp } from '../../../src/ports/app.js';
import type { RaftStorage } from '../../../src/ports/storage.js';
import type { ClientTransport } from '../../../src/ports/transport.js';
import type { ServiceRequest } from '../../../src/model/service.js';
import { ManualClock } from '../../support/manual-clock.js';
import { peerIdentity, TestTransport } from '../../support/test-transport.js';

const payload = new Uint8Array([1]);

/** A disk that stores nothing, and whose writes the test can hold. */
class Disk {
  /** Settles the held write. Undefined if there is none. */
  end: ((error?: Error) => void) | undefined;
  held = false;
  /** For each write with entries, the number of entries in each batch. */
  readonly written: number[][] = [];

  readonly storage: RaftStorage = {
    capabilities: { durable: false },
    load: async () => ({ store: storeId('a'.repeat(32)), identity: undefined, groups: [] }),
    bind: async () => undefined,
    write: (writes) => {
      const batches = writes.flatMap(({ entries = [] }) => entries.map(({ count }) => count));
      if (batches.length > 0) this.written.push(batches);
      if (!this.held) return Promise.resolve();
      return new Promise((resolve, reject) => {
        this.end = (error) => {
          this.end = undefined;
          if (error === undefined) resolve();
          else reject(error);
        };
      });
    },
    read: () => Promise.reject(new Error('everything is cached')),
    removeGroup: async () => undefined,
    close: async () => undefined,
  };
}

/** Returns an empty response to a command, and the number of commands so far to a query. */
class Counter implements RaftApp {
  readonly applied: number[] = [];
  /** For each call of `apply`, the number of commands and of their underlying buffers. */
  readonly calls: { readonly commands: number; readonly blocks: number }[] = [];
  /** What `apply` waits for. */
  busy: Promise<void> | undefined;

  apply(commands: readonly AppliedCommand[]): Uint8Array[] | Promise<Uint8Array[]> {
    this.calls.push({ commands: commands.length, blocks: new Set(commands.map((each) => each.payload.buffer)).size });
    const responses = commands.map(({ index }) => {
      this.applied.push(index);
      return new Uint8Array(0);
    });
    return this.busy === undefined ? responses : this.busy.then(() => responses);
  }
  query(): Uint8Array {
    return new Uint8Array([this.applied.length]);
  }
  install(): void {
    this.applied.length = 0;
  }
}

/** A host of two groups, in a cluster of `ids`, of which it is the first. */
async function start(ids: readonly string[], limits: Partial<HostLimits> = {}, forward?: ForwardOptions) {
  const clock = new ManualClock();
  const disk = new Disk();
  const app = new Counter();
  const transport = new TestTransport();
  const host = await RaftHost.start({
    id: 'a',
    cluster: { name: 'test', token: '' },
    initial: 'new',
    // With a bootstrap record, the group waits for no silent member.
    members: ids.map((id) => ({ id, address: `mem:${id}`, initialStore: peerIdentity(id).store })),
    groups: { main: { app }, other: { app: new Counter() } },
    transport,
    storage: disk.storage,
    clock,
    limits,
    ...(forward === undefined ? undefined : { forward }),
  });
  await clock.settle();
  return { clock, disk, app, host, transport, group: host.group('main') };
}

/** The only node of its cluster. */
async function alone(limits: Partial<HostLimits> = {}) {
  const started = await start(['a'], limits);
  await started.clock.advance(1);
  expect(started.group.status()).to.include({ role: 'leader' });
  return started;
}

/** Starts the leader of three nodes. Only `b` follows it. */
async function leader() {
  const started = await start(['a', 'b', 'c']);
  const { clock, transport, group } = started;
  const inject = (message: PeerMessage): void => {
    transport.handlers?.onMessages(peerIdentity('b'), [{ group: group.id, message }]);
  };
  /** Makes `b` accept all requests that it has received. */
  const agree = async (): Promise<void> => {
    for (let requested = transport.sent.splice(0); requested.length > 0; requested = transport.sent.splice(0)) {
      for (const { to, message } of requested) {
        if (to !== 'b') continue;
        if (isTransfer(message) || message.type === 'hostBeat') continue;
        const { term } = message;
        if (message.type === 'preVoteRequest') inject({ type: 'preVoteReply', term, granted: true });
        else if (message.type === 'voteRequest') inject({ type: 'voteReply', term, granted: true });
        else if (message.type === 'heartbeat') inject({ type: 'heartbeatReply', term, round: message.round });
        else if (message.type === 'append') {
          const matchIndex = message.entries?.lastIndex ?? message.prevIndex;
          inject({ type: 'appendReply', term, accepted: true, matchIndex });
        }
      }
      await clock.settle();
    }
  };
  transport.handlers?.onPeerUp(peerIdentity('b'));
  for (let tries = 0; tries < 5 && group.status().role !== 'leader'; tries++) {
    await clock.advance(group.deadline - clock.now());
    await agree();
  }
  expect(group.status()).to.include({ role: 'leader' });
  return { ...started, inject, agree };
}

/** Tracks a call's result. */
function watch(call: Promise<unknown>): { ending: string } {
  const watched = { ending: 'open' };
  call.then(
    () => {
      watched.ending = 'done';
    },
    (error: unknown) => {
      watched.ending = error instanceof RaftError ? `${error.code} ${error.outcome}` : String(error);
    },
  );
  return watched;
}

describe('a group', () => {
  it('settles all pending calls with their outcomes when it stops', async () => {
    const { clock, disk, host, group } = await alone();
    disk.held = true;
    const appended = watch(group.write(payload));
    await clock.settle();
    const calls = [
      appended,
      watch(group.write(payload)),
      watch(group.read(payload)),
      watch(group.read(payload, { level: { type: 'local', minIndex: 1000 } })),
    ];
    const closing = host.close();
    await clock.settle();
    expect(calls.map(({ ending }) => ending)).to.deep.equal([
      'CLOSED unknown',
      'CLOSED not_applied',
      'CLOSED not_applied',
      'CLOSED not_applied',
    ]);
    disk.end?.();
    await closing;
    const after = watch(group.write(payload));
    await clock.settle();
    expect(after.ending).to.equal('CLOSED not_applied');
  });

  it('gives the app only the entries that are committed', async () => {
    const { clock, app, group, inject } = await leader();
    app.calls.length = 0;
    const writes = [watch(group.write(payload)), watch(group.write(payload))];
    await clock.settle();
    const { lastIndex, lastTerm } = group.log;
    inject({ type: 'appendReply', term: lastTerm, accepted: true, matchIndex: lastIndex - 1 });
    await clock.settle();
    expect(app.calls).to.deep.equal([{ commands: 1, blocks: 1 }]);
    expect(writes.map(({ ending }) => ending)).to.deep.equal(['done', 'open']);
  });

  it('batches the writes of one turn', async () => {
    const { clock, disk, app, transport, group, agree } = await leader();
    disk.written.length = 0;
    app.calls.length = 0;
    const writes = Array.from({ length: 100 }, () => watch(group.write(payload)));
    await clock.settle();
    const sent = transport.sent.map(({ to, message }) => [to, message.type === 'append' && message.entries?.count]);
    expect(sent, 'messages').to.deep.equal([['b', 100]]);
    expect(disk.written, 'writes to the disk').to.deep.equal([[100]]);
    await agree();
    expect(app.calls, 'calls of the app').to.deep.equal([{ commands: 100, blocks: 1 }]);
    expect(new Set(writes.map(({ ending }) => ending))).to.deep.equal(new Set(['done']));
  });

  it('reports call results in batches, and counts pending calls', async () => {
    const { clock, disk, host, group } = await alone({ maxPendingWrites: 3 });
    const reported: unknown[] = [];
    host.events.on('writesProposed', ({ writes }) => reported.push({ proposed: writes }));
    host.events.on('writesDone', ({ milliseconds }) => reported.push({ written: milliseconds }));
    host.events.on('writeFailed', ({ code, outcome }) => reported.push({ failed: `${code} ${outcome}` }));
    host.events.on('readsDone', ({ level, milliseconds }) => reported.push({ [level]: milliseconds }));
    host.events.on('readFailed', ({ level, code }) => reported.push({ [level]: code }));
    host.events.on('batchApplied', ({ entries, commands }) => reported.push({ entries, commands }));
    const takeReported = (): unknown[] => reported.splice(0);
    disk.held = true;
    const writes = [1, 2, 3, 4].map(() => watch(group.write(payload)));
    await clock.settle();
    expect(takeReported()).to.deep.equal([{ failed: 'OVERLOADED not_applied' }, { proposed: 3 }]);
    expect(group.pending).to.include({ writes: 3, reads: 0, readBytes: 0 });
    expect(group.pending.writeBytes).to.be.at.least(3);
    const { lastIndex } = group.status();
    const reads = [
      watch(group.read(payload, { level: { type: 'local', minIndex: lastIndex } })),
      watch(group.read(payload, { level: { type: 'local', minIndex: 1000 }, timeout: 9 })),
      watch(group.read(payload, { level: 'local' })),
    ];
    // Reads that complete synchronously are reported together, before their callers resume.
    await group.read(payload, { level: 'local' });
    expect(takeReported()).to.deep.equal([{ local: [0, 0] }]);
    expect(group.pending).to.include({ reads: 2, readBytes: 2 });
    await clock.advance(5);
    disk.held = false;
    disk.end?.();
    await clock.settle();
    expect(takeReported()).to.deep.equal([{ written: [5, 5, 5] }, { entries: 3, commands: 3 }, { local: [5] }]);
    await clock.advance(5);
    expect(takeReported()).to.deep.equal([{ local: 'DEADLINE_EXCEEDED' }]);
    expect(group.pending).to.deep.equal({ writes: 0, writeBytes: 0, reads: 0, readBytes: 0 });
    expect([...writes, ...reads].map(({ ending }) => ending)).to.not.include('open');
    await host.close();
  });

  it('rule 18: refuses calls beyond its limits at once', async () => {
    const { clock, disk, host, group } = await alone({ maxPendingWrites: 2, maxPendingReads: 2 });
    disk.held = true;
    const write = () => watch(group.write(payload));
    const read = () => watch(group.read(payload, { level: { type: 'local', minIndex: 1000 } }));
    const writes = [write(), write(), write()];
    const reads = [read(), read(), read()];
    await clock.settle();
    const refused = 'OVERLOADED not_applied';
    expect(writes.map(({ ending }) => ending)).to.deep.equal(['open', 'open', refused]);
    expect(reads.map(({ ending }) => ending)).to.deep.equal(['open', 'open', refused]);
    disk.held = false;
    disk.end?.();
    await clock.settle();
    expect(writes.map(({ ending }) => ending)).to.deep.equal(['done', 'done', refused]);
    await host.close();
  });

  it('rule 17: refuses writes while the disk is full, and completes pending ones once there is space', async () => {
    const { clock, disk, host, group } = await alone();
    disk.held = true;
    const begun = watch(group.write(payload));
    await clock.settle();
    disk.end?.(new StorageFullError('full'));
    await clock.settle();
    const refused = watch(group.write(payload));
    await clock.settle();
    expect([begun.ending, refused.ending]).to.deep.equal(['open', 'STORAGE_FULL not_applied']);
    disk.held = false;
    await clock.advance(300);
    expect(begun.ending).to.equal('done');
    const after = watch(group.write(payload));
    await clock.settle();
    expect(after.ending).to.equal('done');
    await host.close();
  });

  it('rule 17: stops, like all groups on its storage, if the storage fails', async () => {
    const { clock, disk, host, group } = await alone();
    disk.held = true;
    const write = watch(group.write(payload));
    await clock.settle();
    disk.end?.(new Error('EIO'));
    await clock.settle();
    expect(write.ending).to.equal('STORAGE_FAILED unknown');
    expect([...host.groups.values()].map(({ failure }) => failure?.code)).to.deep.equal([
      'STORAGE_FAILED',
      'STORAGE_FAILED',
    ]);
    await host.close();
  });

  it('rule 18: refuses writes while the app lags too far behind the commit index', async () => {
    for (const limits of [{ maxApplyLag: 1 }, { maxApplyLagBytes: 200 * 1024 }]) {
      const { clock, app, host, group } = await alone(limits);
      let release = (): void => undefined;
      const big = new Uint8Array(100 * 1024);
      const write = () => watch(group.write(big));
      app.busy = new Promise<void>((resolve) => (release = resolve));
      const first = write();
      await clock.settle();
      // These two writes are committed while the app is busy with the first one.
      const waiting = [write(), write()];
      await clock.settle();
      const { commitIndex, appliedIndex } = group.status();
      expect(commitIndex - appliedIndex).to.equal(3);
      const refused = write();
      const read = watch(group.read(payload, { level: 'local' }));
      await clock.settle();
      expect(refused.ending).to.equal('OVERLOADED not_applied');
      expect(first.ending).to.equal('open');
      app.busy = undefined;
      release();
      await clock.settle();
      expect([first, ...waiting, read].map(({ ending }) => ending)).to.deep.equal(['done', 'done', 'done', 'done']);
      const after = write();
      await clock.settle();
      expect(after.ending).to.equal('done');
      await host.close();
    }
  });

  it('rule 17: fails writes as unknown if they wait too long for disk space, and keeps serving reads', async () => {
    const { clock, disk, host, group } = await alone();
    disk.held = true;
    const begun = watch(group.write(payload));
    await clock.settle();
    for (let waited = 0; waited < 4000; waited += 250) {
      disk.end?.(new StorageFullError('full'));
      await clock.advance(250);
    }
    expect(begun.ending).to.equal('STORAGE_FULL unknown');
    expect(group.status().role).to.equal('leader');
    const read = watch(group.read(payload));
    await clock.settle();
    expect(read.ending).to.equal('done');
    disk.held = false;
    disk.end?.();
    await clock.settle();
    const after = watch(group.write(payload));
    await clock.settle();
    expect(after.ending).to.equal('done');
    await host.close();
  });

  it('rule 20: stops on data that this build does not know, without affecting other groups', async () => {
    const { clock, host, transport, group } = await start(['a', 'b', 'c']);
    const errors: string[] = [];
    host.events.on('stopped', ({ group: of, error }) => errors.push(`${of} ${error.code}`));
    const message = { type: 'notUnderstood', term: 1, why: 'entry 7 has kind 77' } as const;
    transport.handlers?.onMessages(peerIdentity('b'), [{ group: group.id, message }]);
    await clock.settle();
    expect(group.failure).to.include({ code: 'UNKNOWN_ENTRY' });
    expect(group.status().failure).to.equal('entry 7 has kind 77');
    expect(errors).to.deep.equal(['main UNKNOWN_ENTRY']);
    expect(host.group('other').failure).to.equal(undefined);
    await host.close();
  });

  it('resolves writes that were committed before it lost leadership, and fails the others as unknown', async () => {
    const { clock, app, host, group, inject, agree } = await leader();
    let go = (): void => undefined;
    app.busy = new Promise((resolve) => {
      go = resolve;
    });
    const committed = watch(group.write(payload));
    await clock.settle();
    await agree();
    const appended = watch(group.write(payload));
    await clock.settle();
    inject({ type: 'heartbeatReply', term: group.consensusState.term + 1, round: 0 });
    await clock.settle();
    expect(group.status()).to.include({ role: 'follower' });
    expect([committed.ending, appended.ending]).to.deep.equal(['open', 'LEADERSHIP_LOST unknown']);
    go();
    await clock.settle();
    expect(committed.ending).to.equal('done');
    await host.close();
  });

  it('applies each command once and in order, and runs no query during a batch', async () => {
    const { clock, app, host, group } = await alone();
    let go = (): void => undefined;
    app.busy = new Promise((resolve) => {
      go = resolve;
    });
    const indexes: number[] = [];
    for (let i = 0; i < 5; i++) void group.write(payload).then(({ index }) => indexes.push(index));
    await clock.settle();
    expect(app.applied).to.have.length(5);
    const seen: number[] = [];
    for (const level of [{ type: 'local', minIndex: 0 } as const, 'linearizable' as const])
      void group.read(payload, { level }).then(({ value }) => seen.push(value[0] ?? -1));
    await clock.settle();
    expect(seen, 'it is in the middle of a batch').to.deep.equal([]);
    go();
    await clock.settle();
    expect(seen).to.deep.equal([5, 5]);
    expect(indexes).to.have.length(5);
    expect(indexes).to.deep.equal(app.applied);
    await host.close();
  });
});

describe('a write that is acknowledged on commit', () => {
  it('resolves while it is still being applied, unlike an ordinary write', async () => {
    const { clock, app, host, group } = await alone();
    app.busy = new Promise(() => undefined);
    const ends: string[] = [];
    const commit = group.write(payload, { acknowledge: 'commit' }).then((result) => {
      ends.push('commit');
      return result;
    });
    group.write(payload).then(
      () => ends.push('apply'),
      () => ends.push('closed'),
    );
    await clock.settle();
    expect(ends).to.deep.equal(['commit']);
    const { index, value } = await commit;
    expect(value).to.equal(undefined);
    expect(group.status().commitIndex).to.be.at.least(index);
    expect(group.status().appliedIndex).to.be.below(index);
    await host.close();
    await clock.settle();
    expect(ends).to.deep.equal(['commit', 'closed']);
  });
});

describe('a forwarding host', () => {
  it('applies limits that are tuned at run time', async () => {
    const forward: ClientTransport = { connect: () => Promise.reject(new Error('unreachable')) };
    const { host, group, transport } = await start(['a', 'b', 'c'], {}, { transport: forward });
    const heartbeat = { type: 'heartbeat', term: 1, commit: 0, round: 1 } as const;
    transport.handlers?.onMessages(peerIdentity('b'), [{ group: group.id, message: heartbeat }]);
    const write = () => group.write(new Uint8Array(100)).catch((error: unknown) => error);
    expect(await write()).to.include({ code: 'UNAVAILABLE' });
    await group.tune(new Map([['limits.maxPendingWriteBytes', 99]]));
    expect(await write()).to.include({ code: 'OVERLOADED' });
    await host.close();
  });

  it('forwards the original payload although the caller reuses its buffer', async () => {
    const requests: ServiceRequest[] = [];
    const forward: ClientTransport = {
      connect: async () => ({
        call: async (request) => {
          requests.push(request);
          if (request.type === 'changeMembership') return { type: 'changeMembership', index: 9 };
          return { type: 'write', index: 7, value: new Uint8Array([8]) };
        },
        stream: () => {
          throw new Error('unexpected stream');
        },
        closed: new Promise(() => undefined),
        close: async () => undefined,
      }),
    };
    const { clock, host, group, transport } = await start(['a', 'b', 'c'], {}, { transport: forward });
    const refused = await group.write(payload).catch((error: unknown) => error);
    expect(refused, 'no leader is known').to.include({ code: 'NOT_LEADER', leader: undefined });
    const heartbeat = { type: 'heartbeat', term: 1, commit: 0, round: 1 } as const;
    transport.handlers?.onMessages(peerIdentity('b'), [{ group: group.id, message: heartbeat }]);
    const borrowed = new Uint8Array([1, 2, 3]);
    const end = group.write(borrowed, { session: 4, sequence: 5 });
    borrowed.fill(0);
    expect((await end).index).to.equal(7);
    expect(requests).to.deep.equal([
      {
        type: 'write',
        group: group.id,
        session: 4,
        sequence: 5,
        window: 1,
        payload: new Uint8Array([1, 2, 3]),
        acknowledge: 'apply',
      },
    ]);
    const again = await group.write(borrowed);
    expect(again).to.deep.equal({ index: 7, value: new Uint8Array([8]) });
    const change = { type: 'remove' as const, id: nodeId('c') };
    const changed = group.changeMembership([change]);
    change.id = nodeId('b');
    expect(await changed).to.deep.equal({ index: 9 });
    expect(requests.at(-1)).to.deep.include({ changes: [{ type: 'remove', id: 'c' }] });
    await host.close();
    await clock.settle();
  });
});

describe('a follower with readYourWrites', () => {
  /** Starts a follower. Its leader responds at once that a write is the second entry after the follower's last one. */
  async function follower() {
    let index = 0;
    const connection = {
      call: async () => ({ type: 'write', index, value: payload }) as const,
      stream: () => {
        throw new Error('unexpected stream');
      },
      closed: new Promise<never>(() => undefined),
      close: async () => undefined,
    };
    const forward = { transport: { connect: async () => connection }, readYourWrites: true };
    const { clock, host, group, transport } = await start(['a', 'b', 'c'], { readTimeout: 100 }, forward);
    const receive = (message: PeerMessage): Promise<void> => {
      transport.handlers?.onMessages(peerIdentity('b'), [{ group: group.id, message }]);
      return clock.settle();
    };
    await receive({ type: 'heartbeat', term: 1, commit: 0, round: 1 });
    index = group.consensusState.log.lastIndex + 2;
    const applyNext = (): Promise<void> => {
      const { lastIndex: prevIndex, lastTerm: prevTerm } = group.consensusState.log;
      const entry = { kind: EntryKind.Command, session: 0, sequence: 0, payload };
      const entries = EntryBatch.pack(prevIndex + 1, 1, 0, [entry]);
      return receive({ type: 'append', term: 1, prevIndex, prevTerm, commit: prevIndex + 1, entries });
    };
    const ends: unknown[] = [];
    const write = (options = {}): Promise<void> => {
      void group.write(payload, options).then(
        () => ends.push('done'),
        (error: unknown) => ends.push((error as RaftError).outcome),
      );
      return clock.settle();
    };
    return { clock, host, applyNext, write, ends };
  }

  it('acknowledges a forwarded write when it has applied it, unless only the commit is asked for', async () => {
    const { host, applyNext, write, ends } = await follower();
    await write();
    await write({ session: 4, sequence: 5 });
    await applyNext();
    expect(ends).to.deep.equal([]);
    await write({ acknowledge: 'commit' });
    expect(ends).to.deep.equal(['done']);
    await applyNext();
    await write();
    expect(ends).to.deep.equal(['done', 'done', 'done', 'done']);
    await host.close();
  });

  it('says that the outcome is unknown after a timeout, an abort, or its own end', async () => {
    const { clock, host, write, ends } = await follower();
    await write({ timeout: 10 });
    await write();
    await clock.advance(10);
    expect(ends).to.have.length(1);
    await clock.advance(90);
    const caller = new AbortController();
    await write({ signal: caller.signal });
    caller.abort();
    await write();
    expect(ends).to.have.length(3);
    await host.close();
    await clock.settle();
    expect(ends).to.deep.equal(['unknown', 'unknown', 'unknown', 'unknown']);
  });
});
