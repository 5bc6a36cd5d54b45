import type { Cluster } from './cluster.js';

/** An entry as `raftctl log dump` shows it. */
export interface StoredEntry {
  readonly index: number;
  readonly kind: string;
  readonly payload: string | { readonly base64: string };
  /** The decoded entry of a declared app: a command, or an entry that its leader has written. */
  readonly app?: { readonly name?: string; readonly input?: unknown; readonly operation?: { readonly type: string } };
}

/** The first byte of a report of the comparison of replicas. */
const REPORT = 3;

/** The values in the output of a command that prints JSON on each line. */
export function jsonLines<T>(output: string): T[] {
  return output.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line) as T]));
}

/** The log of one group in a node's directory. */
export async function storedLog(cluster: Cluster, id: string, group = 'main'): Promise<StoredEntry[]> {
  const { dataDir } = cluster.servers.node(id);
  return jsonLines(await cluster.run('raftctl', ['log', 'dump', dataDir, '--group', group, '--payload', '--json']));
}

export function isReport({ kind, payload }: StoredEntry): boolean {
  const bytes = typeof payload === 'string' ? Buffer.from(payload) : Buffer.from(payload.base64, 'base64');
  return kind === 'no-op' && bytes[0] === REPORT;
}
