import type { Locator, Page } from '@lolraft/tool-browser-kit';

/** With reduced motion, time passes only when a test says so. */
export const STILL = { reducedMotion: 'reduce' } as const;

const MAX_STEPS = 200;

/** The first playground on a page, as a user operates it. */
export class PlaygroundPage {
  readonly page: Page;
  readonly root: Locator;

  private constructor(page: Page) {
    this.page = page;
    this.root = page.locator('.pg').first();
  }

  /** Waits until the page shows a cluster or an error. */
  static async on(page: Page): Promise<PlaygroundPage> {
    const playground = new PlaygroundPage(page);
    await playground.idle();
    return playground;
  }

  async idle(): Promise<void> {
    await this.page.waitForFunction(() => document.querySelector('.pg:not(.is-busy) :is(.pg-ring, .pg-notice)'));
  }

  button(name: string | RegExp): Locator {
    return this.root.getByRole('button', { name, exact: true });
  }

  async press(...names: (string | RegExp)[]): Promise<void> {
    for (const name of names) {
      await this.button(name).click();
      await this.idle();
    }
  }

  async key(key: string): Promise<void> {
    await this.page.keyboard.press(key);
    await this.idle();
  }

  async tabTo(target: Locator, key = 'Tab'): Promise<void> {
    for (let count = 0; count < MAX_STEPS; count++) {
      if (await target.evaluate((element) => element.matches(':focus-visible'))) return;
      await this.page.keyboard.press(key);
    }
    throw new Error(`${key} does not reach the element`);
  }

  async stepUntil(expected: Locator): Promise<void> {
    for (let count = 0; count < MAX_STEPS; count++) {
      if ((await expected.count()) > 0) return;
      await this.key('ArrowRight');
    }
    throw new Error(`the element did not appear in ${MAX_STEPS} steps`);
  }

  /** Plays in real time until a lasting state appears, and pauses. */
  async playUntil(expected: Locator): Promise<void> {
    await this.root.getByLabel('Speed').press('End');
    await this.key('p');
    await expected.first().waitFor();
    await this.key('p');
  }

  request(text: RegExp): Locator {
    return this.root.getByLabel('Requests').getByText(text);
  }

  async nodeWithRole(role: string): Promise<string> {
    return (await this.root.locator(`.pg-node.is-running.is-${role} .pg-name`).first().textContent()) ?? '';
  }

  /** The time, nodes, messages, logs and requests, as text. */
  async state(): Promise<string[]> {
    const parts = this.root.locator('.pg-time .pg-clock, .pg-node, .pg-message, .pg-logs tr, .pg-requests li');
    return parts.evaluateAll((elements) => elements.map((each) => each.getAttribute('aria-label') ?? each.textContent));
  }
}
