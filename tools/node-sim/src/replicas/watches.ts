import { textOf, WatchCheck } from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';
import { hasStopped, type Node, ROWS, request } from './cluster.js';
import { Violation } from '../world/world.js';

const QUERIES = [ROWS, request('query', 'row', 5), request('query', 'from', 3), request('query', 'before', 8)];

/** The watches of one run of a node. */
export class Watches {
  readonly #node: Node;
  readonly #fail: (violation: Error) => void;
  /** The last result of each open watch. */
  readonly #results = new Map<Uint8Array, string | undefined>();

  constructor(node: Node, fail: (violation: Error) => void) {
    this.#node = node;
    this.#fail = fail;
    const checks = QUERIES.map((query) => new WatchCheck(node.replica, query));
    node.host.events.on('batchApplied', () => {
      for (const message of checks.flatMap((check) => check.run() ?? []))
        fail(new Violation(`missed change: ${node.id}: ${message}`));
    });
  }

  /** Whether each watch has the result that its query gives now. */
  get areCurrent(): boolean {
    const { process, replica } = this.#node;
    return QUERIES.every(
      (query) => this.#results.get(query) === textOf(process.peek(() => replica.app.query(query)) as Uint8Array),
    );
  }

  /** Opens the watches that are not open. */
  open(): void {
    const node = this.#node;
    for (const query of QUERIES.filter((each) => !this.#results.has(each))) {
      this.#results.set(query, undefined);
      const release = node.replica.watches.watch(query, {
        result: (value) => {
          if (hasStopped(node)) this.#fail(new Violation(`stopped node serves a watch: ${node.id}`));
          this.#results.set(query, textOf(value));
        },
        failed: (error) => {
          if (error instanceof AppError) this.#fail(error);
          this.#results.delete(query);
          release();
        },
      });
    }
  }
}
