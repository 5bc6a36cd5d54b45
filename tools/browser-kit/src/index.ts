export type { Locator, Page } from 'playwright-core';
export { findChromium } from './find-chromium.js';
export { PHONE, useBrowser, type TestBrowser } from './test-browser.js';
