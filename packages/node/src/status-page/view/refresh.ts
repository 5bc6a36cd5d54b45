// The parts of the DOM that the script uses. This package is compiled without the DOM's types.
interface PageElement {
  textContent: string;
  readonly children: Iterable<PageElement>;
  isEqualNode(other: PageElement): boolean;
  replaceWith(other: PageElement): void;
}

interface PageDocument {
  title: string;
  readonly hidden: boolean;
  readonly body: { className: string };
  getElementById(id: string): PageElement | null;
}

interface PageWindow {
  readonly document: PageDocument;
  readonly location: { readonly origin: string; readonly pathname: string; readonly search: string };
  readonly DOMParser: new () => { parseFromString(text: string, type: 'text/html'): PageDocument };
}

/**
 * Runs in the browser: fetches the page again and again, and replaces the sections that have changed.
 *
 * The page contains the source text of this function, so that it works from any bundle. So the function must use
 * nothing of this module, and must have no named inner function, which bundlers wrap in a helper.
 */
export async function refresh({ document, location, DOMParser }: PageWindow): Promise<never> {
  const intervalMs = 1_000;
  const timeoutMs = 4_000;
  // Not `href`: `fetch` refuses a URL with the user and password of a proxy.
  const url = location.origin + location.pathname + location.search;
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, intervalMs));
    if (document.hidden) {
      document.body.className = 'paused';
      document.title = document.title.replace(/^[^|]*/, 'Paused ');
      continue;
    }
    try {
      const response = await fetch(url, { signal: AbortSignal.timeout(timeoutMs) });
      const next = new DOMParser().parseFromString(await response.text(), 'text/html');
      const sections = [...(next.getElementById('lol-status')?.children ?? [])];
      if (!response.ok || sections.length === 0) throw new TypeError(`HTTP ${response.status} without a status page`);
      for (const [i, shown] of [...(document.getElementById('lol-status')?.children ?? [])].entries()) {
        const section = sections[i];
        if (section !== undefined && !shown.isEqualNode(section)) shown.replaceWith(section);
      }
      document.body.className = '';
      document.title = next.title;
    } catch (error) {
      const reason = document.getElementById('reason');
      if (reason !== null) reason.textContent = error instanceof Error ? error.message : String(error);
      document.body.className = 'lost';
      document.title = document.title.replace(/^[^|]*/, 'No connection ');
    }
  }
}
