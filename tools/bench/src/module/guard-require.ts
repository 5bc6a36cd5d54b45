import { Module } from 'node:module';
import { start } from './start-guard.js';

/** Replaces `start` in the result of `require('lolraft')`, because `require` cannot load the module of the hook. */
export function guardRequire(): void {
  const prototype: { require: (this: unknown, id: string) => unknown } = Module.prototype;
  const original = prototype.require;
  prototype.require = function (id): unknown {
    const loaded = original.call(this, id);
    return id === 'lolraft' ? { ...(loaded as object), start } : loaded;
  };
}
