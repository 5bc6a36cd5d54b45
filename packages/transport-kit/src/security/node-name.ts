import type { ClusterId, NodeId } from '@lolraft/raft-core';
import { InvalidArgumentError, nodeId } from '@lolraft/raft-core/client/internal';

/** The default pattern of a node's name in its certificate. */
export const DEFAULT_NODE_NAME = 'URI:lol://node/{node}';

/**
 * Maps between node ids and certificate names by a pattern, such as `URI:lol://prod/node/{node}`,
 * `DNS:{node}.lol.example` or `CN:{node}`. `{cluster}` stands for the cluster id.
 */
export class NodeName {
  readonly #before: string;
  readonly #after: string;

  /** @throws {InvalidArgumentError} if the pattern is malformed or cannot distinguish nodes. */
  constructor(pattern: string, cluster: ClusterId) {
    const parts = pattern.replaceAll('{cluster}', cluster).split('{node}');
    const [before = '', after = ''] = parts;
    if (parts.length !== 2 || !/^(URI|DNS|CN):/.test(before) || /[{}]/.test(before + after))
      throw new InvalidArgumentError(
        `the node name ${JSON.stringify(pattern)} is not valid: expected URI:, DNS: or CN:, and {node} in it once`,
      );
    this.#before = before;
    this.#after = after;
  }

  /** The name that the certificate of this node has to carry. */
  of(node: NodeId): string {
    return `${this.#before}${node}${this.#after}`;
  }

  /** The node id in a name; undefined if the name does not match the pattern. */
  nodeOf(name: string): NodeId | undefined {
    if (name.length <= this.#before.length + this.#after.length) return undefined;
    if (!name.startsWith(this.#before) || !name.endsWith(this.#after)) return undefined;
    try {
      return nodeId(name.slice(this.#before.length, name.length - this.#after.length));
    } catch (error) {
      if (error instanceof InvalidArgumentError) return undefined;
      throw error;
    }
  }
}
