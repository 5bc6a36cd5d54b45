import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

/** The part of the optional package `koffi` that is used. */
interface Koffi {
  load(library: string): { func(declaration: string): (argument: number) => number };
}

let gc: (() => void) | undefined;
let mallocTrim: ((padding: number) => number) | undefined;

/** Runs a full garbage collection. V8 frees the dead buffers on another thread, shortly afterwards. */
export function collectGarbage(): void {
  if (gc === undefined) {
    setFlagsFromString('--expose-gc');
    gc = runInNewContext('gc') as () => void;
  }
  gc();
}

/**
 * Returns the free memory of glibc's allocator to the operating system. By itself, glibc returns only the end of its
 * heap. Other C libraries need no such call.
 * @throws if `koffi` is not installed, or does not load.
 */
export function trimAllocator(): void {
  if (mallocTrim === undefined) {
    if (!usesGlibc()) return;
    const koffi = createRequire(import.meta.url)('koffi') as Koffi;
    mallocTrim = koffi.load('libc.so.6').func('int malloc_trim(size_t)');
  }
  mallocTrim(0);
}

function usesGlibc(): boolean {
  return process.platform === 'linux' && /\/libc(\.so\.6|-2\.\d+\.so)/.test(readFileSync('/proc/self/maps', 'latin1'));
}
