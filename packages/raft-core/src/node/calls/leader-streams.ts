// A stream that was sent to the leader lasts for one leader term:
// - It begins only at the leader, or at a stand-in that knows one.
// - It ends when this node's term or leader changes, or the group stops. A leader that is cut off steps down, and a
//   stand-in that is cut off forgets its leader, so neither needs a message from the next leader.
// - It ends with an error whatever its method does, because a regular end would look like a complete result.
import { LeadershipLostError, NotLeaderError, type RaftError } from '../../model/errors.js';
import type { Events, HostEvents } from '../events.js';
import type { RaftGroup } from '../group/group.js';

/**
 * Calls `onEnd` when the present leader term ends. Returns the function that ends the subscription.
 * @throws {NotLeaderError} if this node cannot serve a stream for the leader.
 */
export type TermWatch = (onEnd: (error: RaftError) => void) => () => void;

export function termWatch(group: RaftGroup, events: Events<HostEvents>, standIn: boolean): TermWatch {
  return (onEnd) => {
    if (group.failure !== undefined) throw new NotLeaderError(undefined);
    const { role, term, leader, leaderElsewhere } = group.consensusState;
    if (standIn ? leader === undefined : role !== 'leader') throw new NotLeaderError(leaderElsewhere);
    const end = (): void =>
      onEnd(new LeadershipLostError(`the stream was sent to the leader of term ${term}, which is gone: call again`));
    const onStop = (): void => {
      if (group.failure !== undefined) end();
    };
    const unsubscribers = [
      events.on('state', (event) => {
        if (event.group === group.id && (event.term !== term || event.leader !== leader)) end();
      }),
      events.on('stopped', onStop),
      events.on('groupChanged', onStop),
    ];
    return () => {
      for (const unsubscribe of unsubscribers) unsubscribe();
    };
  };
}

/**
 * Yields the items of a method until the term ends. It is no generator, whose `return` would wait for a pending item.
 * @param abort fires the signal of the method.
 */
export function duringTerm<T>(
  watch: TermWatch,
  open: () => AsyncIterator<T>,
  abort: (error: RaftError) => void,
): AsyncIterator<T> {
  let source: AsyncIterator<T> | undefined;
  let ended: RaftError | undefined;
  let rejectNext: ((error: RaftError) => void) | undefined;
  const unsubscribe = watch((error) => {
    unsubscribe();
    ended = error;
    rejectNext?.(error);
    abort(error);
    // The caller has its error, so an error of the method's cleanup has no receiver.
    close().catch(() => undefined);
  });
  const close = async (): Promise<IteratorResult<T>> => {
    unsubscribe();
    const closing = source;
    source = undefined;
    await closing?.return?.();
    return { done: true, value: undefined };
  };
  try {
    source = open();
  } catch (error) {
    unsubscribe();
    throw error;
  }
  return {
    next: async () => {
      try {
        if (ended !== undefined) throw ended;
        const result = await new Promise<IteratorResult<T>>((resolve, reject) => {
          rejectNext = reject;
          Promise.resolve(source?.next() ?? close()).then(resolve, reject);
        });
        if (result.done === true) unsubscribe();
        return result;
      } catch (error) {
        unsubscribe();
        throw error;
      }
    },
    return: close,
  };
}
