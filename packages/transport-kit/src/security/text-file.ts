import { appendFileSync, existsSync, readFileSync, statSync } from 'node:fs';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';

function encodingOf(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  const mark = Buffer.from(bytes.subarray(0, 2)).toString('hex');
  return mark === 'fffe' ? 'utf-16le' : mark === 'feff' ? 'utf-16be' : 'utf-8';
}

/**
 * Decodes UTF-8 with or without a byte-order mark, or UTF-16 with one. Normalizes line endings to `\n`.
 * @throws {InvalidArgumentError} if the bytes are not text.
 */
export function decodeText(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  const text = new TextDecoder(encoding).decode(bytes);
  if (text.includes('\0'))
    throw new InvalidArgumentError(
      'it is not UTF-8 text, but binary, or UTF-16 without a byte-order mark: save it as UTF-8',
    );
  return text.replaceAll(/\r\n?/g, '\n');
}

/** Trims a file name, unless the untrimmed file exists. Env files often leave trailing spaces or carriage returns. */
export function fileNamed(file: string): string {
  return file === file.trim() || existsSync(file) ? file : file.trim();
}

/**
 * Reads the text file that a setting names.
 * @param name Describes the file in the error message.
 * @throws {InvalidArgumentError}
 */
export function readTextFile(file: string, name = file): string {
  try {
    return decodeText(readFileSync(fileNamed(file)));
  } catch (error) {
    throw new InvalidArgumentError(`${name} cannot be read: ${errorMessage(error)}`);
  }
}

/** Appends a line to a text file, in the file's encoding. `mode` applies to a new file. @throws file system errors. */
export function appendLine(file: string, line: string, mode: number): void {
  appendMadeLine(file, mode, () => line);
}

/**
 * As `appendLine`, for a line that depends on the text of the file.
 * @param check Gets the text that a reader would find afterwards. If it throws, nothing is written.
 */
export function appendMadeLine(
  file: string,
  mode: number,
  makeLine: (text: string) => string,
  check?: (text: string) => unknown,
): void {
  // Nothing is read back from a terminal or pipe.
  const before = existsSync(file) && statSync(file).isFile() ? readFileSync(file) : new Uint8Array();
  const text = decodeText(before);
  const isNewLine = before.length === 0 || text.endsWith('\n');
  const encoding = encodingOf(before);
  if (encoding !== 'utf-8' && before.length % 2 !== 0)
    throw new InvalidArgumentError('it ends within a UTF-16 character: save it as UTF-8');
  const bytes = Buffer.from(`${isNewLine ? '' : '\n'}${makeLine(text)}\n`, encoding === 'utf-8' ? 'utf8' : 'utf16le');
  if (encoding === 'utf-16be') bytes.swap16();
  check?.(decodeText(Buffer.concat([before, bytes])));
  appendFileSync(file, bytes, { mode });
}

/** Certificates or a key. @throws {InvalidArgumentError} */
export function readPemFile(file: string, name = file): string {
  const text = readTextFile(file, name);
  if (!text.includes('-----BEGIN '))
    throw new InvalidArgumentError(`${name} cannot be used: ${file} is not a PEM file: it has no -----BEGIN line`);
  // OpenSSL rejects indented lines, such as those copied from YAML.
  return text.replaceAll(/^[ \t]+|[ \t]+$/gm, '');
}
