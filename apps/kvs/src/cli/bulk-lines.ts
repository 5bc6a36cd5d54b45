import { bytesFromJson, bytesToJson } from '@lolraft/cli';
import { InvalidArgumentError } from '@lolraft/raft-core';
import type { KeyValue } from '@lolraft/kvs-client';
import { errorMessage } from '@lolraft/raft-core/internal';
import { linesOf } from './text-lines.js';

/** The key and value in one line of a dump. */
export type Pair = Pick<KeyValue, 'key' | 'value'>;

/** A pair, and the number of its line. */
export interface NumberedPair extends Pair {
  readonly line: number;
}

export function lineOf({ key, value }: Pair): Uint8Array {
  return Buffer.from(JSON.stringify({ key: bytesToJson(key), value: bytesToJson(value) }));
}

/** Parses a dump, skipping blank lines. @throws {InvalidArgumentError} with the line number. */
export async function* pairsOf(source: AsyncIterable<unknown>): AsyncGenerator<NumberedPair, void, undefined> {
  let line = 0;
  for await (const bytes of linesOf(source)) {
    const pair = parsePair(bytes, `line ${++line}`);
    if (pair !== undefined) yield { ...pair, line };
  }
}

const utf8 = new TextDecoder('utf-8', { fatal: true });

/** Undefined for a blank line. */
function parsePair(line: Buffer, where: string): Pair | undefined {
  let parsed: unknown;
  try {
    const text = utf8.decode(line);
    if (text.trim() === '') return undefined;
    parsed = JSON.parse(text);
  } catch (error) {
    throw new InvalidArgumentError(`${where} is no JSON: ${errorMessage(error)}`);
  }
  if (typeof parsed !== 'object' || parsed === null || !('key' in parsed) || !('value' in parsed))
    throw new InvalidArgumentError(`${where} has no "key" and "value"`);
  return { key: bytesOf(parsed.key, `the key of ${where}`), value: bytesOf(parsed.value, `the value of ${where}`) };
}

function bytesOf(json: unknown, what: string): Uint8Array {
  const bytes = bytesFromJson(json);
  if (bytes === undefined) throw new InvalidArgumentError(`${what} must be a string, or {"base64": "..."}`);
  return bytes;
}
