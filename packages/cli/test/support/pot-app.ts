import {
  type AppliedCommand,
  CorruptionError,
  type RaftApp,
  type SnapshotSource,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import type { StateCounts } from '../../src/serve/index.js';

/** Begins the 8-byte header of each record ("drop") in a state. The last four bytes are the length. */
const MARK = 0xd209;
const HEAD_BYTES = 8;

/** Decodes the records of a state. */
async function dropsOf(state: AsyncIterable<Uint8Array>): Promise<Uint8Array[]> {
  const pieces: Uint8Array[] = [];
  for await (const piece of state) pieces.push(piece.slice());
  const bytes = Buffer.concat(pieces);
  const drops: Uint8Array[] = [];
  for (let at = 0; at < bytes.length; ) {
    if (bytes.length < at + HEAD_BYTES || bytes.readUInt32LE(at) !== MARK) throw new CorruptionError('invalid pot');
    const end = at + HEAD_BYTES + bytes.readUInt32LE(at + 4);
    drops.push(new Uint8Array(bytes.subarray(at + HEAD_BYTES, end)));
    at = end;
  }
  return drops;
}

function encodeDrop(drop: Uint8Array): Uint8Array {
  const head = Buffer.alloc(HEAD_BYTES);
  head.writeUInt32LE(MARK);
  head.writeUInt32LE(drop.length, 4);
  return Buffer.concat([head, drop]);
}

export async function readPot(state: AsyncIterable<Uint8Array>): Promise<StateCounts> {
  return { drops: (await dropsOf(state)).length };
}

/** The state of a restored cluster: only the first record. */
export async function* firstDrop(state: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  for (const drop of (await dropsOf(state)).slice(0, 1)) yield encodeDrop(drop);
}

/** An app that stores every write, and responds with the amount stored. */
export class PotApp implements RaftApp {
  #drops: readonly Uint8Array[] = [];

  #response(): Uint8Array {
    return Uint8Array.of(this.#drops.length);
  }

  apply(commands: readonly AppliedCommand[]): Uint8Array[] {
    return commands.map(({ payload }) => {
      this.#drops = [...this.#drops, payload.slice()];
      return this.#response();
    });
  }

  query(): Uint8Array {
    return this.#response();
  }

  async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    this.#drops = snapshot === undefined ? [] : await dropsOf(snapshot.read());
  }

  snapshot(): SnapshotSource {
    const drops = this.#drops;
    return {
      *read() {
        for (const drop of drops) yield encodeDrop(drop);
      },
    };
  }
}
