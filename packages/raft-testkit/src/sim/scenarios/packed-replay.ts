import { decodeReplay, encodeReplay, type Replay } from './scenario-json.js';

/** @internal A real replay has about 5 KB. */
export const MAX_REPLAY_BYTES = 64 * 1024;

/** @internal Encodes a replay for a URL: JSON, compressed, in base64url. */
export async function packReplay(replay: Replay): Promise<string> {
  const json = JSON.stringify(JSON.parse(encodeReplay(replay)));
  const bytes = await readAll(new Blob([json]).stream().pipeThrough(new CompressionStream('deflate')));
  return btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');
}

/**
 * @internal
 * @throws {Error} if the text is not from `packReplay`, or expands to more than `MAX_REPLAY_BYTES`.
 */
export async function unpackReplay(text: string): Promise<Replay> {
  const packed = Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (char) => char.charCodeAt(0));
  const bytes = await readAll(new Blob([packed]).stream().pipeThrough(new DecompressionStream('deflate')));
  return decodeReplay(new TextDecoder().decode(bytes));
}

async function readAll(stream: ReadableStream<Uint8Array>): Promise<Uint8Array> {
  const bytes = new Uint8Array(MAX_REPLAY_BYTES);
  const reader = stream.getReader();
  for (let length = 0; ; ) {
    const { done, value } = await reader.read();
    if (done) return bytes.subarray(0, length);
    if (length + value.length > bytes.length) {
      await reader.cancel();
      throw new RangeError(`the scenario has more than ${MAX_REPLAY_BYTES} bytes`);
    }
    bytes.set(value, length);
    length += value.length;
  }
}
