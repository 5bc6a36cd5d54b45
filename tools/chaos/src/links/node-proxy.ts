import { LinkProxy, type ProxiedConnection } from '@lolraft/raft-testkit/link';
import type { Links } from './links.js';

/** The maximum size of the HTTP upgrade request. */
const MAX_HEAD_BYTES = 16 * 1024;
const END_OF_HEAD = '\r\n\r\n';
const NODE = /^user-agent: lol \(node ([\w-]+)\)\r?$/im;

/** Which node dials, by the head of its HTTP request; undefined for a client. */
export function diallerOf(head: string): string | undefined {
  return NODE.exec(head)?.[1];
}

/**
 * Starts a proxy on `port` for the node at the port `target`. It forwards bytes as the link states allow. Each
 * direction follows its own link, no matter which side dialled.
 */
export async function startNodeProxy(node: string, port: number, target: number, links: Links): Promise<LinkProxy> {
  const heads = new WeakMap<ProxiedConnection, string>();
  const update = (connection: ProxiedConnection): void => {
    const dialler = diallerOf(heads.get(connection) ?? '');
    const [up, down] = [links.state(dialler, node), links.state(node, dialler)];
    if (up === 'broken' || down === 'broken') connection.cut();
    connection.hold('up', up === 'held');
    connection.hold('down', down === 'held');
  };
  const proxy = await LinkProxy.start(`127.0.0.1:${target}`, {
    port,
    onUpload(bytes, connection) {
      const head = heads.get(connection) ?? '';
      if (head.includes(END_OF_HEAD) || head.length > MAX_HEAD_BYTES) return;
      heads.set(connection, head + Buffer.from(bytes).toString('latin1'));
      update(connection);
    },
  });
  links.onChange(() => proxy.open.forEach(update));
  return proxy;
}
