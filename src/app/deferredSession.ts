/**
 * A proxy for the session, the object that plays simulation runs, which loads the real one on first
 * use. Pages without a run, such as the home page, then need not download its code.
 */

import type { Session } from '../store/services/session';

/** Before the session exists there is no run, so these have nothing to stop or to wait for. */
const WITHOUT_RUN: Partial<Session> = {
  pause() {},
  close() {},
  playNextCommandStep: () => false,
  async waitUntilSettled() {},
  async waitUntilComputed() {},
  async waitForEdits() {},
};

interface DeferredSession {
  readonly session: Session;
  /** Once this has resolved, every call reaches the session immediately. */
  readonly prepare: () => Promise<unknown>;
}

/** Any other call that comes before `prepare` has resolved loads the session and waits for it. */
export function deferSession(load: () => Promise<() => Session>): DeferredSession {
  /** Empty at first. It is filled in place, because it is the proxy's target. */
  const methods: Partial<Session> = {};
  const isLoaded = () => methods.open !== undefined;
  async function prepare(): Promise<Session> {
    const createSession = await load();
    // Several calls may have waited for the same load.
    if (!isLoaded()) Object.assign(methods, createSession());
    return methods as Session;
  }
  const session = new Proxy(methods as Session, {
    get(_target, name: keyof Session | 'then') {
      // Otherwise `await` would take the session for a promise.
      if (name === 'then' || typeof name === 'symbol') return undefined;
      if (isLoaded()) return methods[name];
      const callLater = async (...args: unknown[]) => {
        const realSession = await prepare();
        return Reflect.apply(realSession[name], realSession, args);
      };
      return WITHOUT_RUN[name] ?? callLater;
    },
  });
  return { session, prepare };
}
