import type { Engine } from '../model.js';

/** A call of the engine, from the page to the worker. */
export interface Call {
  readonly id: number;
  readonly method: keyof Engine;
  readonly args: readonly unknown[];
}

export type Reply =
  | { readonly id: number; readonly result: unknown }
  /** `isRefusal`: the input was invalid, and the open run is intact. */
  | { readonly id: number; readonly error: string; readonly isRefusal: boolean };
