import type { LogOption } from './log-option.js';

type TimeName =
  | `${string}${'Interval' | 'Timeout' | 'Delay' | 'Time' | 'Spread' | 'Patience' | 'After' | 'Window'}`
  | `${'electionTimeout' | 'retry'}${'Min' | 'Max'}`
  | 'timeout'
  | 'interval'
  | 'every'
  | 'pinLimit'
  | 'now';

type NestedName =
  | 'backup'
  | 'compaction'
  | 'consensus'
  | 'forward'
  | 'limits'
  | 'policy'
  | 'settings'
  | 'shards'
  | 'tls';

type OtherForms<Name, Value> = Name extends TimeName
  ? string
  : Name extends 'log'
    ? LogOption
    : Name extends NestedName
      ? OptionsInput<Value>
      : never;

/**
 * The options `T` as a caller may write them: an optional one may be `undefined`, a time may be a text such as `'30s'`,
 * and `log` may be a logger. `T` itself has the narrower types, for code that reads the options.
 */
export type OptionsInput<T> = {
  [N in keyof T]: T[N] | OtherForms<N, T[N]> | (N extends OptionalName<T> ? undefined : never);
};

/** It ignores the types of the values, so that it also resolves if they are generic. */
type OptionalName<T> = { [N in keyof T]-?: object extends { [M in keyof Pick<T, N>]: 0 } ? N : never }[keyof T];
