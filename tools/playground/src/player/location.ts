import { onMounted, onUnmounted, watch } from 'vue';
import type { Player } from './player.js';

/** Safari throws after 100 changes of the history in 30 seconds. */
const WRITE_DELAY_MS = 350;

/** Opens the run in `location.hash`, and updates the hash. Calls `onNavigate` when a link opens another run. */
export function useLocationHash(player: Player, onNavigate: () => void): void {
  let timer: number | undefined;

  function follow(): void {
    clearTimeout(timer);
    const link = linkInLocation();
    if (link === undefined) return;
    player.open(link);
    onNavigate();
  }

  function write(link: string | undefined, previous: string | undefined): void {
    clearTimeout(timer);
    // The address stays as it was typed until the user changes the run.
    if (link === undefined || (previous === undefined && player.openCount === 1)) return;
    const { href } = location;
    timer = window.setTimeout(() => {
      // The router of the book keeps its own data in `history.state`, and may be leaving the page.
      if (location.href === href) history.replaceState(history.state, '', `#${link}`);
    }, WRITE_DELAY_MS);
  }

  watch(() => player.state.link, write);
  onMounted(() => {
    addEventListener('hashchange', follow);
    player.open(linkInLocation() ?? '');
  });
  onUnmounted(() => {
    removeEventListener('hashchange', follow);
    clearTimeout(timer);
  });
}

/** A hash without `=` names a heading of the page. */
function linkInLocation(): string | undefined {
  return location.hash.includes('=') ? location.hash.slice(1) : undefined;
}
