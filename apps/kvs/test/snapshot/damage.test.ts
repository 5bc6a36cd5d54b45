import type { Command } from '@lolraft/kvs-client';
import { CorruptionError, crc32c, UnknownEntryError } from '@lolraft/raft-core';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { KvsApp } from '../../src/machine/app.js';
import { digest } from '../../src/machine/state/digest.js';
import { execute } from '../../src/machine/state/machine.js';
import type { Store } from '../../src/machine/state/store.js';
import { compact, del, put, txn } from '../support/requests.js';
import { inPieces, largeStore, stateBytes, stateOf, storeAfter, storedAs } from '../support/states.js';

const COMMANDS = [
  put('a', '1'),
  put('b', '1'),
  put('a', '2'),
  compact(3),
  txn([], [put('a', '3'), del('b')]),
  put('b', '2'),
  put('c', 'x'.repeat(300)),
];

const LEASED: readonly Command[] = [
  { type: 'leaseGrant', id: 300, ttl: 5_000 },
  { type: 'leaseGrant', id: 7, ttl: 60_000 },
  { ...put('a', '1'), lease: 300 },
  { ...put('b', '1'), lease: 7 },
  { ...put('a', '2'), keepLease: true },
  { type: 'guarded', guard: { name: 'lock', token: 3 }, change: del('b') },
];

async function refusal(bytes: Uint8Array): Promise<Error> {
  try {
    await stateOf(bytes);
  } catch (error) {
    return error as Error;
  }
  throw new Error('the damaged state was accepted');
}

/**
 * Splits an encoded state into its items, without their lengths. `joined` encodes them again with a valid checksum.
 */
function itemsOf(bytes: Buffer): Buffer[] {
  const items: Buffer[] = [];
  for (let at = 1; at < bytes.length; ) {
    const end = at + 4 + bytes.readUInt32LE(at);
    items.push(bytes.subarray(at + 4, end));
    at = end;
  }
  return items.slice(0, -1);
}

function joined(items: readonly Uint8Array[]): Buffer {
  const length = (n: number) => {
    const bytes = Buffer.alloc(4);
    bytes.writeUInt32LE(n);
    return bytes;
  };
  const body = Buffer.concat([Buffer.of(1), ...items.flatMap((item) => [length(item.length), item])]);
  return Buffer.concat([body, length(4), length(crc32c(body))]);
}

describe('damage to the bytes of a state', function () {
  this.timeout(300_000);

  it('is detected at every position: flipped bits, truncation and extra bytes', async () => {
    for (const commands of [COMMANDS, LEASED]) {
      const bytes = stateBytes(storeAfter(commands));
      for (let at = 1; at < bytes.length; at++) {
        for (const bit of [0x01, 0x80]) {
          const damaged = Buffer.from(bytes);
          damaged[at] = (damaged[at] ?? 0) ^ bit;
          expect(await refusal(damaged), `bit ${bit} of byte ${at}`).to.be.instanceOf(CorruptionError);
        }
      }
      for (let end = 0; end < bytes.length; end++)
        expect(await refusal(bytes.subarray(0, end)), `cut at ${end}`).to.be.instanceOf(CorruptionError);
    }
    const bytes = stateBytes(storeAfter(COMMANDS));
    for (const more of ['\0', '\0\0\0\0', '\x04\0\0\0\0\0\0\0'])
      expect(await refusal(Buffer.concat([bytes, Buffer.from(more, 'latin1')]))).to.be.instanceOf(CorruptionError);
  });

  it('is found in a large state, wherever it is', async () => {
    const bytes = stateBytes(largeStore(3_000));
    await fc.assert(
      fc.asyncProperty(
        fc.integer({ min: 1, max: bytes.length - 1 }),
        fc.integer({ min: 1, max: 255 }),
        async (at, flip) => {
          const damaged = Buffer.from(bytes);
          damaged[at] = (damaged[at] ?? 0) ^ flip;
          expect(await refusal(damaged)).to.be.instanceOf(CorruptionError);
        },
      ),
      { numRuns: 60 },
    );
  });

  it('is detected in bytes that are not a state', async () => {
    await fc.assert(
      fc.asyncProperty(fc.uint8Array({ maxLength: 200 }), async (bytes) => {
        expect(await refusal(Buffer.concat([Buffer.of(1), bytes]))).to.be.instanceOf(CorruptionError);
      }),
      { numRuns: 500 },
    );
  });

  it('is detected with a valid checksum if no sequence of commands produces the state', async () => {
    // One change for each revision: those of one revision may have another order in another state.
    const commands = COMMANDS.map((command) => (command.type === 'txn' ? del('b') : command));
    const items = itemsOf(stateBytes(storeAfter(commands)));
    expect(digest(await stateOf(joined(items)))).to.equal(digest(storeAfter(commands)));
    let refused = 0;
    for (const [i, item] of items.entries()) {
      // Drop an item, duplicate one, and swap two.
      const variants = [
        items.filter((one) => one !== item),
        items.flatMap((one) => (one === item ? [one, one] : [one])),
        ...(items[i + 1] === undefined
          ? []
          : [items.map((one, k) => (k === i ? items[i + 1] : k === i + 1 ? items[i] : one) as Buffer)]),
      ];
      for (const variant of variants) {
        expect(await refusal(joined(variant)), `item ${i}`).to.be.instanceOf(CorruptionError);
        refused++;
      }
    }
    expect(refused).to.be.above(20);
  });

  it('is detected if a key has the version that its last change replaced', async () => {
    const items = itemsOf(stateBytes(storeAfter([put('a', '1'), compact(2), put('a', '2')])));
    const [head, , change] = items;
    // After its revision and kind, a change has the replaced record.
    expect(await refusal(joined([head!, change!.subarray(2), change!]))).to.be.instanceOf(CorruptionError);
  });

  it('is detected in every number, with a valid checksum: each follows from the others', async () => {
    const items = itemsOf(stateBytes(storeAfter(COMMANDS)));
    // The items with data that no other number depends on, such as the retention.
    const free = new Set<string>();
    for (const [i, item] of items.entries()) {
      for (let at = 0; at < item.length; at++) {
        const changed = Buffer.from(item);
        changed[at] = (changed[at] ?? 0) ^ 1;
        let store: Store;
        try {
          store = await stateOf(joined(items.with(i, changed)));
        } catch (error) {
          expect(error, `byte ${at} of item ${i}`).to.be.instanceOf(CorruptionError);
          continue;
        }
        // The state was accepted, so it must be usable and survive a round trip.
        execute(store, put('z'));
        expect(digest(await stateOf(stateBytes(store)))).to.equal(digest(store));
        free.add(`${i}`);
      }
    }
    // The bytes of keys and values are unconstrained, and so is the retention.
    expect(free.size).to.be.within(1, items.length);
  });

  it('leaves the state as it was', async () => {
    const app = new KvsApp();
    const good = stateBytes(storeAfter(COMMANDS));
    await app.install(storedAs(good));
    const before = app.store;
    const damaged = Buffer.from(good);
    damaged[good.length - 30] = 0xee;
    for (const bytes of [damaged, good.subarray(0, -1), Buffer.from([2, 3])]) {
      let failure: unknown;
      await app.install(storedAs(bytes)).catch((error: unknown) => (failure = error));
      expect(failure).to.be.instanceOf(Error);
      expect(app.store).to.equal(before);
    }
    expect(digest(app.store)).to.equal(digest(storeAfter(COMMANDS)));
  });

  it('that is a read error is rethrown, and leaves the state unchanged', async () => {
    const app = new KvsApp();
    const lost = new Error('the disk is gone');
    const read = async function* () {
      yield* inPieces(stateBytes(storeAfter(COMMANDS)).subarray(0, 100));
      throw lost;
    };
    let failure: unknown;
    await app.install({ index: 1, term: 1, time: 0, read }).catch((error: unknown) => (failure = error));
    expect(failure).to.equal(lost);
    expect(app.store.size).to.equal(0);
  });

  it('is distinguished from an unknown version', async () => {
    for (const version of [0, 8, 254]) {
      const bytes = stateBytes(storeAfter(COMMANDS));
      bytes[0] = version;
      const error = await refusal(bytes);
      expect(error).to.be.instanceOf(UnknownEntryError);
      expect(error.message).to.include(`version ${version}`).and.include('knows versions 1 to 7');
    }
  });

  it('in a length field allocates no memory', async () => {
    const claims = Buffer.from([1, 0xff, 0xff, 0xff, 0x7f, 1, 2, 3]);
    const error = await refusal(claims);
    expect(error).to.be.instanceOf(CorruptionError);
    expect(error.message).to.include('claims');
  });
});
