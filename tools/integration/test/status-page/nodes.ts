import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { isListening, ProcessCluster } from '@lolraft/tool-process-kit';
import { bin } from '../support/shell.js';

/** The processes n1, n2 and so on, which are ready once they listen for HTTP. */
export class Nodes extends ProcessCluster {
  static plan(count: number, scheme?: string): Promise<Nodes> {
    const nodes = new Nodes({ scheme, isReady: ({ httpPort }) => isListening(httpPort) });
    return nodes.add(...Array.from({ length: count }, (_, i) => `n${i + 1}`));
  }

  get ids(): string[] {
    return this.nodes.map(({ id }) => id);
  }

  url(id: string, route = '/status'): string {
    return `http://127.0.0.1:${this.node(id).httpPort}${route}`;
  }

  async serve(program: 'kvs' | 'lock', flags: readonly string[], ids = this.ids): Promise<void> {
    const start = (id: string): Promise<void> =>
      this.start(id, this.serveCommand(bin(program), id, '--http-listen', String(this.node(id).httpPort), ...flags));
    await Promise.all(ids.map(start));
  }

  async run(program: 'kvs' | 'raftctl', id: string, ...args: string[]): Promise<void> {
    await promisify(execFile)(process.execPath, [bin(program), ...args, '--endpoints', this.node(id).address]);
  }
}
