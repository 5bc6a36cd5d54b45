import { unescape } from 'node:querystring';
import { pathToFileURL } from 'node:url';
import { BenchError } from '../errors.js';

/** The part of a .cpuprofile that the reports use. */
export interface CpuProfile {
  /** Microseconds of the profiler's clock. */
  readonly startTime?: number;
  readonly endTime?: number;
  /** The call tree, its root first. */
  readonly nodes: readonly ProfileNode[];
  /** One node id per sample. */
  readonly samples: readonly number[];
  /** Microseconds between samples: the first one since `startTime`. */
  readonly timeDeltas: readonly number[];
}

export interface ProfileNode {
  readonly id: number;
  readonly callFrame: CallFrame;
  readonly children?: readonly number[];
}

/** A function. Lines and columns count from 0. */
export interface CallFrame {
  readonly functionName: string;
  readonly url: string;
  readonly lineNumber: number;
  readonly columnNumber?: number;
}

export interface SelfTime {
  readonly name: string;
  /** Milliseconds. */
  readonly self: number;
  /** Fraction of the process's non-idle time. */
  readonly share: number;
}

export interface ProfileSummary {
  /** Total and idle milliseconds. */
  readonly total: number;
  readonly idle: number;
  /** By function, most expensive first. */
  readonly functions: readonly SelfTime[];
  /** By package or part of Node, most expensive first. */
  readonly packages: readonly SelfTime[];
}

export const IDLE = '(idle)';

/** Bounds the recursion over a call tree. V8 itself cuts stacks off at 255 frames, plus inlined ones. */
const MAX_DEPTH = 1_000;

/** The fields of a value from a file, before they are checked. */
function fieldsOf<T>(value: unknown): Partial<Record<keyof T, unknown>> {
  return typeof value === 'object' && value !== null ? value : {};
}

function isNumbers(value: unknown): value is number[] {
  return Array.isArray(value) && value.every(Number.isFinite);
}

function isNode(value: unknown): value is ProfileNode {
  const { id, callFrame, children = [] } = fieldsOf<ProfileNode>(value);
  const { functionName: name, url, lineNumber } = fieldsOf<CallFrame>(callFrame);
  return isNumbers([id, lineNumber]) && isNumbers(children) && typeof name === 'string' && typeof url === 'string';
}

/** Whether exactly one path, of at most `MAX_DEPTH`, leads from the first node to each other one. */
function isTree(nodes: readonly ProfileNode[]): boolean {
  const unvisited = new Map(nodes.map((node) => [node.id, node]));
  const visit = (id: number, depth: number): boolean => {
    const children = unvisited.get(id)?.children ?? [];
    return unvisited.delete(id) && depth <= MAX_DEPTH && children.every((child) => visit(child, depth + 1));
  };
  return nodes[0] !== undefined && unvisited.size === nodes.length && visit(nodes[0].id, 0) && unvisited.size === 0;
}

/** @throws if the text is not JSON, or not a CPU profile. */
export function parseProfile(text: string): CpuProfile {
  // `trimStart` also removes a byte order mark.
  const profile: unknown = JSON.parse(text.trimStart());
  const { nodes, samples, timeDeltas } = fieldsOf<CpuProfile>(profile);
  if (!Array.isArray(nodes) || !nodes.every(isNode) || !isNumbers(samples) || !isNumbers(timeDeltas)) {
    throw new BenchError('INVALID_PROFILE', 'this is not a CPU profile');
  }
  if (!isTree(nodes))
    throw new BenchError('INVALID_PROFILE', `its calls are not a tree of at most ${MAX_DEPTH} levels`);
  return profile as CpuProfile;
}

/** Microseconds of self time by node id. A sample stands for the time until the next one. */
export function selfTimes({ samples, timeDeltas }: CpuProfile): Map<number, number> {
  const times = new Map<number, number>();
  for (const [i, id] of samples.entries()) add(times, id, Math.max(0, timeDeltas[i + 1] ?? 0));
  return times;
}

export function summarizeProfile(profile: CpuProfile): ProfileSummary {
  const byId = new Map(profile.nodes.map((node) => [node.id, node]));
  const functions = new Map<string, number>();
  const packages = new Map<string, number>();
  let total = 0;
  let idle = 0;
  selfTimes(profile).forEach((microseconds, id) => {
    const time = microseconds / 1000;
    const node = byId.get(id);
    if (node === undefined) return;
    total += time;
    if (node.callFrame.functionName === IDLE) {
      idle += time;
      return;
    }
    add(functions, functionName(node), time);
    add(packages, packageOf(node), time);
  });
  const busy = total - idle;
  return { total, idle, functions: sorted(functions, busy), packages: sorted(packages, busy) };
}

function add<K>(map: Map<K, number>, key: K, value: number): void {
  map.set(key, (map.get(key) ?? 0) + value);
}

function sorted(map: ReadonlyMap<string, number>, busy: number): SelfTime[] {
  return [...map]
    .map(([name, self]) => ({ name, self, share: busy === 0 ? 0 : self / busy }))
    .sort((a, b) => b.self - a.self);
}

function functionName({ callFrame }: ProfileNode): string {
  return `${callFrame.functionName || '(anonymous)'}  ${locationOf(callFrame)}`.trimEnd();
}

/** The file and line of a function. Empty for native code. */
export function locationOf({ url, lineNumber }: CallFrame): string {
  return url === '' ? '' : `${shortUrl(url)}:${lineNumber + 1}`;
}

/** Shortens a path so that it starts with the package, or else is relative to the working directory. */
export function shortUrl(url: string): string {
  const path = unescape(url.replace(/^file:\/\//, ''));
  const installed = path.lastIndexOf('/node_modules/');
  if (installed >= 0) return path.slice(installed + '/node_modules/'.length);
  const own = /.*\/(?:packages|apps|tools)\/(.+)$/.exec(path);
  if (own?.[1] !== undefined) return own[1].replace('/dist/src/', '/');
  const here = unescape(pathToFileURL('./').pathname);
  return path.startsWith(here) ? path.slice(here.length) : path;
}

function packageOf({ callFrame: { functionName: name, url } }: ProfileNode): string {
  if (url === '') return name.startsWith('(') ? name : '(native)';
  if (url.startsWith('node:')) return url.split('/')[0] ?? url;
  const short = shortUrl(url);
  if (short.startsWith('/')) return short;
  const [first = short, second] = short.split('/');
  return first.startsWith('@') && second !== undefined ? `${first}/${second}` : first;
}
