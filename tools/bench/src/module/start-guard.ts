import { BenchError } from '../errors.js';

/** Replaces `start` in a user's module. An imported server would otherwise open its real data folder and ports. */
export function start(): never {
  throw new BenchError(
    'INVALID_MODULE',
    'it calls start(), or imports a file that does. The benchmark starts the nodes: move the app to a file of its own.',
  );
}

export function reExport(names: string, url: string): string {
  return `export ${names} from ${JSON.stringify(url)};\n`;
}

/** The source of a module that exports the lolraft at `url`, with `start` replaced. */
export function guardedExports(url: string): string {
  return reExport('*', url) + reExport('{ start }', import.meta.url);
}
