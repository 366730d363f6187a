/** Tabs of one browser, for tests in Node. They get no storage events, like frozen tabs. */

import { onTestFinished, vi } from 'vitest';
import { FakeStorage } from './fakeStorage';

/** Installs an empty localStorage until the test ends. The test file must call `vi.resetModules`. */
export function startBrowser() {
  const local = new FakeStorage();
  vi.stubGlobal('localStorage', local);
  onTestFinished(() => void vi.unstubAllGlobals());

  /** `load` must import the modules afresh. A tab is in front until another one is used. */
  async function openTab<Modules extends object>(load: () => Promise<Modules>) {
    const session = new FakeStorage();
    const history = {
      state: null as unknown,
      replaceState(state: unknown) {
        history.state = structuredClone(state);
      },
    };
    const focus = () => vi.stubGlobal('sessionStorage', session).stubGlobal('history', history);
    focus();
    let modules = await load();
    return {
      session,
      history,
      use(): Modules {
        focus();
        return modules;
      },
      async reload(): Promise<Modules> {
        focus();
        modules = await load();
        return modules;
      },
    };
  }
  return { local, openTab };
}
