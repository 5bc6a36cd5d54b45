import { createServer } from 'node:net';

// Below the ephemeral port range, so that no outgoing connection takes a node's port while the node restarts.
const LOWEST = 15_000;
const HIGHEST = 32_000;
const TRIES = 200;

export const LOOPBACK = '127.0.0.1';

/** Whether the port can be bound now. */
export function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => {
      resolve(false);
    });
    server.listen({ port, host: LOOPBACK, exclusive: true }, () => {
      server.close(() => {
        resolve(true);
      });
    });
  });
}

/** The first of `count` consecutive free ports. */
export async function findFreePorts(count: number): Promise<number> {
  for (let i = 0; i < TRIES; i++) {
    const base = LOWEST + Math.floor(Math.random() * (HIGHEST - LOWEST - count));
    const free = await Promise.all(Array.from({ length: count }, (_, n) => isFree(base + n)));
    if (free.every(Boolean)) return base;
  }
  throw new Error(`no ${count} consecutive free ports were found between ${LOWEST} and ${HIGHEST}`);
}

/** The port that client commands use if no endpoints are specified. */
const DEFAULT_PORT = 7_001;

/** The first of `count` consecutive free ports, starting at the default port if possible. */
export async function findUsualPorts(count: number, usual = DEFAULT_PORT): Promise<number> {
  const free = await Promise.all(Array.from({ length: count }, (_, n) => isFree(usual + n)));
  return free.every(Boolean) ? usual : findFreePorts(count);
}

const USUAL_HTTP_PORT = 9_464;

/** The first of consecutive free HTTP ports, one for each node. The nodes' own ports are not bound yet. */
export async function findHttpPorts(nodes: readonly { readonly port: number }[], isUsual: boolean): Promise<number> {
  const count = nodes.length;
  const base = await (isUsual ? findUsualPorts(count, USUAL_HTTP_PORT) : findFreePorts(count));
  return nodes.some(({ port }) => port >= base && port < base + count) ? findHttpPorts(nodes, false) : base;
}
