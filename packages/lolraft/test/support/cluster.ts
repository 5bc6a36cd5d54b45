import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { freePorts, until } from '@lolraft/tool-process-kit';
import { afterEach, beforeEach } from 'mocha';
import { RaftError, start, type App, type AppNode, type NodeOptions } from '../../src/index.js';

/** Addresses of `ids` at ports that were free a moment ago. */
export async function freeMembers(ids: readonly string[]): Promise<Record<string, string>> {
  const ports = await freePorts(ids.length);
  return Object.fromEntries(ids.map((id, i) => [id, `ws://127.0.0.1:${ports[i]}`]));
}

/** The error with which a call rejects. */
export async function failure(call: Promise<unknown>): Promise<RaftError> {
  const error: unknown = await call.then(
    () => new Error('the call succeeded'),
    (reason: unknown) => reason,
  );
  if (error instanceof RaftError) return error;
  throw error;
}

/** Starts nodes in a folder for each test, and closes them after it. Call it inside of `describe`. */
export function testNodes(): TestNodes {
  const nodes = new TestNodes();
  beforeEach(() => {
    nodes.folder = mkdtempSync(path.join(tmpdir(), 'lolraft-'));
    nodes.lines = [];
  });
  afterEach(async () => {
    await Promise.all(nodes.started.splice(0).map((node) => node.close()));
    rmSync(nodes.folder, { recursive: true, force: true });
  });
  return nodes;
}

class TestNodes {
  folder = '';
  /** All that the nodes have logged. */
  lines: string[] = [];
  readonly started: { close(): Promise<void> }[] = [];

  /** By default the only node of its cluster, on a free port. */
  async start<A extends App>(app: A, options: Partial<NodeOptions> = {}): Promise<AppNode<A>> {
    const { id = 'n1' } = options;
    const node = await start({
      ...{ id, cluster: 'test', members: { n1: 'ws://127.0.0.1:0' }, folder: path.join(this.folder, id), app },
      ...{ endOnSignals: false, log: (line: string) => void this.lines.push(line), ...options },
    });
    this.started.push(node);
    return node;
  }

  hasLogged(text: string): boolean {
    return this.lines.some((line) => line.includes(text));
  }

  async logged(text: string): Promise<void> {
    await until(() => this.hasLogged(text), `a line with "${text}"`);
  }
}
