/** Operates a page that `renderAlone` has rendered, as a user would. */

import { act } from 'react';
import { expect, onTestFinished, vi } from 'vitest';

/** Finds a button or a link by its text or its `aria-label`. */
export function findControl(name: string): HTMLElement {
  const controls = [...document.querySelectorAll<HTMLElement>('button, a')];
  const hasName = (control: HTMLElement) =>
    (control.getAttribute('aria-label') ?? control.textContent).trim() === name;
  return controls.find(hasName) ?? expect.fail(`there is no control named "${name}"`);
}

export async function press(name: string): Promise<void> {
  await act(async () => findControl(name).click());
}

export async function pressKey(key: string): Promise<void> {
  const event = new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true });
  await act(async () => document.body.dispatchEvent(event));
}

const WAIT_MS = 10_000;

/** Lets React render asynchronous results until the assertions in `check` hold. */
export async function waitUntil(check: () => unknown): Promise<void> {
  // `vi.waitFor` would give up in the middle of an `act`, which breaks all later tests.
  const deadline = performance.now() + WAIT_MS;
  for (;;) {
    await act(() => new Promise<void>((resolve) => setTimeout(resolve, 1)));
    try {
      check();
      return;
    } catch (error) {
      if (performance.now() > deadline) throw error;
    }
  }
}

/** Collects the files that the page offers for download during this test. */
export function captureDownloads(): { readonly name: string; readonly content: Blob }[] {
  const downloads: { name: string; content: Blob }[] = [];
  const createUrl = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:download');
  const click = vi.spyOn(HTMLAnchorElement.prototype, 'click');
  click.mockImplementation(function (this: HTMLAnchorElement) {
    downloads.push({ name: this.download, content: createUrl.mock.lastCall?.[0] as Blob });
  });
  onTestFinished(() => {
    createUrl.mockRestore();
    click.mockRestore();
  });
  return downloads;
}
