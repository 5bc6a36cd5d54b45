import assert from 'node:assert/strict';
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { findChromium } from './find-chromium.js';

/** Only detects a hanging page: a busy machine makes pages many times slower. */
const TIMEOUT_MS = 120_000;

export const PHONE: BrowserContextOptions = { viewport: { width: 375, height: 740 }, isMobile: true, hasTouch: true };

export interface TestBrowser {
  /** Opens a page with an empty profile. The page is closed after the test. */
  open(url: string, options?: BrowserContextOptions): Promise<Page>;
  /** Returns the errors so far and forgets them. For tests that cause an error on purpose. */
  takeErrors(): string[];
}

/**
 * Runs Chromium for the enclosing `describe`, or skips its tests if Chromium is not installed. A test fails if a page
 * logs an error, throws, or sends a request to another origin. Such a request is blocked.
 */
export function useBrowser(): TestBrowser {
  let browser: Browser | undefined;
  const errors: string[] = [];

  before(async function () {
    const executablePath = findChromium();
    if (executablePath === undefined) {
      console.log('      skipped: Chromium is not installed; LOL_CHROMIUM can name its path');
      this.skip();
    }
    browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] });
  });
  afterEach(async () => {
    for (const context of browser?.contexts() ?? []) await context.close();
    assert.deepEqual(errors.splice(0), []);
  });
  after(() => browser?.close());

  return {
    async open(url, options = {}) {
      assert(browser !== undefined, 'open a page within a test');
      const context = await browser.newContext({ viewport: { width: 1360, height: 900 }, ...options });
      context.setDefaultTimeout(TIMEOUT_MS);
      context.on('weberror', (failure) => errors.push(`uncaught: ${String(failure.error())}`));
      context.on('console', (message) => {
        if (message.type() === 'error') errors.push(`console: ${message.text()} (${message.location().url})`);
      });
      const { origin } = new URL(url);
      await context.route(
        (target) => target.origin !== origin,
        (route) => {
          errors.push(`request to another origin: ${route.request().url()}`);
          return route.abort();
        },
      );
      const page = await context.newPage();
      await page.goto(url);
      return page;
    },
    takeErrors: () => errors.splice(0),
  };
}
