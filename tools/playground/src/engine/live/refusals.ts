import { type Action, MAX_VALUE, type NodeActionType, type NodeName } from '../../model.js';
import { findNode, type NodeState, type State } from '../recording/state.js';

/** Says why an action is impossible in a state. Returns undefined if it is possible. */
export function refusalOf(state: State, action: Action): string | undefined {
  if (state.violation !== undefined) return 'An invariant is broken. Go back first.';
  if (action.type === 'healAll') return unless(state.cuts.length > 0, 'No link is cut.');
  if (action.type === 'drop') {
    const message = state.messages.find(({ id }) => id === action.message);
    if (message === undefined) return 'That message is no longer on its way.';
    return unless(message.canDrop, 'Only messages between nodes can be dropped.');
  }
  if ('a' in action) return linkRefusal(state, action.type, action.a, action.b);
  if (action.type === 'write' && !(Number.isInteger(action.value) && action.value >= 0 && action.value <= MAX_VALUE))
    return `The value must be an integer from 0 to ${MAX_VALUE}.`;
  if (action.node === undefined) return undefined;
  const node = findNode(state, action.node);
  if (node === undefined || (node.status === 'spare' && action.type !== 'add')) return absence(state, action.node);
  return action.type === 'write' || action.type === 'read' ? undefined : nodeRefusal(state, action.type, node);
}

function unless(isPossible: boolean, refusal: string): string | undefined {
  return isPossible ? undefined : refusal;
}

function absence(state: State, id: NodeName): string | undefined {
  const node = findNode(state, id);
  return node === undefined
    ? `There is no node ${id}.`
    : unless(node.status !== 'spare', `${id} is a spare. Add it first.`);
}

function isCut({ cuts }: State, a: NodeName, b: NodeName): boolean {
  return cuts.some(({ from, to }) => from === a && to === b);
}

function linkRefusal(state: State, type: 'cut' | 'heal', a: NodeName, b: NodeName): string | undefined {
  const invalid = absence(state, a) ?? absence(state, b) ?? unless(a !== b, 'A link needs two different nodes.');
  if (type === 'cut') return invalid ?? unless(!isCut(state, a, b), 'That link is already cut.');
  return invalid ?? unless(isCut(state, a, b), 'That link is not cut.');
}

function nodeRefusal(state: State, type: NodeActionType, node: NodeState): string | undefined {
  const { id, status, membership } = node;
  const notRunning = unless(status === 'running', `${id} is ${status}.`);
  const removed = unless(!node.wasRemoved, `${id} was removed, and its disk cannot be used again.`);
  const others = state.nodes.filter((other) => other !== node && other.status !== 'spare');
  switch (type) {
    case 'kill':
      return unless(status !== 'down', `${id} is already down.`);
    case 'restart':
      return removed;
    case 'pause':
      return notRunning;
    case 'resume':
      return unless(status === 'paused', `${id} is not paused.`);
    case 'timeout':
      return notRunning ?? unless(node.timer !== undefined, `${id} has no election timer running.`);
    case 'snapshot':
      return notRunning ?? unless(node.commit > (node.snapshot?.index ?? 0), `${id} has no new committed entry.`);
    case 'isolate':
      return unless(
        others.some((other) => !isCut(state, id, other.id)),
        `${id} is already isolated.`,
      );
    case 'reconnect':
      return unless(
        others.some((other) => isCut(state, id, other.id)),
        `No link of ${id} is cut.`,
      );
    case 'wipe':
      return removed ?? unless(node.disk === 'bound' && node.lastIndex > 0, `${id} has no data of a member to lose.`);
    case 'replace':
      return unless(node.disk === 'lost', `${id} has not lost its disk.`);
    case 'add':
      return removed ?? unless(membership !== 'voter', `${id} is already a voter.`);
    case 'remove':
      if (membership === 'none') return `${id} is not a member.`;
      return unless(
        others.some((other) => other.membership === 'voter'),
        `${id} is the last voter.`,
      );
  }
}
