import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { DeclaredApp } from '@lolraft/app';
import { afterEach, beforeEach } from 'mocha';
import { type DeclaredNode, type DevStartOptions, start } from '../../src/index.js';

/** A new development folder for each test of the suite, and the nodes in it. */
export class Laptop {
  folder = '';
  lines: string[] = [];
  readonly #nodes: AsyncDisposable[] = [];

  constructor() {
    beforeEach(() => {
      this.folder = path.join(mkdtempSync(path.join(tmpdir(), 'lol-dev-')), 'data');
      this.lines = [];
    });
    afterEach(async () => {
      for (const node of this.#nodes.splice(0)) await node[Symbol.asyncDispose]();
      rmSync(path.dirname(this.folder), { recursive: true, force: true });
    });
  }

  async start<A extends DeclaredApp>(app: A, options?: Partial<DevStartOptions<A>>): Promise<DeclaredNode<A>> {
    const node = await start({ app, dev: true, folder: this.folder, log: (line) => this.lines.push(line), ...options });
    this.#nodes.push(node);
    return node;
  }
}
