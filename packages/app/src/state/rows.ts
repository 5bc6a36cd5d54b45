import { AppError } from '@lolraft/raft-core';
import { newRowTree, type RowTree } from './tree.js';
import type { Owners } from './check-value.js';
import { decode, encode } from './codec.js';
import { decodeKey, type Key } from './keys.js';
import { warnIfUnhandled } from '../unhandled.js';

/** The access rights of a command or query to the tables of the state. */
export interface Access {
  mode: 'read' | 'write' | 'ended';
  /** On shards: the key of the call. Only the rows of this key can be used. */
  readonly shardKey: string | undefined;
}

/**
 * The rows of one table during one command or query.
 *
 * A command works on decoded copies, which are encoded again when it ends. A scan needs the command's keys in the
 * tree, so they go into a copy of it. The stored tree does not change while the app's code runs: a stack overflow can
 * interrupt any change.
 */
export class Rows {
  readonly #stored: RowTree;
  /** The stored tree, or the command's copy of it. */
  #tree: RowTree;
  /** Undefined for a table that the app has created, which is not part of a stored state. */
  readonly #access: Access | undefined;
  readonly #decoded = new Map<string, unknown>();
  /** Keys that were set and may not be in the tree yet. Most commands never scan, and so avoid that lookup. */
  #pendingKeys: string[] = [];

  constructor(tree: RowTree = newRowTree(), access?: Access) {
    this.#stored = tree;
    this.#tree = tree;
    this.#access = access;
  }

  /** The tree with the present keys. Its values may be outdated. @throws {AppError} `OUTSIDE_COMMAND` */
  get tree(): RowTree {
    const tree = this.#readable();
    if (this.#pendingKeys.length === 0) return tree;
    for (const key of this.#pendingKeys) if (!this.#tree.has(key)) this.#ownTree().set(key, '');
    this.#pendingKeys = [];
    return this.#tree;
  }

  #ownTree(): RowTree {
    if (this.#tree === this.#stored) this.#tree = this.#stored.clone();
    return this.#tree;
  }

  /** Whether all rows may be scanned now. */
  get isListable(): boolean {
    return this.#access?.mode !== 'ended' && this.#access?.shardKey === undefined;
  }

  #readable(): RowTree {
    if (this.#access?.mode === 'ended')
      throw warnIfUnhandled(
        new AppError('OUTSIDE_COMMAND', 'a Table of the state was used after its command or query had ended'),
      );
    return this.#tree;
  }

  /** @throws {AppError} `OTHER_SHARD` on shards, unless `key` belongs to the key of the call. */
  checkShard(key: Key | undefined): void {
    const shardKey = this.#access?.shardKey;
    if (shardKey === undefined || (typeof key === 'object' ? key[0] : key) === shardKey) return;
    const text = JSON.stringify(shardKey);
    throw new AppError(
      'OTHER_SHARD',
      `a call for the key ${text} can only use the rows ${text} and [${text}, ...]: other rows may be on other shards`,
    );
  }

  get(key: string): unknown {
    const tree = this.#readable();
    if (this.#decoded.has(key)) return this.#decoded.get(key);
    const text = tree.get(key);
    if (text === undefined) return undefined;
    const value = decode(text);
    // A command may change the object in place, and any call may compare it by identity.
    if (typeof value === 'object') this.#decoded.set(key, value);
    return value;
  }

  set(key: string, value: unknown): void {
    this.#checkWritable();
    if (!this.#decoded.has(key)) this.#pendingKeys.push(key);
    this.#decoded.set(key, value);
  }

  delete(key: string): boolean {
    this.#checkWritable();
    if (!this.tree.has(key)) return false;
    this.#decoded.delete(key);
    return this.#ownTree().delete(key);
  }

  clear(): void {
    this.#checkWritable();
    this.#tree = newRowTree();
    this.#pendingKeys = [];
    this.#decoded.clear();
  }

  #checkWritable(): void {
    if (this.#access?.mode === 'read')
      throw new AppError('OUTSIDE_COMMAND', 'a query cannot change the state: use a command');
    this.#readable();
  }

  /**
   * Encodes the rows that may have changed. Returns the function that stores them, which cannot fail.
   * @throws {AppError} `INVALID_VALUE`
   */
  prepare(field: string, owners: Owners): () => RowTree {
    const own = this.#readable();
    const texts: [string, string][] = [];
    for (const [key, value] of this.#decoded)
      texts.push([key, encode(value, () => `state.${field}.get(${JSON.stringify(decodeKey(key))})`, owners)]);
    return () => {
      // The app may keep a table that it has created, so the state gets a copy.
      const tree = this.#access === undefined ? own.clone() : this.#stored;
      if (this.#access !== undefined && own !== tree) tree.adopt(own);
      for (const [key, text] of texts) tree.set(key, text);
      return tree;
    };
  }
}
