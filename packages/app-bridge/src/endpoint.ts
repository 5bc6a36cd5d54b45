import { randomBytes } from 'node:crypto';
import { chmod, lstat, mkdir, mkdtemp, rm, unlink } from 'node:fs/promises';
import net from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { InvalidArgumentError, StorageLockedError, UnavailableError } from '@lolraft/raft-core';

/**
 * Where apps connect: a Unix domain socket, or TCP on loopback for systems without those. The folder of `path` must be
 * private to this user, and is created if it is missing. Without a path, the socket is in a new temporary folder.
 */
export type ListenOption =
  | { readonly type: 'unix'; readonly path?: string }
  | { readonly type: 'tcp'; readonly port?: number };

export interface Endpoint {
  /** The address that is passed to apps: `unix:/path` or `tcp:127.0.0.1:port`. */
  readonly address: string;
  close(): Promise<void>;
}

/** The longest path that fits `sockaddr_un` on all systems, leaving one byte for the terminating zero. */
const MAX_PATH_BYTES = 103;

function codeOf(error: unknown): string | undefined {
  return (error as NodeJS.ErrnoException).code;
}

function listen(server: net.Server, options: net.ListenOptions): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen({ ...options, exclusive: true }, () => {
      server.off('error', reject);
      resolve();
    });
  });
}

function closeServer(server: net.Server): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => {
      resolve();
    });
  });
}

/** Whether a process listens on the socket. */
function isListening(socketPath: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = net.connect(socketPath);
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', () => {
      resolve(false);
    });
  });
}

/** @throws {InvalidArgumentError} if other users have access to the folder. */
async function ensurePrivateFolder(folder: string): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const { mode, uid } = await lstat(folder);
  const user = process.getuid?.();
  if (user === undefined) return;
  if (uid !== user) throw new InvalidArgumentError(`the folder ${folder} of the app's socket belongs to another user`);
  if ((mode & 0o077) !== 0)
    throw new InvalidArgumentError(
      `the folder ${folder} of the app's socket is open to others (mode ${(mode & 0o777).toString(8)}): it must be 700`,
    );
}

/** Removes the socket file of a killed node. @throws {StorageLockedError} if another node listens on it. */
async function removeStaleSocket(socketPath: string): Promise<void> {
  try {
    if (!(await lstat(socketPath)).isSocket())
      throw new InvalidArgumentError(`${socketPath} already exists, and is not a socket`);
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return;
    throw error;
  }
  if (await isListening(socketPath)) throw new StorageLockedError(`another node listens at ${socketPath}`);
  await unlink(socketPath);
}

async function listenUnix(server: net.Server, requestedPath: string | undefined): Promise<Endpoint> {
  if (requestedPath !== undefined) return listenAt(server, requestedPath);
  const folder = await mkdtemp(path.join(tmpdir(), 'lol-app-'));
  const remove = (): Promise<void> => rm(folder, { recursive: true, force: true });
  try {
    const endpoint = await listenAt(server, path.join(folder, 'app.sock'));
    return { address: endpoint.address, close: () => endpoint.close().then(remove) };
  } catch (error) {
    await remove();
    throw error;
  }
}

async function listenAt(server: net.Server, requestedPath: string): Promise<Endpoint> {
  const socketPath = path.resolve(requestedPath);
  if (Buffer.byteLength(socketPath) > MAX_PATH_BYTES)
    throw new InvalidArgumentError(`the path ${socketPath} is over ${MAX_PATH_BYTES} bytes, too long for a socket`);
  await ensurePrivateFolder(path.dirname(socketPath));
  await removeStaleSocket(socketPath);
  await listen(server, { path: socketPath });
  // Until this call, the folder's mode protects the socket.
  await chmod(socketPath, 0o600);
  return {
    address: `unix:${socketPath}`,
    close: () => closeServer(server),
  };
}

async function listenTcp(server: net.Server, port: number): Promise<Endpoint> {
  await listen(server, { host: '127.0.0.1', port });
  const { port: boundPort } = server.address() as net.AddressInfo;
  return { address: `tcp:127.0.0.1:${boundPort}`, close: () => closeServer(server) };
}

/** @throws {RaftError} that says what to do. */
export async function openEndpoint(server: net.Server, option: ListenOption): Promise<Endpoint> {
  try {
    return option.type === 'unix' ? await listenUnix(server, option.path) : await listenTcp(server, option.port ?? 0);
  } catch (error) {
    const code = codeOf(error);
    if (code === undefined || !/^E[A-Z]+$/.test(code)) throw error;
    throw new UnavailableError(`cannot listen for apps: ${(error as Error).message}`, 'not_applied', error);
  }
}

/** 128 random bits as hexadecimal digits. */
export function randomToken(): string {
  return randomBytes(16).toString('hex');
}
