import { type Action, NODE_ACTIONS } from '../model.js';
import { badLink } from './errors.js';
import type { TimedAction } from './live/live-run.js';
import { MAX_ACTIONS, MAX_TIME } from './live/settings.js';
import { type SceneId, SCENES } from './scene-list.js';

const MAX_LINK_LENGTH = 32 * 1024;
const MAX_SEED = 0x7fff_ffff;
const DEFAULT_SEED = 1;

/** A run of `lol-sim`: its arguments, or a packed scenario. */
export type ReplaySource =
  | { readonly sim: number; readonly nodes: number | undefined; readonly steady: boolean }
  | { readonly scenario: string };

export interface ReplayLink {
  readonly mode: 'replay';
  readonly source: ReplaySource;
  /** The hash of the trace that `lol-sim` saw. */
  readonly trace: string | undefined;
  readonly group: string | undefined;
}

/** What a link opens. */
export type Link =
  | { readonly mode: 'free'; readonly seed: number; readonly actions: readonly TimedAction[] }
  | { readonly mode: 'scene'; readonly id: SceneId }
  | ReplayLink;

/**
 * Formats a link, such as `seed=1&do=900_kill_n1,950_write_7&at=1200`. Times keep all digits, because the run depends
 * on them.
 */
export function formatLink(link: Link, at: number): string {
  return Object.entries<string | number | undefined>({ ...fieldsOf(link), at })
    .flatMap(([name, value]) => (value === undefined || value === '' ? [] : [`${name}=${value}`]))
    .join('&');
}

function fieldsOf(link: Link): Record<string, string | number | undefined> {
  if (link.mode === 'scene') return { scene: link.id };
  if (link.mode === 'free') return { seed: link.seed, do: link.actions.map(formatAction).join(',') };
  const { source, trace, group } = link;
  return { ...source, steady: 'steady' in source && source.steady ? 1 : undefined, trace, group };
}

function formatAction({ at, action }: TimedAction): string {
  const parts: (string | number)[] = [at, action.type];
  if (action.type === 'write') parts.push(action.value);
  if (action.type === 'drop') parts.push(action.message);
  if ('a' in action) parts.push(action.a, action.b);
  const node = 'node' in action ? action.node : undefined;
  return (node === undefined ? parts : [...parts, node]).join('_');
}

/**
 * Ignores unknown fields, such as the anchor of a heading.
 * @throws {PlaygroundError} `BAD_LINK`
 */
export function parseLink(text: string): { readonly link: Link; readonly at: number | undefined } {
  if (text.length > MAX_LINK_LENGTH) throw badLink(`it has more than ${MAX_LINK_LENGTH} characters`);
  const fields = new Map(new URLSearchParams(text.slice(text.indexOf('#') + 1).trim()));
  const kinds = ['seed', 'scene', 'sim', 'scenario'].filter((name) => fields.has(name));
  if (kinds.length > 1) throw badLink(`it has ${kinds.join(' and ')}, which exclude each other`);
  const link = parseFields(fields);
  const at = fields.get('at');
  const max = link.mode === 'replay' ? Number.MAX_SAFE_INTEGER : MAX_TIME;
  return { link, at: at === undefined ? undefined : parseTime(at, max) };
}

function parseFields(fields: ReadonlyMap<string, string>): Link {
  const integer = (name: string, min: number, max: number): number | undefined => {
    const text = fields.get(name);
    if (text === undefined) return undefined;
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw badLink(`${name} must be an integer from ${min} to ${max}`);
  };
  const replay = (source: ReplaySource): Link => {
    const [trace, group] = [fields.get('trace'), fields.get('group')];
    if (trace !== undefined && !/^[0-9a-f]{16}$/.test(trace)) throw badLink('trace must have 16 hexadecimal digits');
    if (group !== undefined && !/^(main|g[1-9]\d{0,2})$/.test(group))
      throw badLink('group must be a name such as main or g2');
    return { mode: 'replay', source, trace, group };
  };
  if (fields.has('scene')) {
    const scene = SCENES.find(({ id }) => id === fields.get('scene'));
    if (scene === undefined) throw badLink(`scene must be one of ${SCENES.map(({ id }) => id).join(', ')}`);
    return { mode: 'scene', id: scene.id };
  }
  const scenario = fields.get('scenario');
  if (scenario !== undefined) return replay({ scenario });
  const sim = integer('sim', 0, MAX_SEED);
  if (sim !== undefined) return replay({ sim, nodes: integer('nodes', 1, 7), steady: integer('steady', 0, 1) === 1 });
  return {
    mode: 'free',
    seed: integer('seed', 0, MAX_SEED) ?? DEFAULT_SEED,
    actions: parseActions(fields.get('do') ?? ''),
  };
}

function parseTime(text: string, max: number): number {
  if (/^\d+(\.\d+)?(e-\d+)?$/.test(text) && Number(text) <= max) return Number(text);
  throw badLink(`a time must be a number from 0 to ${max}`);
}

function parseActions(text: string): TimedAction[] {
  const items = text === '' ? [] : text.split(',');
  if (items.length > MAX_ACTIONS) throw badLink(`it has more than ${MAX_ACTIONS} actions`);
  const actions: TimedAction[] = [];
  for (const [i, item] of items.entries()) {
    const [time = '', type = '', ...args] = item.split('_');
    const action = parseAction(type, args);
    if (action === undefined) throw badLink(`action ${i + 1} is unknown or incomplete`);
    const at = parseTime(time, MAX_TIME);
    if (at < (actions.at(-1)?.at ?? 0)) throw badLink(`action ${i + 1} is earlier than the one before it`);
    actions.push({ at, action });
  }
  return actions;
}

function parseAction(type: string, args: readonly string[]): Action | undefined {
  const [first = '', second = ''] = args;
  const takes = (pattern: RegExp): boolean => pattern.test(args.join('_'));
  if (type === 'write' && takes(/^\d{1,3}(_n\d)?$/))
    return { type, value: Number(first), ...(second !== '' && { node: second }) };
  if (type === 'read' && takes(/^(n\d)?$/)) return { type, ...(first !== '' && { node: first }) };
  if ((type === 'cut' || type === 'heal') && takes(/^n\d_n\d$/)) return { type, a: first, b: second };
  if (type === 'healAll' && args.length === 0) return { type };
  if (type === 'drop' && takes(/^\d{1,9}$/)) return { type, message: Number(first) };
  const nodeAction = NODE_ACTIONS.find((each) => each === type);
  return nodeAction !== undefined && takes(/^n\d$/) ? { type: nodeAction, node: first } : undefined;
}
