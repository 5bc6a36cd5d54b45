import { type Page, type TestBrowser, useBrowser } from '@lolraft/tool-browser-kit';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach } from 'mocha';

export const PASSWORD = 'correct horse';

/** Like `useBrowser`, but a page may log that it could not connect, because the tests restart its server. */
export function useReconnectingBrowser(): TestBrowser {
  afterEach(() => {
    const isExpected = (error: string): boolean => /WebSocket connection to|ERR_CONNECTION_/.test(error);
    expect(browser.takeErrors().filter((error) => !isExpected(error))).to.deep.equal([]);
  });
  const browser = useBrowser();
  return browser;
}

export interface View {
  readonly balance: number;
  readonly seats: readonly { readonly taken: boolean }[];
  readonly mine: readonly { readonly seat: string; readonly user: string; readonly bookedAt?: number | null }[];
}

/** A user at the starter's page. */
export class Visitor {
  /** All that the page's sockets have received. */
  readonly frames: string[] = [];
  readonly page: Page;
  readonly name: string;

  constructor(page: Page, name: string) {
    this.page = page;
    this.name = name;
    page.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => this.frames.push(String(payload))));
  }

  get views(): View[] {
    const frames = this.frames.filter((frame) => frame.includes('"seats"'));
    return frames.map((frame) => (JSON.parse(frame) as { result: { data: View } }).result.data);
  }

  async submit(button: 'Sign up' | 'Log in', password = PASSWORD): Promise<void> {
    await this.page.getByLabel('Name').fill(this.name);
    await this.page.getByLabel('Password').fill(password);
    await this.click(button);
  }

  async click(...buttons: readonly string[]): Promise<void> {
    for (const name of buttons) await this.page.getByRole('button', { name, exact: true }).click();
  }

  async sees(text: string): Promise<void> {
    await this.page.getByText(text).waitFor();
  }

  /** Waits until the page is connected, has a response to each click, and shows this wallet and these seats. */
  async has(balance: number, seats: string): Promise<void> {
    await this.sees('Live.');
    const expected = new RegExp(`Wallet: \\$${balance}\n[^]*Your seats: ${seats}\n`);
    let text = '';
    await until(
      async () => expected.test((text = await this.page.locator('main').innerText())),
      () => `${this.name} has $${balance} and ${seats}, in:\n${text}`,
      30_000,
    );
  }
}
