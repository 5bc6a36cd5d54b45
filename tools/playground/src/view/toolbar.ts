import { h, type VNode } from 'vue';
import { SCENES } from '../engine/scene-list.js';
import type { Player } from '../player/player.js';
import { button, row } from './elements.js';

const MAX_RANDOM_SEED = 9999;

/** Chooses what runs: a new cluster or a scene. */
export function Toolbar({ player, current }: { player: Player; current: string | undefined }): VNode {
  return row(
    'Scenes',
    [
      button('New cluster', () => player.open(`seed=${1 + Math.floor(Math.random() * MAX_RANDOM_SEED)}`)),
      SCENES.map(({ id, title }) =>
        button(title, () => player.open(`scene=${id}`), {
          'aria-pressed': id === current,
          onVnodeUpdated: id === current ? reveal : undefined,
        }),
      ),
    ],
    'pg-toolbar pg-tabs',
  );
}

Toolbar.props = ['player', 'current'];

/** On a phone, the toolbar scrolls. `scrollIntoView` would move the page too. */
function reveal({ el }: VNode): void {
  if (el instanceof HTMLElement) el.parentElement?.scrollTo({ left: el.offsetLeft - el.offsetHeight });
}

export function embedHeader(player: Player, scene: string, href: string): VNode {
  const link = player.state.link ?? `scene=${scene}`;
  return h('div', { class: 'pg-header' }, [
    h('b', SCENES.find(({ id }) => id === scene)?.title),
    h('a', { href: `${href.replace(/#.*/, '')}#${link}` }, 'Open in the playground'),
  ]);
}

export function sharing(player: Player): VNode {
  function onChange(event: Event): void {
    const input = event.target as HTMLInputElement;
    const file = input.files?.[0];
    if (file !== undefined) player.openFile(file);
    // Otherwise, choosing the same file again would raise no event.
    input.value = '';
  }

  return row(
    'Links and files',
    [
      button('Copy link', () => void copyLink(player), { disabled: player.state.frame === undefined }),
      h('label', { class: 'pg-file' }, [
        'Open lol-sim file',
        h('input', { type: 'file', class: 'pg-offscreen', onChange }),
      ]),
    ],
    'pg-sharing',
  );
}

async function copyLink(player: Player): Promise<void> {
  const { state } = player;
  await player.pause();
  if (state.notice !== undefined || state.link === undefined) return;
  const { href } = new URL(`#${state.link}`, location.href);
  try {
    await navigator.clipboard.writeText(href);
    state.notice = { level: 'info', text: 'Copied a link to this moment.' };
  } catch {
    // The clipboard needs a permission, and HTTPS or localhost.
    state.notice = { level: 'info', text: `The clipboard is not available. Copy this link: ${href}` };
  }
}
