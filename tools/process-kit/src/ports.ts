import { randomInt } from 'node:crypto';
import { connect, createServer, type Server } from 'node:net';

// All ports are below the ephemeral range, so that no outgoing connection takes the port of a stopped node. A peer that
// dials the node could otherwise connect to itself.
/** The ports to use first: above those that `fetch` refuses, below those of the compatibility data and `npm start`. */
const PREFERRED = { from: 10_100, to: 14_700 };
/** The ports for runs that use up the preferred ones. */
const SPARE = { from: 15_000, to: 32_000 };
const BLOCK_SIZE = 100;

/** The unused ports of a block that this process owns. */
interface Block {
  next: number;
  readonly end: number;
}

let current: Promise<Block> | undefined;

/** Resolves to undefined if the port is taken. */
function listen(port: number): Promise<Server | undefined> {
  return new Promise((resolve, reject) => {
    const server = createServer((socket) => socket.destroy());
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE' || error.code === 'EACCES') resolve(undefined);
      else reject(error);
    });
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => resolve(server));
  });
}

async function isFree(port: number): Promise<boolean> {
  const server = await listen(port);
  await server?.[Symbol.asyncDispose]();
  return server !== undefined;
}

/** A process owns a block by listening on its first port. The system releases it however the process ends. */
async function claimBlock(): Promise<Block> {
  for (const { from, to } of [PREFERRED, SPARE]) {
    const blocks = (to - from) / BLOCK_SIZE;
    const offset = randomInt(blocks);
    for (let i = 0; i < blocks; i++) {
      const first = from + ((offset + i) % blocks) * BLOCK_SIZE;
      const claim = await listen(first);
      if (claim === undefined) continue;
      claim.unref();
      return { next: first + 1, end: first + BLOCK_SIZE };
    }
  }
  throw new Error('all blocks of ports are taken');
}

/** The first of `count` consecutive free loopback ports. No other caller gets them, even in another process. */
export async function freePortRange(count: number): Promise<number> {
  if (count >= BLOCK_SIZE) throw new RangeError(`a range has at most ${BLOCK_SIZE - 1} ports, not ${count}`);
  for (;;) {
    const claimed = (current ??= claimBlock());
    const block = await claimed;
    const first = block.next;
    block.next += count;
    if (block.next > block.end) {
      if (current === claimed) current = undefined;
      continue;
    }
    const free = await Promise.all(Array.from({ length: count }, (_, i) => isFree(first + i)));
    if (free.every(Boolean)) return first;
  }
}

/** A free loopback port. See `freePortRange`. */
export function freePort(): Promise<number> {
  return freePortRange(1);
}

/** Whether a loopback port accepts connections. */
export function isListening(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1');
  return new Promise<boolean>((resolve) => {
    socket.once('connect', () => resolve(true)).once('error', () => resolve(false));
  }).finally(() => socket.destroy());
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

/**
 * A host that the system resolves to 127.0.0.1, but that lol does not take for loopback. With it, a test gets the
 * rule for ports beyond loopback, and opens no port to the network.
 */
export const DISGUISED_LOOPBACK = '127.1';
