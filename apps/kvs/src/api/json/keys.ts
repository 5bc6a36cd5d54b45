import type { Fields } from '@lolraft/cli';
import type { KeyRange } from '@lolraft/kvs-client';
import { rangeOf, singleKey } from '@lolraft/kvs-client/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';

const NAMES = ['key', 'prefix', 'from', 'all'] as const;

/**
 * Parses a key range: one `key`, a `prefix`, `from` up to but excluding `to`, or `all`. Returns undefined if none of
 * these is present.
 * @param refusesEmpty Whether to reject an empty prefix, which an unset shell variable would produce.
 * @throws {InvalidArgumentError}
 */
export function keysOf(fields: Fields, refusesEmpty = false): KeyRange | undefined {
  const [name, ...more] = NAMES.filter((one) => fields.has(one));
  if (more.length > 0) throw new InvalidArgumentError(`${[name, ...more].join(' and ')} cannot be combined`);
  if (name === undefined) return undefined;
  switch (name) {
    case 'key':
      return singleKey(fields.required(name, fields.bytes(name)));
    case 'prefix': {
      const prefix = fields.required(name, fields.bytes(name));
      if (refusesEmpty && prefix.length === 0)
        throw new InvalidArgumentError('every key begins with an empty prefix; to select them all, use "all": true');
      return rangeOf({ prefix });
    }
    case 'from': {
      const from = fields.required(name, fields.bytes(name));
      const to = fields.bytes('to');
      return rangeOf({ from, ...(to === undefined ? undefined : { to }) });
    }
    case 'all':
      return fields.flag(name) === true ? rangeOf('all') : undefined;
  }
}
