import { InvalidArgumentError } from '@lolraft/raft-core';
import { readTextFile } from '@lolraft/transport-kit/internal';

export { appendLine, decodeText, fileNamed, readPemFile, readTextFile } from '@lolraft/transport-kit/internal';

/**
 * Reads a bearer token, skipping empty lines and `#` comments. Undefined if the file has no token.
 * @throws {InvalidArgumentError} whose message never includes the token.
 */
export function readTokenFile(file: string): string | undefined {
  const lines = readTextFile(file)
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
  if (lines.length > 1)
    throw new InvalidArgumentError(`${file} cannot be used: it has ${lines.length} lines, but a token is one line`);
  return lines[0];
}

const COMMENTS = /("(?:[^"\\\n]|\\.)*")|\/\/[^\n]*|\/\*[^]*?\*\//g;
const TRAILING_COMMAS = /("(?:[^"\\\n]|\\.)*")|,(?=\s*[}\]])/g;

/** Parses JSON, allowing comments and trailing commas. @throws {SyntaxError} */
export function parseJson(text: string): unknown {
  // Replace with spaces, so that positions in error messages match the file.
  const blank = (found: string, string: string | undefined): string => string ?? found.replaceAll(/[^\n]/g, ' ');
  return JSON.parse(text.replaceAll(COMMENTS, blank).replaceAll(TRAILING_COMMAS, blank));
}
