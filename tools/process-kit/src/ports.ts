import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

// Below the ephemeral port range, so that no outgoing connection takes the port of a stopped node. A peer that dials
// the node could otherwise connect to itself.
const LOWEST = 15_000;
const HIGHEST = 32_000;

const allocated = new Set<number>();

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => {
      resolve(false);
    });
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => server.close(() => resolve(true)));
  });
}

/** A free loopback port. Never returns the same port twice. */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = LOWEST + Math.floor(Math.random() * (HIGHEST - LOWEST));
    if (allocated.has(port)) continue;
    allocated.add(port);
    if (await isFree(port)) return port;
  }
}

/** The first of `count` consecutive free loopback ports. */
export async function freePortRange(count: number): Promise<number> {
  for (;;) {
    const first = await freePort();
    const others = Array.from({ length: count - 1 }, (_, i) => first + 1 + i);
    if (others.some((port) => allocated.has(port))) continue;
    if (!(await Promise.all(others.map(isFree))).every(Boolean)) continue;
    for (const port of others) allocated.add(port);
    return first;
  }
}

/** Distinct free loopback ports. */
export async function freePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  while (ports.length < count) ports.push(await freePort());
  return ports;
}

/**
 * A loopback address that no other listener is likely to have, so that a port which the system chooses there stays free
 * after its listener has closed. Only Linux has more than one loopback address.
 */
export function privateLoopback(): string {
  return process.platform === 'linux' ? `127.${randomInt(1, 255)}.${randomInt(256)}.${randomInt(1, 255)}` : '127.0.0.1';
}
