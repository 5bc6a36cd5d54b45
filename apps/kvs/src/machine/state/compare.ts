import { complete, WorkBudget, type Stepwise } from '@lolraft/app/parts';
import { type Compare, MAX_TXN_KEYS, MAX_VALUE_BYTES, type Operation, type Relation } from '@lolraft/kvs-client';
import { crc32c, InvalidArgumentError } from '@lolraft/raft-core';
import { boundsOf } from '../tree/keys.js';
import type { Store } from './store.js';
import type { Version } from '../tree/version.js';
import { DamagedValueError } from '../values/salvage.js';

/** The CRC-32C of every value that ends with the CRC-32C of its other bytes. */
const CRC_RESIDUE = 0x48674bc7;

/** Whether the comparison holds for every key of its range. Calls `onKey` for each key that it examines. */
export function* holds(store: Store, compare: Compare, budget: WorkBudget, onKey: () => void): Stepwise<boolean> {
  if (compare.rangeEnd.length === 0) {
    onKey();
    const found = store.get(boundsOf(compare).from);
    const isTrue = holdsFor(compare, found);
    if (compare.target.field === 'value' && budget.spend(found?.valueLength)) yield;
    return isTrue;
  }
  let seen = 0;
  let failed = 0;
  yield* store.visit(boundsOf(compare), budget, (found) => {
    onKey();
    seen++;
    if (!holdsFor(compare, found)) failed++;
    return failed === 0;
  });
  return seen === 0 ? holdsFor(compare, undefined) : failed === 0;
}

/**
 * During a salvage, keeps a command out of the log if it compares a damaged value. A checksum cannot prove equality.
 * @throws {DamagedValueError}
 * @throws {InvalidArgumentError} if this check would block the leader for long.
 */
export function checkComparedValues(operation: Operation, store: Store): void {
  const comparisons = valueComparisons(operation);
  if (comparisons.length === 0 || store.history.values?.isSalvaging !== true) return;
  let keys = 0;
  let bytes = 0;
  const read = (found: Version): boolean => {
    bytes += found.valueLength;
    if (++keys > MAX_TXN_KEYS || bytes > MAX_VALUE_BYTES)
      throw new InvalidArgumentError(
        `during a salvage, compare at most ${MAX_TXN_KEYS} values and ${MAX_VALUE_BYTES} bytes in one transaction`,
      );
    if (found.isReference) found.copyValue(Buffer.allocUnsafe(found.valueLength), 0);
    return true;
  };
  for (const each of comparisons) complete(store.visit(boundsOf(each), new WorkBudget(), read));
}

function valueComparisons(operation: Operation): Compare[] {
  if (operation.type !== 'txn') return [];
  const { compare, success, failure } = operation;
  return [
    ...compare.filter(({ target }) => target.field === 'value'),
    ...[...success, ...failure].flatMap(valueComparisons),
  ];
}

function holdsFor({ target, relation }: Compare, found: Version | undefined): boolean {
  if (target.field === 'value') {
    // A missing value is neither equal nor unequal to anything.
    if (found === undefined) return false;
    // The length is in memory, and the value may be in a file.
    if ((relation === '=' || relation === '!=') && found.valueLength !== target.value.length) return relation === '!=';
    return holdsForValue(found, target.value, relation);
  }
  return inRelation((found?.[target.field] ?? 0) - target.number, relation);
}

/** @throws {DamagedValueError} if the value is damaged, and its length and checksum do not decide the result. */
function holdsForValue(found: Version, value: Uint8Array, relation: Relation): boolean {
  try {
    return inRelation(found.compareValue(value), relation);
  } catch (error) {
    if (!(error instanceof DamagedValueError)) throw error;
    // The command is in the log already. The reference still has the length and checksum of the intact value.
    const matches = found.valueLength === value.length && found.valueChecksum === crc32c(value);
    if (matches && found.valueChecksum !== CRC_RESIDUE) return inRelation(0, relation);
    if (!matches && (relation === '=' || relation === '!=')) return relation === '!=';
    throw error;
  }
}

/** `order` is negative, 0 or positive if the key's field is below, equal to or above the target. */
function inRelation(order: number, relation: Relation): boolean {
  switch (relation) {
    case '=':
      return order === 0;
    case '!=':
      return order !== 0;
    case '<':
      return order < 0;
    case '>':
      return order > 0;
  }
}
