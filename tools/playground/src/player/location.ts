import { onMounted, onUnmounted, watch } from 'vue';
import type { Player } from './player.js';

/** Safari throws after 100 changes of the history in 30 seconds. */
const WRITE_INTERVAL_MS = 400;

/**
 * Opens the run in `location.hash`, and updates the hash. Each run has its own history entry. Calls `onNavigate` when
 * a link opens another run.
 */
export function useLocationHash(player: Player, onNavigate: () => void): void {
  let timer: number | undefined;
  let writtenAt = -Infinity;
  let runFromAddress = 0;
  let page = '';

  function open(link: string): void {
    player.open(link);
    runFromAddress = player.openCount;
  }

  function follow(): void {
    clearTimeout(timer);
    const link = linkInLocation();
    if (link === undefined) return;
    open(link);
    onNavigate();
  }

  function replace(link: string): void {
    writtenAt = performance.now();
    // The router of the book keeps its own data in `history.state`.
    history.replaceState(history.state, '', `#${link}`);
  }

  watch([() => player.state.link, () => player.state.run], ([link, run], [previousLink, previousRun]) => {
    clearTimeout(timer);
    const { href } = location;
    // The router may be leaving the page.
    if (link === undefined || pageInLocation() !== page) return;
    const isNewRun = run !== previousRun;
    // The address stays as it was typed until the user changes the run.
    if (isNewRun && run === runFromAddress) return;
    if (isNewRun && previousLink !== undefined && previousLink !== link) {
      replace(previousLink);
      history.pushState({}, '', `#${link}`);
      return;
    }
    const delay = Math.max(0, writtenAt + WRITE_INTERVAL_MS - performance.now());
    timer = window.setTimeout(() => {
      if (location.href === href) replace(link);
    }, delay);
  });
  onMounted(() => {
    page = pageInLocation();
    addEventListener('hashchange', follow);
    open(linkInLocation() ?? '');
  });
  onUnmounted(() => {
    removeEventListener('hashchange', follow);
    clearTimeout(timer);
  });
}

/** The router adds a missing `.html` after the page has loaded. */
function pageInLocation(): string {
  return location.pathname.replace(/\.html$/, '');
}

/** A hash without `=` names a heading of the page. */
function linkInLocation(): string | undefined {
  return location.hash.includes('=') ? location.hash.slice(1) : undefined;
}
