// The evaluator of a shard. The rules:
//
// 1. Commands wait behind an order until it is applied, because it may change the state and the served keys.
// 2. A command for keys that the group does not serve is not evaluated. It is rejected when it is applied, and the
//    changes of all later commands would build on its own.
import type { Evaluator } from '@lolraft/raft-core/internal';
import { beginsFrame } from '../frame.js';

/** @param serves whether the group serves the keys of a command, as far as it has applied its log. */
export function shardEvaluator(app: Evaluator, serves: (payload: Uint8Array) => boolean): Evaluator {
  /** The position of the last order that this node has appended. */
  let [term, index] = [0, 0];
  return {
    evaluate: (payload, slot) => {
      if (beginsFrame(payload)) {
        ({ term, index } = slot);
        return payload;
      }
      if (slot.term === term && slot.appliedIndex < index) return undefined;
      return serves(payload) ? app.evaluate(payload, slot) : app.placeholder(payload);
    },
    placeholder: (payload) => (beginsFrame(payload) ? payload : app.placeholder(payload)),
    responseToCaller: (at) => app.responseToCaller?.(at),
    endBatch: (lastIndex) => {
      index = Math.min(index, lastIndex);
      app.endBatch(lastIndex);
    },
  };
}
