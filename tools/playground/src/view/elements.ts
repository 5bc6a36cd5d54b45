import { h, type VNode, type VNodeChild } from 'vue';
import type { NodeView } from '../model.js';

/** Neighbours differ in lightness too, and dark text is readable on each. */
const TERM_COLORS = ['#6cb6ff', '#ffc145', '#4fd1a1', '#f78fb3', '#b9e769', '#b69cff', '#ff9b6a', '#7fe3ec'];
const TERM_ZERO_COLOR = '#c8ccd4';

interface ButtonOptions {
  readonly disabled?: boolean;
  readonly [attribute: string]: unknown;
}

/** A button that keeps the focus when it becomes disabled, which a natively disabled one does not. */
export function button(content: VNodeChild, press: () => void, options: ButtonOptions = {}): VNode {
  const { disabled = false, ...attributes } = options;
  const onClick = disabled ? undefined : press;
  return h('button', { type: 'button', 'aria-disabled': disabled, onClick, ...attributes }, [content]);
}

export function row(label: string, children: VNodeChild[], className = ''): VNode {
  return h('div', { class: ['pg-row', className], role: 'group', 'aria-label': label }, children);
}

export function hint(text: string): VNode {
  return h('span', { class: 'pg-hint' }, text);
}

export function termStyle(term: number | undefined): Record<string, string> {
  return { '--term': TERM_COLORS[((term ?? 0) - 1) % TERM_COLORS.length] ?? TERM_ZERO_COLOR };
}

export function formatTime(milliseconds: number): string {
  return `${(milliseconds / 1000).toFixed(3)} s`;
}

/** What matters most about a node, in a word or two. */
export function nodeState({ status, role, membership }: NodeView): string {
  if (status === 'paused' && role === 'leader') return 'paused leader';
  if (status !== 'running') return status;
  if (role !== 'follower') return role === 'preCandidate' ? 'pre-candidate' : role;
  return { voter: 'follower', learner: 'learner', none: 'non-member' }[membership];
}

export function hasStarted(node: NodeView): boolean {
  return node.status !== 'spare';
}
