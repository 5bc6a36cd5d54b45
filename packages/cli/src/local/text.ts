import type { LocalCluster, LocalNode } from './local-cluster.js';

/** The time of day, to the millisecond. */
export function clock(now = new Date()): string {
  const two = (n: number): string => String(n).padStart(2, '0');
  const milliseconds = String(now.getMilliseconds()).padStart(3, '0');
  return `${two(now.getHours())}:${two(now.getMinutes())}:${two(now.getSeconds())}.${milliseconds}`;
}

export function seconds(milliseconds: number): string {
  return milliseconds < 1000 ? `${milliseconds.toFixed(0)} ms` : `${(milliseconds / 1000).toFixed(2)} s`;
}

export function nodeCount(count: number): string {
  return count === 1 ? 'one node' : `${count} nodes`;
}

/** Each node's process, address, role and term. */
export function nodeTable(nodes: readonly LocalNode[]): string {
  const rows = [
    ['node', 'process', 'address', 'role', 'term'],
    ...nodes.map(({ id, address, process, status }) => [
      id,
      String(process?.pid ?? '-'),
      address,
      process === undefined ? 'gone' : (status?.role ?? 'silent'),
      String(status?.term ?? '-'),
    ]),
  ];
  const widths = rows.reduce<number[]>((max, row) => row.map((cell, i) => Math.max(max[i] ?? 0, cell.length)), []);
  return rows
    .map((row) => `  ${row.map((cell, i) => cell.padEnd((widths[i] ?? 0) + 2)).join('')}`.trimEnd())
    .join('\n');
}

/** Lists the page of every node, because the user is about to kill one of them. */
export function statusPageList({ nodes, statusPages }: LocalCluster): string {
  const lines = statusPages.map((url, i) => `  ${url}   (${nodes[i]?.id ?? ''})`);
  return `Open a status page in a browser. Each shows the whole cluster:\n\n${lines.join('\n')}`;
}

export function killLine(node: LocalNode): string {
  return `${process.platform === 'win32' ? 'taskkill /f /pid' : 'kill -9'} ${String(node.process?.pid)}`;
}

function forPowerShell(line: string): string {
  // PowerShell drops a bare `--` from the arguments of npx.ps1.
  return line.replace(/^export (\w+)=(\S+)/, "$$env:$1='$2'").replace(/^npx /, 'npx.cmd ');
}

/** Instructions for the user to follow in another terminal, in the project folder. */
export function instructions(cluster: LocalCluster): string {
  const { app, leader, endpoints } = cluster;
  const takeover = endpoints.length < 3 ? ': too few are left to go on' : '; another one takes over';
  const isWindows = process.platform === 'win32';
  const lines = [
    ...app.lines(endpoints).map((line) => (isWindows ? forPowerShell(line) : line)),
    ...(leader === undefined ? [] : [`${killLine(leader).padEnd(32)} # kill the leader, ${leader.id}${takeover}`]),
  ].map((line) => `  ${line}`);
  const keys = process.stdin.isTTY ? 'r restarts nodes that are gone; q or Ctrl-C ends all.' : 'Ctrl-C ends all.';
  const terminal = isWindows ? 'PowerShell window' : 'terminal';
  return `Paste into another ${terminal}, in this folder:\n\n${lines.join('\n')}\n\n${keys}`;
}
