import type { Frame, NodeName, NodeView } from '../../model.js';

export interface NodeState extends Omit<NodeView, 'actions'> {
  /** Whether the configuration binds this node's disk, a disk that it has lost, or none. */
  readonly disk: 'bound' | 'lost' | 'unbound';
  readonly wasRemoved: boolean;
}

/** What is visible of a cluster from the time `at` until its next change. */
export interface State extends Pick<Frame, 'messages' | 'cuts' | 'requests' | 'events' | 'violation'> {
  readonly at: number;
  readonly nodes: readonly NodeState[];
}

export function findNode({ nodes }: State, id: NodeName): NodeState | undefined {
  return nodes.find((node) => node.id === id);
}

/** Returns `previous` if `next` is deeply equal to it, so that consecutive states share their memory. */
export function reuse<T>(previous: T | undefined, next: T): T {
  return previous !== undefined && isEqual(previous, next) ? previous : next;
}

/** For plain data whose objects have fixed keys. */
function isEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((item, i) => isEqual(item, b[i]));
  for (const key in a) if (!isEqual(a[key as keyof object], b[key as keyof object])) return false;
  return true;
}
