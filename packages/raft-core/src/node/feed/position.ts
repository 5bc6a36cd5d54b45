import { ForeignPositionError, InvalidArgumentError, PositionGoneError } from '../../model/errors.js';
import type { ClusterId, GroupId } from '../../model/ids.js';
import type { EntryMark } from './outcomes.js';

/** The log that a position belongs to. */
export interface History {
  readonly cluster: ClusterId;
  readonly group: GroupId;
  /** The end of `Configuration.origin`, or an empty text. */
  readonly origin: string;
}

/** A position, which consumers store: format, cluster, group, its origin, and the entry's term, index and log time. */
const POSITION = /^1:([0-9a-f]{32}):([^:]{1,255}):([^:]{0,16}):(\d{1,16}):(\d{1,16}):(\d{1,16})$/;

export function positionOf({ cluster, group, origin }: History, { term, index, time }: EntryMark): string {
  return `1:${cluster}:${group}:${origin}:${term}:${index}:${time}`;
}

/** The position of a result whose query has overlapped with commands. No feed can continue from it. */
export const INEXACT_POSITION = '1:inexact';

/** @throws {InvalidArgumentError | PositionGoneError} */
export function checkPosition(position: unknown): RegExpExecArray {
  if (position === INEXACT_POSITION)
    throw new PositionGoneError(
      'the query of that result of watch has overlapped with commands. Take the first result of a new watch, and ' +
        'if that fails too, make the query quicker or synchronous',
    );
  const fields = typeof position === 'string' ? POSITION.exec(position) : null;
  if (fields !== null) return fields;
  throw new InvalidArgumentError('after must be the position of an item of follow or watch, unchanged');
}

/** @throws {InvalidArgumentError | ForeignPositionError} */
export function readPosition(history: History, position: unknown): EntryMark {
  const [, cluster, group, origin, term, index, time] = checkPosition(position);
  if (cluster !== history.cluster) throw new ForeignPositionError(`it is of cluster ${cluster}`);
  if (group !== history.group) throw new ForeignPositionError('it is of another group');
  if (origin !== history.origin) throw new ForeignPositionError('it is of an earlier cluster with the same name');
  return { term: Number(term), index: Number(index), time: Number(time) };
}
