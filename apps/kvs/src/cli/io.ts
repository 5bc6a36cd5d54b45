import { isUtf8 } from 'node:buffer';
import { open } from 'node:fs/promises';
import { bytesToJson, type JsonBytes, LocalFileError } from '@lolraft/cli';
import { commandProcess } from '@lolraft/cli/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { argumentBytes } from './argument-bytes.js';

/** How keys and values are written on the command line and printed. */
export type Encoding = 'utf8' | 'hex' | 'base64';

/** @throws {InvalidArgumentError} if the text is invalid in this encoding, or its original bytes are lost. */
export function decodeText(text: string, encoding: Encoding, what: string): Uint8Array {
  const bytes = encoding === 'utf8' ? argumentBytes(text, what) : Buffer.from(text, encoding);
  const pattern =
    encoding === 'hex' ? /^([0-9a-f]{2})*$/i : encoding === 'base64' ? /^[A-Za-z0-9+/]*={0,2}$/ : undefined;
  const isTruncated = encoding === 'base64' && text.replace(/=+$/, '').length % 4 === 1;
  if (isTruncated || (pattern !== undefined && !pattern.test(text)))
    throw new InvalidArgumentError(`${what} is not valid ${encoding}`);
  return new Uint8Array(bytes);
}

export function encodeText(bytes: Uint8Array, encoding: Encoding): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString(encoding);
}

/** Reads all of standard input. @throws {InvalidArgumentError} if it has more than `limit` bytes. */
export async function readStdin(limit: number): Promise<Uint8Array> {
  return readAll(commandProcess().stdin, 'standard input', limit);
}

/** Reads a file of at most `limit` bytes. @throws {LocalFileError} if it cannot be read. */
export async function readValueFile(file: string, limit: number): Promise<Uint8Array> {
  const failed = (error: unknown): never => {
    throw new LocalFileError(`${file} cannot be read`, error);
  };
  const handle = await open(file).catch(failed);
  try {
    return await readAll(handle.createReadStream(), file, limit);
  } catch (error) {
    if (error instanceof InvalidArgumentError) throw error;
    return failed(error);
  } finally {
    await handle.close();
  }
}

async function readAll(source: AsyncIterable<unknown>, what: string, limit: number): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of source) {
    const bytes = chunk as Buffer;
    size += bytes.length;
    if (size > limit) throw new InvalidArgumentError(`${what} has more than ${String(limit)} bytes`);
    chunks.push(bytes);
  }
  return new Uint8Array(Buffer.concat(chunks));
}

/** Writes the bytes and a newline to standard output, with backpressure. */
export async function printBytes(...parts: readonly Uint8Array[]): Promise<void> {
  await printRaw(Buffer.concat([...parts, NEWLINE]));
}

/** Like `printBytes`, without the newline. */
export async function printRaw(bytes: Uint8Array): Promise<void> {
  const { stdout } = commandProcess();
  if (stdout.write(bytes)) return;
  await new Promise<void>((resolve) => stdout.once('drain', resolve));
}

/** Whether the bytes are binary, by the rule of `grep` and `git`. A trailing newline would corrupt binary output. */
export function isBinary(bytes: Uint8Array): boolean {
  return bytes.includes(0);
}

const NEWLINE = Buffer.from('\n');
/** The separator between a key and its value. */
export const TAB = Buffer.from('\t');

/** Bytes for display: unchanged, unless the user chose hex or base64. */
export function displayBytes(bytes: Uint8Array, encoding: Encoding): Uint8Array {
  return encoding === 'utf8' ? bytes : Buffer.from(encodeText(bytes, encoding));
}

/** Bytes for JSON: a string in the chosen encoding, or an object with base64 for invalid UTF-8. */
export function jsonBytes(bytes: Uint8Array, encoding: Encoding): JsonBytes {
  return encoding === 'utf8' ? bytesToJson(bytes) : encodeText(bytes, encoding);
}

/** Bytes for use within a message: text in the chosen encoding, or base64 for invalid UTF-8. */
export function inlineText(bytes: Uint8Array, encoding: Encoding): string {
  return encoding === 'utf8' && !isUtf8(bytes) ? `base64 ${encodeText(bytes, 'base64')}` : encodeText(bytes, encoding);
}
