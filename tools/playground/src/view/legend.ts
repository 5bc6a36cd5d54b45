import { h, type VNode } from 'vue';
import { termStyle } from './elements.js';
import { type MessageLook, messageSymbol } from './message-symbol.js';

/** A component without props, so that Vue renders it once. */
export function Legend(): VNode {
  return h('ul', { class: 'pg-legend', 'aria-label': 'Legend', style: termStyle(1) }, [
    item('election timer', h('path', { class: 'pg-timer', d: 'M8 0A8 8 0 1 1 0-8' })),
    item('cut link', h('path', { class: 'pg-cross', d: 'M-4-4 4 4M4-4-4 4' })),
    message('pre-vote', { kind: 'preVote' }),
    message('vote', { kind: 'vote' }),
    message('entries', { kind: 'append' }),
    message('heartbeat', { kind: 'heartbeat' }),
    message('snapshot', { kind: 'snapshot' }),
    message('client', { kind: 'client', term: undefined }),
    message('other', { kind: 'other', term: undefined }),
    message('response', { isResponse: true }),
    message('refusal', { isResponse: true, isRefusal: true }),
    h('li', [h('span', { class: 'pg-cell is-committed' }, '1'), 'committed entry of term 1']),
    h('li', [h('span', { class: 'pg-cell', style: termStyle(2) }, '2'), 'entry of term 2, not known to be committed']),
  ]);
}

function message(label: string, look: Partial<MessageLook>): VNode {
  return item(label, messageSymbol({ kind: 'vote', isResponse: false, isRefusal: false, term: 1, ...look }));
}

function item(label: string, symbol: VNode): VNode {
  return h('li', [h('svg', { viewBox: '-12 -12 24 24', 'aria-hidden': true }, symbol), label]);
}
