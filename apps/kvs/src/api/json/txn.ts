import type { Fields } from '@lolraft/cli';
import {
  type Compare,
  type Guard,
  type KeyRange,
  MAX_TXN_DEPTH,
  type Operation,
  type TxnRequest,
} from '@lolraft/kvs-client';
import { findTxnExcess } from '@lolraft/kvs-client/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { keysOf } from './keys.js';

export interface TxnForm {
  readonly txn: TxnRequest;
  readonly guard: Guard | undefined;
}

const NUMBERS = ['modRevision', 'createRevision', 'version', 'lease'] as const;
const TARGETS = [...NUMBERS, 'value', 'exists'] as const;
const OPERATIONS = ['put', 'delete', 'get', 'txn'] as const;

/**
 * Parses the JSON form of a transaction, for the command line and HTTP. It has the lists `if`, `then` and `else`, and
 * an optional `guard`.
 * @throws {InvalidArgumentError} that names the invalid field.
 */
export function txnOf(fields: Fields): TxnForm {
  if (fields.isEmpty) throw new InvalidArgumentError('a transaction has "if", "then" or "else", and this has none');
  const guard = guardOf(fields.object('guard'));
  const txn = branchesOf(fields, 1);
  fields.end();
  const excess = findTxnExcess(txn);
  if (excess !== undefined) throw new InvalidArgumentError(excess);
  return { txn, guard };
}

function guardOf(fields: Fields | undefined): Guard | undefined {
  if (fields === undefined) return undefined;
  const guard = {
    name: fields.required('name', fields.text('name')),
    token: fields.required('token', fields.number('token')),
  };
  fields.end();
  return guard;
}

function branchesOf(fields: Fields, depth: number): TxnRequest {
  if (depth > MAX_TXN_DEPTH)
    throw new InvalidArgumentError(`transactions are nested more than ${MAX_TXN_DEPTH} levels deep`);
  const operations = (name: string): Operation[] => (fields.list(name) ?? []).map((one) => operationOf(one, depth));
  return {
    type: 'txn',
    compare: (fields.list('if') ?? []).map(compareOf),
    success: operations('then'),
    failure: operations('else'),
  };
}

function requiredKeys(fields: Fields, refusesEmpty = false): KeyRange {
  return fields.required('key, prefix, from or all', keysOf(fields, refusesEmpty));
}

function compareOf(fields: Fields): Compare {
  const keys = requiredKeys(fields);
  const [field, ...more] = TARGETS.filter((one) => fields.has(one));
  if (field === undefined || more.length > 0)
    throw new InvalidArgumentError(`a comparison must have one of ${TARGETS.join(', ')}`);
  const compare =
    field === 'exists' ? existence(fields) : { relation: relationOf(fields), target: targetOf(fields, field) };
  fields.end();
  return { ...keys, ...compare };
}

/** A key that does not exist has version 0. */
function existence(fields: Fields): Pick<Compare, 'relation' | 'target'> {
  return { relation: fields.flag('exists') === true ? '>' : '=', target: { field: 'version', number: 0 } };
}

function relationOf(fields: Fields): Compare['relation'] {
  return fields.oneOf('relation', ['=', '!=', '<', '>']) ?? '=';
}

function targetOf(fields: Fields, field: (typeof NUMBERS)[number] | 'value'): Compare['target'] {
  return field === 'value'
    ? { field, value: fields.required(field, fields.bytes(field)) }
    : { field, number: fields.required(field, fields.number(field)) };
}

function operationOf(fields: Fields, depth: number): Operation {
  const operation = bareOperationOf(fields, depth);
  fields.end();
  return operation;
}

function putOf(fields: Fields): Operation {
  const keepValue = fields.flag('keepValue') ?? false;
  const keepLease = fields.flag('keepLease') ?? false;
  const lease = fields.number('lease');
  const value = fields.bytes('value');
  return {
    type: 'put',
    key: fields.required('key', fields.bytes('key')),
    value: keepValue ? (value ?? new Uint8Array(0)) : fields.required('value', value),
    prevKv: fields.flag('prevKv') ?? false,
    ...(lease !== undefined && { lease }),
    ...(keepValue && { keepValue }),
    ...(keepLease && { keepLease }),
  };
}

function bareOperationOf(fields: Fields, depth: number): Operation {
  const op = fields.required('op', fields.oneOf('op', OPERATIONS));
  switch (op) {
    case 'put':
      return putOf(fields);
    case 'delete':
      return { type: 'deleteRange', ...requiredKeys(fields, true), prevKv: fields.flag('prevKv') ?? false };
    case 'get':
      return {
        type: 'range',
        ...requiredKeys(fields),
        limit: fields.number('limit') ?? 0,
        revision: fields.number('revision') ?? 0,
        keysOnly: fields.flag('keysOnly') ?? false,
        countOnly: fields.flag('countOnly') ?? false,
      };
    case 'txn':
      return branchesOf(fields, depth + 1);
  }
}
