// The files of a restore, and the small ones of a data directory, are in a temporary folder. The calls complete at
// once, because the kernel cannot wait for real I/O. Import it before the product.
import fs from 'node:fs';
import net from 'node:net';
import { Readable } from 'node:stream';
import { runtime } from './current.js';

type Content = string | Uint8Array | Iterable<Uint8Array> | AsyncIterable<Uint8Array>;
type Functions = Record<string, ((...parameters: unknown[]) => unknown) | undefined>;

const forbidden = (name: string) => (): never => {
  throw runtime().forbid(`${name} is not simulated`);
};

async function write(fd: number, content: Content): Promise<void> {
  const chunks = typeof content === 'string' || content instanceof Uint8Array ? [content] : content;
  for await (const chunk of chunks) fs.writeFileSync(fd, chunk);
}

/** The part of a `FileHandle` that the product uses. */
async function open(file: string, flags = 'r', mode?: number): Promise<object> {
  const fd = fs.openSync(file, flags, mode);
  const close = async (): Promise<void> => fs.closeSync(fd);
  const sync = (): Promise<void> => Promise.resolve();
  return {
    fd,
    sync,
    datasync: sync,
    close,
    [Symbol.asyncDispose]: close,
    stat: async () => fs.fstatSync(fd),
    writeFile: (content: Content) => write(fd, content),
    read: async (buffer: Uint8Array, offset: number, length: number, position: number) => ({
      buffer,
      bytesRead: fs.readSync(fd, buffer, offset, length, position),
    }),
  };
}

async function writeFile(file: string | { readonly fd: number }, content: Content, { flag = 'w' } = {}): Promise<void> {
  if (typeof file !== 'string') return write(file.fd, content);
  const fd = fs.openSync(file, flag);
  await write(fd, content).finally(() => fs.closeSync(fd));
}

function* read(file: string, { start = 0, end = Infinity } = {}): Generator<Buffer> {
  yield fs.readFileSync(file).subarray(start, end + 1);
}

for (const [name, value] of Object.entries(fs.promises)) {
  const call = (fs as unknown as Functions)[`${name}Sync`] ?? forbidden(`fs.${name}`);
  if (typeof value === 'function')
    Object.assign(fs.promises, { [name]: async (...parameters: unknown[]) => call(...parameters) });
}
Object.assign(fs.promises, { open, writeFile });

for (const name of ['open', 'read', 'readFile', 'write', 'writeFile', 'fsync', 'fdatasync', 'watch'])
  Object.assign(fs, { [name]: forbidden(`fs.${name}`) });
Object.assign(fs, {
  createReadStream: (file: string, range?: object) => Readable.from(read(file, range)),
  // A simulated crash loses no file.
  fsyncSync: () => undefined,
  fdatasyncSync: () => undefined,
});

net.Socket.prototype.connect = forbidden('a socket');
net.Server.prototype.listen = forbidden('a server');
