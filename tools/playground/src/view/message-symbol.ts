import { h, type VNode } from 'vue';
import type { MessageView } from '../model.js';
import { termStyle } from './elements.js';

export type MessageLook = Pick<MessageView, 'kind' | 'isResponse' | 'isRefusal' | 'term'>;

/** Each shape flies along the x axis. */
const SHAPES: Record<MessageView['kind'], string> = {
  preVote: 'M8 0-6 7V-7Z',
  vote: 'M9 0 0 9-9 0 0-9Z',
  append: 'M-8-6H4L10 0 4 6H-8Z',
  heartbeat: 'M-5 0A5 5 0 0 0 5 0 5 5 0 0 0-5 0Z',
  snapshot: 'M11 0 5.5 9.5H-5.5L-11 0-5.5-9.5H5.5Z',
  client: 'M-6-6H6V6H-6Z',
  other: 'M-6-2.5H6V2.5H-6Z',
};

/** The shape shows the kind, and the colour the term. A response is hollow, and a refusal is crossed out. */
export function messageSymbol({ kind, isResponse, isRefusal, term }: MessageLook): VNode {
  return h('g', { class: ['pg-symbol', { 'is-response': isResponse }], style: termStyle(term) }, [
    h('path', { d: SHAPES[kind] }),
    isRefusal && h('path', { class: 'pg-cross', d: 'M-5-5 5 5M5-5-5 5' }),
  ]);
}
