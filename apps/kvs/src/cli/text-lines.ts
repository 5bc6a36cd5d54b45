import { InvalidArgumentError } from '@lolraft/raft-core';

const LF = 0x0a;
const CR = 0x0d;
const BOM_BYTES = 2;
/** The largest value is 32 MiB, of which JSON may write each byte as six. */
const MAX_LINE_BYTES = 256 * 1024 * 1024;

/**
 * The lines of a stream in UTF-8, without their ends. LF, CRLF and CR end a line. Unicode's other separators do not:
 * JSON has them within strings.
 * @param source UTF-8, or UTF-16 with a byte-order mark.
 * @throws {InvalidArgumentError}
 */
export async function* linesOf(source: AsyncIterable<unknown>): AsyncGenerator<Buffer, void, undefined> {
  let parts: Buffer[] = [];
  let size = 0;
  let isAfterCr = false;
  for await (const chunk of asUtf8(source)) {
    let start = 0;
    for (let at = 0; at < chunk.length; at++) {
      const byte = chunk[at];
      if (byte === CR || byte === LF) {
        if (byte === CR || !isAfterCr) yield Buffer.concat([...parts, chunk.subarray(start, at)]);
        parts = [];
        size = 0;
        start = at + 1;
      }
      isAfterCr = byte === CR;
    }
    size += chunk.length - start;
    if (size > MAX_LINE_BYTES) throw new InvalidArgumentError(`a line has more than ${MAX_LINE_BYTES} bytes`);
    if (start < chunk.length) parts.push(chunk.subarray(start));
  }
  if (size > 0) yield Buffer.concat(parts);
}

async function* asUtf8(source: AsyncIterable<unknown>): AsyncGenerator<Buffer, void, undefined> {
  let head = Buffer.alloc(0);
  let convert: Converter | undefined;
  for await (const chunk of source) {
    if (convert !== undefined) {
      yield convert(chunk as Buffer);
      continue;
    }
    head = Buffer.concat([head, chunk as Buffer]);
    if (head.length < BOM_BYTES) continue;
    convert = converterFor(head);
    yield convert(head);
  }
  yield convert === undefined ? head : convert();
}

/** Converts the next chunk to UTF-8. Call it without a chunk at the end of the stream. */
type Converter = (bytes?: Buffer) => Buffer;

function converterFor(head: Buffer): Converter {
  const mark = head.toString('hex', 0, BOM_BYTES);
  if (mark !== 'fffe' && mark !== 'feff') return (bytes) => bytes ?? Buffer.alloc(0);
  const decoder = new TextDecoder(mark === 'fffe' ? 'utf-16le' : 'utf-16be', { fatal: true });
  return (bytes) => {
    try {
      return Buffer.from(decoder.decode(bytes, { stream: bytes !== undefined }));
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
      throw new InvalidArgumentError('the input has a UTF-16 BOM, but is not valid UTF-16: save it as UTF-8');
    }
  };
}
