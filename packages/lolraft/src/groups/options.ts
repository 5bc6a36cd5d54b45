import { aDuration, type OptionRules, readOptions, rule, type Warn } from '@lolraft/raft-core/internal';
import { idOf } from '../node/network.js';

export interface GroupChangeOptions {
  /** Milliseconds for which the call waits for other nodes. */
  readonly timeout?: number | undefined;
  /** Ends the wait for other nodes. */
  readonly signal?: AbortSignal | undefined;
}

export interface CreateGroupOptions extends GroupChangeOptions {
  /** The ids of the initial members. Only a call on one of them creates the group. Default: the voters of `main`. */
  readonly members?: readonly string[] | undefined;
  /**
   * A file of `raftctl snapshot save` that the group begins with. Pass it on one member only: the others get the data
   * from that one. Default: the group begins empty.
   */
  readonly restore?: string | undefined;
}

const CHANGE_RULES: OptionRules<GroupChangeOptions> = {
  timeout: aDuration,
  signal: rule('an AbortSignal', (value) => value instanceof AbortSignal),
};

const CREATE_RULES: OptionRules<CreateGroupOptions> = {
  ...CHANGE_RULES,
  members: (value, name, warn) =>
    rule<string[]>("a list of ids, such as ['n1', 'n2']", (list) => Array.isArray(list) && list.length > 0)(
      value,
      name,
      warn,
    ).map(idOf),
  restore: rule(
    'the path of a file from "raftctl snapshot save"',
    (value) => typeof value === 'string' && value !== '',
  ),
};

/** @throws {InvalidArgumentError} */
export function readChangeOptions(what: string, input: unknown, warn: Warn): GroupChangeOptions {
  return readOptions<GroupChangeOptions, GroupChangeOptions>(what, input, CHANGE_RULES, { warn, only: true });
}

/** @throws {InvalidArgumentError} */
export function readCreateOptions(input: unknown, warn: Warn): CreateGroupOptions {
  return readOptions<CreateGroupOptions, CreateGroupOptions>('createGroup', input, CREATE_RULES, { warn, only: true });
}
