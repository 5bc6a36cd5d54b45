/**
 * A WebAssembly module with one SIMD loop. It is assembled here, so that the core needs neither a compiler nor a binary
 * file. Names and numbers are those of the chapter "Binary Format" of the WebAssembly 2.0 specification.
 */

/** Bytes that one iteration of the loop handles. */
export const VECTOR_BYTES = 16;
/** The size of the module's memory: one page. */
export const MEMORY_BYTES = 64 * 1024;

export interface XorModule {
  readonly memory: { readonly buffer: ArrayBuffer };
  /**
   * For each vector of `[target, end)`, in ascending order: `memory[target + i] ^= memory[source + i + offset]` for
   * every offset of the module. The last vector may extend beyond `end`, which must be greater than `target`.
   */
  readonly xor: (source: number, target: number, end: number) => void;
}

interface WebAssemblyApi {
  readonly Module: new (bytes: Uint8Array) => object;
  readonly Instance: new (module: object) => { readonly exports: unknown };
}

type Code = readonly number[];

const PREAMBLE = [0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
const SECTION = { type: 1, function: 3, memory: 5, export: 7, code: 10 };
const TYPE = { i32: 0x7f, function: 0x60, empty: 0x40 };
const EXPORT = { function: 0, memory: 2 };
const ONE_PAGE = [1, 1, 1];
const UNALIGNED = 0;

/** LEB128. */
const unsigned = (n: number): Code => (n < 0x80 ? [n] : [(n & 0x7f) | 0x80, ...unsigned(n >>> 7)]);
const list = (...items: Code[]): Code => [...unsigned(items.length), ...items.flat()];
const sized = (code: Code): Code => [...unsigned(code.length), ...code];
const name = (text: string): Code => sized(Array.from(text, (letter) => letter.charCodeAt(0)));
const section = (id: number, ...items: Code[]): Code => [id, ...sized(list(...items))];

const END = 0x0b;
const loop = (...body: Code[]): Code => [0x03, TYPE.empty, ...body.flat(), END];
const continueIf = (condition: Code): Code => [...condition, 0x0d, 0];
const localGet = (local: number): Code => [0x20, local];
const localSet = (local: number, value: Code): Code => [...value, 0x21, local];
/** @param n From 0 to 63. */
const i32Const = (n: number): Code => [0x41, n];
const i32LtU = (a: Code, b: Code): Code => [...a, ...b, 0x49];
const i32Add = (a: Code, b: Code): Code => [...a, ...b, 0x6a];
const v128Load = (address: Code, offset: number): Code => [...address, 0xfd, 0x00, UNALIGNED, ...unsigned(offset)];
const v128Store = (address: Code, value: Code): Code => [...address, ...value, 0xfd, 0x0b, UNALIGNED, 0];
const v128Xor = (a: Code, b: Code): Code => [...a, ...b, 0xfd, 0x51];

function assemble(offsets: readonly number[]): Uint8Array {
  const [source, target, end] = [0, 1, 2];
  const operands = [v128Load(localGet(target), 0), ...offsets.map((offset) => v128Load(localGet(source), offset))];
  const body = loop(
    v128Store(localGet(target), operands.reduce(v128Xor)),
    localSet(source, i32Add(localGet(source), i32Const(VECTOR_BYTES))),
    localSet(target, i32Add(localGet(target), i32Const(VECTOR_BYTES))),
    continueIf(i32LtU(localGet(target), localGet(end))),
  );
  const [parameters, results, locals] = [list([TYPE.i32], [TYPE.i32], [TYPE.i32]), list(), list()];
  return Uint8Array.from([
    ...PREAMBLE,
    ...section(SECTION.type, [TYPE.function, ...parameters, ...results]),
    ...section(SECTION.function, [0]),
    ...section(SECTION.memory, ONE_PAGE),
    ...section(SECTION.export, [...name('xor'), EXPORT.function, 0], [...name('memory'), EXPORT.memory, 0]),
    ...section(SECTION.code, sized([...locals, ...body, END])),
  ]);
}

/** Returns undefined if this platform cannot run the module. */
export function loadXorModule(offsets: readonly number[]): XorModule | undefined {
  const { WebAssembly: api } = globalThis as { WebAssembly?: WebAssemblyApi };
  if (api === undefined) return undefined;
  const bytes = assemble(offsets);
  try {
    return new api.Instance(new api.Module(bytes)).exports as XorModule;
  } catch {
    // The engine has no SIMD, a content security policy forbids WebAssembly, or the address space is limited.
    return undefined;
  }
}
