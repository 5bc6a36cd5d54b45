import type { CallFrame } from '../profile/cpu-profile.js';
import type { Category } from './model.js';

const CHECKOUT = new URL('../../../../../', import.meta.url).href;

/** One spelling for file URLs and the paths of any system. */
function pathOf(url: string): string {
  return url.replace(/^file:\/\//, '').replaceAll('\\', '/');
}

/** Returns a function that classifies the frames of one profile, which may come from another machine. */
export function classifier(frames: readonly CallFrame[]): (frame: CallFrame) => Category {
  // A user's monorepo has a folder `packages` too, so only one with raft-core counts as a checkout of lol.
  const found = frames.flatMap(({ url }) => /^(.*\/)packages\/raft-core\//.exec(pathOf(url))?.[1] ?? []);
  const checkouts = [...new Set([pathOf(CHECKOUT), ...found])];
  return ({ functionName, url }) => {
    if (functionName === '(garbage collector)') return 'gc';
    if (url === '' || /^(node|wasm):/.test(url)) return 'node';
    const file = pathOf(url);
    const installed = /.*\/node_modules\/([^/]+)/.exec(file)?.[1];
    if (installed !== undefined) return /^@?lolraft$/.test(installed) ? 'lol' : 'dependency';
    if (/\/apps\/(kvs|lock)\/dist\/program\//.test(file)) return 'lol';
    const isLol = (root: string): boolean =>
      file.startsWith(root) && /^(packages\/|tools\/bench\/(dist\/)?src\/(?!app\/store))/.test(file.slice(root.length));
    return checkouts.some(isLol) ? 'lol' : 'app';
  };
}
