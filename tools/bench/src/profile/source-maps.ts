import { existsSync, readFileSync } from 'node:fs';
import { SourceMap, type SourceMapPayload } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { errorMessage } from '@lolraft/raft-core/internal';
import { logProgress } from '../modes/output.js';
import type { CallFrame, CpuProfile } from './cpu-profile.js';

function readMap(script: URL): SourceMap | undefined {
  const file = new URL(`${script.href}.map`);
  if (!existsSync(file)) return undefined;
  try {
    return new SourceMap(JSON.parse(readFileSync(file, 'utf8')) as SourceMapPayload);
  } catch (error) {
    logProgress(`warning: ignoring the source map ${file.href}: ${errorMessage(error)}`);
    return undefined;
  }
}

/**
 * Points each frame at its source, if its script has a `.map` file beside it. Without this, all packages in a bundle
 * look like one file. Only for profiles that were just taken: the map of another build gives wrong lines.
 */
export function withSourceLocations(profile: CpuProfile): CpuProfile {
  const maps = new Map<string, SourceMap | undefined>();
  const locate = (frame: CallFrame): CallFrame => {
    const script = path.isAbsolute(frame.url) ? pathToFileURL(frame.url).href : frame.url;
    if (!script.startsWith('file:///')) return frame;
    if (!maps.has(script)) maps.set(script, readMap(new URL(script)));
    const entry = maps.get(script)?.findEntry(frame.lineNumber, frame.columnNumber ?? 0);
    if (entry === undefined || !('originalSource' in entry)) return frame;
    const url = new URL(entry.originalSource, script).href;
    return { ...frame, url, lineNumber: entry.originalLine, columnNumber: entry.originalColumn };
  };
  return { ...profile, nodes: profile.nodes.map((node) => ({ ...node, callFrame: locate(node.callFrame) })) };
}
