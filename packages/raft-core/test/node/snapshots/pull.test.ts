import { expect } from 'chai';
import { describe, it } from 'mocha';
import { crc32c } from '../../../src/model/crc32c.js';
import { CorruptionError, SnapshotNotFoundError, SnapshotStoreError } from '../../../src/model/errors.js';
import { clusterId, groupId, nodeId, storeId } from '../../../src/model/ids.js';
import { MAX_CHUNK_BYTES, type SnapshotChunk, type SnapshotPull } from '../../../src/model/messages.js';
import { Pull } from '../../../src/node/snapshots/transfer/pull.js';
import { ManualClock } from '../../support/manual-clock.js';
import { TestSnapshots } from '../../support/test-snapshots.js';

const OWNER = {
  cluster: clusterId('c'.repeat(32)),
  group: groupId('main'),
  node: nodeId('b'),
  store: storeId('b'.repeat(32)),
};
const NAME = { index: 7, term: 1, nonce: '0'.repeat(32) };
const TAG = Uint8Array.of(1, 2, 3);
const CHUNKS = 10;
/** Ten chunks, of which the last is not full. */
const RESOURCE = new Uint8Array(CHUNKS * MAX_CHUNK_BYTES - 100).map((_, i) => (i * 7 + (i >> 13)) & 0xff);

function chunkFor({ offset, length }: SnapshotPull): SnapshotChunk {
  const bytes = RESOURCE.slice(offset, offset + length);
  return { type: 'snapshotChunk', tag: TAG, offset, bytes, checksum: crc32c(bytes) };
}

/** A pull whose peer is played by the test. */
class Rig {
  readonly clock = new ManualClock();
  readonly bucket = new TestSnapshots();
  readonly requests: (SnapshotPull & { at: number })[] = [];
  readonly progress: number[] = [];
  /** Requests that the test has not handled yet. */
  inbox: SnapshotPull[] = [];
  /** The peak number of chunks that were requested but not written. */
  most = 0;
  maxInflightBytes = 8 * MAX_CHUNK_BYTES;
  ending = 'open';
  pull: Pull | undefined;
  readonly stop = new AbortController();
  readonly size: number;
  readonly rate: number;
  readonly silenceLimit: number;

  constructor({
    size = RESOURCE.length,
    rate = Infinity,
    silenceLimit = Infinity,
  }: { size?: number; rate?: number; silenceLimit?: number } = {}) {
    this.size = size;
    this.rate = rate;
    this.silenceLimit = silenceLimit;
  }

  async start(): Promise<void> {
    const writer = await this.bucket.open().create(OWNER, NAME, this.stop.signal);
    const source = { from: nodeId('a'), tag: TAG, size: this.size };
    this.pull = new Pull(source, writer, this.rate, {
      clock: this.clock,
      maxInflightBytes: this.maxInflightBytes,
      idleTimeout: this.silenceLimit,
      send: (_to, message) => {
        if (message.type !== 'snapshotPull') throw new Error('only pulls are sent');
        this.inbox.push(message);
        this.requests.push({ ...message, at: this.clock.now() });
        const ahead = new Set(this.requests.map(({ offset }) => offset).filter((offset) => offset >= this.written));
        this.most = Math.max(this.most, ahead.size);
      },
      onProgress: (received) => {
        this.progress.push(received);
      },
    });
    this.pull
      .run(this.stop.signal)
      .then(() => writer.commit())
      .then(
        () => {
          this.ending = 'done';
        },
        async (error: unknown) => {
          await writer.suspend();
          this.ending = (error as { code?: string }).code ?? String(error);
        },
      );
    await this.clock.settle();
  }

  get written(): number {
    return this.progress[this.progress.length - 1] ?? 0;
  }

  async deliver(...chunks: SnapshotChunk[]): Promise<void> {
    for (const chunk of chunks) this.pull?.received(chunk);
    await this.clock.settle();
  }

  /** Responds with `respond` until the pull ends. Advances time while there are no requests. */
  async run(respond: (pull: SnapshotPull, time: number) => readonly SnapshotChunk[], rounds = 200): Promise<void> {
    const times = new Map<number, number>();
    for (let round = 0; this.ending === 'open' && round < rounds; round++) {
      const pulls = this.inbox.splice(0);
      if (pulls.length === 0) await this.clock.advance(250);
      for (const pull of pulls) {
        const time = (times.get(pull.offset) ?? 0) + 1;
        times.set(pull.offset, time);
        await this.deliver(...respond(pull, time));
      }
    }
    await this.clock.settle();
  }

  expectComplete(): void {
    expect(this.ending).to.equal('done');
    const [bytes] = [...this.bucket.committed.values()];
    expect(Buffer.from(bytes ?? []).equals(Buffer.from(RESOURCE)), 'the bytes are those').to.equal(true);
    expect(this.most, 'the window').to.be.at.most(8);
    expect(this.clock.timers, 'timers left').to.equal(0);
    expect(this.bucket.violations).to.deep.equal([]);
    expect(this.progress).to.deep.equal([...this.progress].sort((a, b) => a - b));
  }
}

describe('pulling a resource', () => {
  it('requests each chunk once if none is lost', async () => {
    const rig = new Rig();
    await rig.start();
    await rig.run((pull) => [chunkFor(pull)]);
    rig.expectComplete();
    expect(rig.requests.map(({ offset }) => offset)).to.deep.equal(
      Array.from({ length: CHUNKS }, (_, i) => i * MAX_CHUNK_BYTES),
    );
  });

  const faults: readonly (readonly [string, (chunk: SnapshotChunk, held: SnapshotChunk[]) => SnapshotChunk[]])[] = [
    ['lost', () => []],
    ['repeated', (chunk) => [chunk, chunk, chunk]],
    ['damaged', (chunk) => [{ ...chunk, bytes: chunk.bytes.map((byte, i) => (i === 50 ? byte ^ 1 : byte)) }]],
    ['given a wrong checksum', (chunk) => [{ ...chunk, checksum: chunk.checksum ^ 1 }]],
    ['returned with a wrong offset', (chunk) => [{ ...chunk, offset: chunk.offset + 1 }]],
    ['returned too long', (chunk) => [{ ...chunk, bytes: new Uint8Array(chunk.bytes.length + 1) }]],
    [
      'late',
      (chunk, held) => {
        held.push(chunk);
        return [];
      },
    ],
  ];
  for (const [what, fault] of faults) {
    it(`S4: completes with at most a chunk more when any one of ten is ${what}`, async () => {
      for (let k = 0; k < CHUNKS; k++) {
        const rig = new Rig();
        const held: SnapshotChunk[] = [];
        await rig.start();
        await rig.run((pull, time) => {
          const chunk = chunkFor(pull);
          if (pull.offset === k * MAX_CHUNK_BYTES && time === 1) return fault(chunk, held);
          // The delayed chunk then arrives twice: late, and as the response to the repeated request.
          return [...held.splice(0), chunk];
        });
        rig.expectComplete();
        expect(rig.requests.length, `chunk ${String(k)}`).to.be.at.most(CHUNKS + 1);
      }
    });
  }

  it('S4: accepts chunks in any order, and writes them in offset order', async () => {
    const rig = new Rig();
    await rig.start();
    while (rig.ending === 'open') {
      const pulls = rig.inbox.splice(0).reverse();
      expect(pulls).to.not.have.length(0);
      await rig.deliver(...pulls.map(chunkFor));
    }
    rig.expectComplete();
    expect(rig.requests).to.have.length(CHUNKS);
  });

  it('S4: ignores unrequested chunks, and chunks after it has ended', async () => {
    const rig = new Rig();
    await rig.start();
    const far = chunkFor({ type: 'snapshotPull', tag: TAG, offset: 9 * MAX_CHUNK_BYTES, length: MAX_CHUNK_BYTES });
    await rig.deliver(far);
    await rig.run((pull) => [chunkFor(pull)]);
    rig.expectComplete();
    await rig.deliver(far, far);
    rig.expectComplete();
  });

  it('S10: never holds more than its window while the disk is slow', async () => {
    const rig = new Rig();
    const writes: (() => void)[] = [];
    rig.bucket.before = (call) => (call === 'write' ? new Promise((resolve) => writes.push(resolve)) : undefined);
    await rig.start();
    for (let i = 0; i < 4; i++) {
      await rig.deliver(...rig.inbox.splice(0).map(chunkFor));
      await rig.clock.advance(5_000);
    }
    expect(writes, 'one write at a time').to.have.length(1);
    expect(rig.requests, 'received chunks are not requested again').to.have.length(8);
    while (rig.ending === 'open') {
      writes.shift()?.();
      await rig.clock.settle();
      await rig.deliver(...rig.inbox.splice(0).map(chunkFor));
    }
    rig.expectComplete();
  });

  it('S10: retransmits at most three chunks, at the start, on a link slower than its timeout', async () => {
    for (const perChunk of [600, 1_500, 2_500, 4_000]) {
      const rig = new Rig();
      await rig.start();
      let carried = 0;
      for (; rig.ending === 'open' && carried < 100; carried++) {
        // The peer responds in order, one chunk at a time.
        await rig.clock.advance(perChunk);
        const next = rig.inbox.shift();
        if (next !== undefined) await rig.deliver(chunkFor(next));
      }
      rig.expectComplete();
      expect(carried, `${String(perChunk)} ms a chunk`).to.be.at.most(CHUNKS + 3);
    }
  });

  it('recovers from each of several cuts as quickly as from the first', async () => {
    const rig = new Rig();
    await rig.start();
    for (let cut = 0; cut < 5; cut++) {
      rig.inbox = [];
      await rig.clock.advance(1_000);
      expect(rig.inbox, 'the probe').to.have.length(1);
      await rig.deliver(...rig.inbox.splice(0).map(chunkFor));
    }
    await rig.run((pull) => [chunkFor(pull)]);
    rig.expectComplete();
  });

  it('keeps to its rate, with bursts of at most one second', async () => {
    const rate = 2 * MAX_CHUNK_BYTES;
    const rig = new Rig({ rate });
    await rig.start();
    const begun = rig.clock.now();
    while (rig.ending === 'open') {
      await rig.deliver(...rig.inbox.splice(0).map(chunkFor));
      await rig.clock.advance(10);
    }
    rig.expectComplete();
    for (const [i, { at }] of rig.requests.entries())
      expect((i + 1) * MAX_CHUNK_BYTES, `after ${String(at - begun)} ms`).to.be.at.most(
        rate * (1 + (at - begun) / 1000) + MAX_CHUNK_BYTES,
      );
    expect(rig.clock.now() - begun).to.be.within(3_000, 6_000);
  });

  it('repeats its requests without spinning while the peer is silent', async () => {
    const rig = new Rig();
    await rig.start();
    await rig.clock.advance(60_000);
    expect(rig.ending).to.equal('open');
    expect(rig.requests.length).to.be.within(2 * 8, 20 * 8);
    expect(rig.clock.timers).to.equal(1);
    await rig.run((pull) => [chunkFor(pull)]);
    rig.expectComplete();
  });

  it('S7: times out if the peer is silent for too long, which frees its slot', async () => {
    const rig = new Rig({ silenceLimit: 30_000 });
    await rig.start();
    await rig.clock.advance(20_000);
    const [first] = rig.inbox.splice(0);
    if (first === undefined) throw new Error('nothing was requested');
    await rig.deliver(chunkFor(first));
    await rig.clock.advance(29_000);
    expect(rig.ending, 'the source has responded since').to.equal('open');
    await rig.clock.advance(2_000);
    expect(rig.ending).to.equal('UNAVAILABLE');
    expect(rig.clock.timers, 'timers left').to.equal(0);
  });

  it('S7: does not time out without outstanding requests, as with a slow disk or a low rate', async () => {
    const rig = new Rig({ silenceLimit: 2_000, rate: MAX_CHUNK_BYTES / 10 });
    await rig.start();
    await rig.run((pull) => [chunkFor(pull)], 2_000);
    rig.expectComplete();
    const slow = new Rig({ silenceLimit: 2_000 });
    await slow.start();
    slow.bucket.before = (call) =>
      call === 'write'
        ? new Promise((resolve) => {
            slow.clock.setTimer(5_000, resolve);
          })
        : undefined;
    await slow.run((pull) => [chunkFor(pull)], 2_000);
    slow.expectComplete();
  });

  it('S4: resumes at the offset at which it was suspended', async () => {
    const rig = new Rig();
    await rig.start();
    for (const pull of rig.inbox.splice(0, 3)) await rig.deliver(chunkFor(pull));
    rig.stop.abort();
    await rig.clock.settle();
    expect([rig.ending, rig.clock.timers]).to.deep.equal(['ABORTED', 0]);
    const again = new Rig();
    for (const [path, bytes] of rig.bucket.partial) again.bucket.partial.set(path, bytes);
    await again.start();
    expect(again.requests[0]?.offset).to.equal(3 * MAX_CHUNK_BYTES);
    await again.run((pull) => [chunkFor(pull)]);
    again.expectComplete();
  });

  it('ends at once if all bytes are already there', async () => {
    const rig = new Rig();
    await rig.start();
    await rig.run((pull) => [chunkFor(pull)]);
    const again = new Rig();
    again.bucket.partial.set([...rig.bucket.committed.keys()][0] ?? '', RESOURCE);
    await again.start();
    again.expectComplete();
    expect(again.requests).to.have.length(0);
  });

  for (const [what, end, code] of [
    ['is aborted', (rig: Rig) => rig.stop.abort(), 'ABORTED'],
    ['is gone at its holder', (rig: Rig) => rig.pull?.gone(new SnapshotNotFoundError('gone')), 'SNAPSHOT_NOT_FOUND'],
  ] as const) {
    it(`ends if it ${what}, after the write in flight`, async () => {
      const rig = new Rig();
      let finish: (() => void) | undefined;
      rig.bucket.before = (call) =>
        call === 'write'
          ? new Promise((resolve) => {
              finish = resolve;
            })
          : undefined;
      await rig.start();
      await rig.deliver(...rig.inbox.splice(0, 2).map(chunkFor));
      end(rig);
      await rig.clock.settle();
      finish?.();
      await rig.clock.settle();
      expect(rig.ending).to.equal(code);
      expect(rig.bucket.violations, 'one call at a time').to.deep.equal([]);
      expect(rig.clock.timers).to.equal(0);
      await rig.deliver(...rig.inbox.splice(0).map(chunkFor));
      expect(rig.written).to.be.at.most(MAX_CHUNK_BYTES);
    });
  }

  it('fails if the writer fails', async () => {
    const rig = new Rig();
    rig.bucket.before = (call) =>
      call === 'write' ? Promise.reject(new SnapshotStoreError('full', { retryable: true })) : undefined;
    await rig.start();
    await rig.run((pull) => [chunkFor(pull)]);
    expect([rig.ending, rig.clock.timers, rig.bucket.violations]).to.deep.equal(['SNAPSHOT_STORE', 0, []]);
  });

  it('S4: treats a resource that is shorter than announced as corrupt, instead of retrying forever', async () => {
    for (const more of [1, MAX_CHUNK_BYTES, 5 * MAX_CHUNK_BYTES]) {
      const rig = new Rig({ size: RESOURCE.length + more });
      await rig.start();
      await rig.run((pull) => [chunkFor(pull)]);
      expect(rig.ending, `${String(more)} bytes too few`).to.equal(new CorruptionError('').code);
      expect(rig.clock.timers).to.equal(0);
    }
  });
});

describe('the window of a pull', () => {
  const bytes = new Uint8Array(MAX_CHUNK_BYTES);
  const chunk = { type: 'snapshotChunk', tag: TAG, bytes, checksum: crc32c(bytes) } as const;

  /** The pulls in each round trip that has any, if the peer drops all but `served` of them. */
  async function rounds(count: number, roundTrip: number, served = Infinity): Promise<number[]> {
    const rig = new Rig({ size: 2 ** 30 });
    rig.maxInflightBytes = 24 * MAX_CHUNK_BYTES;
    await rig.start();
    const counts: number[] = [];
    while (counts.length < count) {
      const pulls = rig.inbox.splice(0);
      if (pulls.length > 0) counts.push(pulls.length);
      await rig.clock.advance(roundTrip);
      await rig.deliver(...pulls.slice(0, served).map(({ offset }) => ({ ...chunk, offset })));
    }
    return counts;
  }

  it('grows to maxInflightBytes', async () => {
    expect(await rounds(4, 150)).to.deep.equal([8, 16, 24, 24]);
  });

  it('stays small after an older build has dropped pulls', async () => {
    expect((await rounds(10, 150, 16)).slice(-3)).to.deep.equal([8, 8, 8]);
  });
});
