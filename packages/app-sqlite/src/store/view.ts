import { randomUUID } from 'node:crypto';
import { closeSync, openSync, readSync, rmSync, writeFileSync } from 'node:fs';
import { ClosedError, type SnapshotSource } from '@lolraft/raft-core';
import { Connection } from '../sql/binding.js';
import { dump } from './dump.js';

const READ_BYTES = 64 * 1024;

/**
 * The rows at one moment, from a read transaction on a connection of its own. SQLite cannot reuse its WAL during that
 * transaction. `spill` ends it sooner, by copying unread rows into a temporary file.
 */
export class View implements SnapshotSource {
  readonly #file: string;
  readonly #ended: (error?: unknown) => void;
  readonly #lines: Generator<Uint8Array, void>;
  #connection: Connection | undefined;
  #spilled: { readonly descriptor: number; offset: number } | undefined;
  #failure: Error | undefined;

  /** @param ended is called when the transaction ends. */
  constructor(module: string, file: string, purpose: 'snapshot' | 'comparison', ended: (error?: unknown) => void) {
    this.#file = file;
    this.#ended = ended;
    const connection = new Connection(module, file, 'read');
    try {
      // A transaction gets its view at its first read.
      connection.exec('PRAGMA cache_size = -2000; BEGIN; SELECT 1 FROM _lol_state');
    } catch (error) {
      connection.close();
      throw error;
    }
    this.#connection = connection;
    this.#lines = dump(connection, purpose);
  }

  *read(): Generator<Uint8Array, void> {
    for (;;) {
      const chunk = this.#readSpilled() ?? this.#nextLine();
      if (this.#failure !== undefined) throw this.#failure;
      if (chunk === undefined) return;
      yield chunk;
    }
  }

  /** Copies one line. An error fails only this view. */
  spill(): void {
    const line = this.#nextLine();
    if (line === undefined) return;
    try {
      if (this.#spilled === undefined) {
        const name = `${this.#file}.${randomUUID()}`;
        this.#spilled = { descriptor: openSync(name, 'a+'), offset: 0 };
        rmSync(name);
      }
      writeFileSync(this.#spilled.descriptor, line);
    } catch (error) {
      this.#end(error as Error);
    }
  }

  release(): void {
    this.#end(new ClosedError('the view of the database'));
    if (this.#spilled !== undefined) closeSync(this.#spilled.descriptor);
    this.#spilled = undefined;
  }

  #readSpilled(): Uint8Array | undefined {
    if (this.#spilled === undefined) return undefined;
    const bytes = Buffer.allocUnsafe(READ_BYTES);
    const length = readSync(this.#spilled.descriptor, bytes, 0, READ_BYTES, this.#spilled.offset);
    this.#spilled.offset += length;
    return length === 0 ? undefined : bytes.subarray(0, length);
  }

  #nextLine(): Uint8Array | undefined {
    try {
      const step = this.#lines.next();
      if (step.done !== true) return step.value;
      this.#end(undefined);
    } catch (error) {
      this.#end(error as Error);
    }
    return undefined;
  }

  #end(failure: Error | undefined): void {
    this.#failure ??= failure;
    if (this.#connection === undefined) return;
    this.#lines.return();
    this.#connection.close();
    this.#connection = undefined;
    this.#ended(failure);
  }
}
