import {
  Component,
  type ComponentType,
  createContext,
  createElement,
  Fragment,
  type ReactNode,
  useContext,
  useEffect,
  useLayoutEffect,
  useState,
} from 'react';

interface Place {
  /** What a failure stands in, for parts that open a place of their own, such as a dialog. */
  readonly Frame?: ComponentType<{ readonly children: ReactNode }>;
  /** The whole page: when its own code fails, there is more to say than one line. */
  readonly isPage?: boolean;
}

interface Waiting {
  /** What stands in its place while it is on its way. */
  readonly meanwhile?: ReactNode;
}

/**
 * A component that is fetched later. Whatever goes wrong with it stays in its place, as one line with
 * "try again".
 */
export function part<P extends object>(
  load: () => Promise<{ readonly default: ComponentType<P> }>,
  { Frame = Fragment, isPage = false }: Place = {},
): ComponentType<P & Waiting> {
  let code: ComponentType<P> | null = null;
  const fetchIt = later(async () => {
    code = (await load()).default;
  });
  // biome-ignore lint/correctness/noComponentHookFactories: made once for each part, outside of any drawing
  return function Part({ meanwhile = null, ...props }: P & Waiting) {
    const [attempt, setAttempt] = useState(0);
    const failure = useArrival(code !== null, fetchIt);
    async function retry(): Promise<void> {
      await fetchIt();
      setAttempt((number) => number + 1);
    }
    return (
      <Boundary key={attempt} failure={failure} retry={retry} Frame={Frame} isPage={isPage}>
        {/* What remains of the properties is the component's own. */}
        {code === null ? meanwhile : createElement(code, props as unknown as P)}
      </Boundary>
    );
  };
}

/**
 * Draws a component again when what it needs has been fetched, and says why that failed. React's own way of waiting
 * holds back for 300 ms what comes soon after a placeholder, once for each part inside another one.
 */
export function useArrival(isHere: boolean, fetchIt: () => Promise<unknown>): unknown {
  const [, setArrived] = useState(isHere);
  const [failure, setFailure] = useState<unknown>(null);
  useLayoutEffect(() => {
    if (isHere) return;
    let isShown = true;
    fetchIt().then(
      () => isShown && setArrived(true),
      (error: unknown) => isShown && setFailure(error),
    );
    return () => {
      isShown = false;
    };
  }, [isHere, fetchIt]);
  return isHere ? null : failure;
}

/** Loads the page anew. The page provides one that comes back to the same instant. */
export const Reload = createContext<() => void>(() => window.location.reload());

interface BoundaryProps extends Required<Place> {
  /** Why its code is not there. */
  readonly failure: unknown;
  readonly retry: () => Promise<void>;
  readonly children: ReactNode;
}

class Boundary extends Component<BoundaryProps, { readonly error: unknown }> {
  override state = { error: null };

  static getDerivedStateFromError(error: unknown): { error: unknown } {
    return { error: error ?? new Error() };
  }

  override render(): ReactNode {
    const { failure, retry, Frame, isPage, children } = this.props;
    const error = this.state.error ?? failure;
    if (error === null) return children;
    if (isPage && !isNotFetched(error)) throw error;
    return (
      <Frame>
        <Failed error={error} retry={retry} />
      </Frame>
    );
  }
}

function isNotFetched(error: unknown): boolean {
  return error instanceof NotFetched;
}

export const texts = {
  en: {
    notFetched: 'This part could not be fetched.',
    offline: 'There is still no connection.',
    broken: 'This part has stopped:',
    again: 'Try again',
  },
  ko: {
    notFetched: '이 부분을 가져오지 못했어요.',
    offline: '아직 연결되지 않아요.',
    broken: '이 부분이 멈췄어요:',
    again: '다시 시도',
  },
} as const;

function Failed({ error, retry }: { error: unknown; retry: () => Promise<void> }) {
  const reload = useContext(Reload);
  const [isOffline, setOffline] = useState(false);
  const words = texts[document.documentElement.lang === 'ko' ? 'ko' : 'en'];
  const canFetch = isNotFetched(error);

  /**
   * Where browsers remember that a module failed, and where a new version has taken its file away, only a new
   * page helps; but never before the server answers.
   */
  async function tryAgain(): Promise<void> {
    try {
      await retry();
    } catch {
      if (await isServerThere()) reload();
      else setOffline(true);
    }
  }

  useEffect(() => {
    if (!canFetch) return;
    // What can be had without a new page comes by itself.
    const onOnline = () => void retry().catch(() => undefined);
    window.addEventListener('online', onOnline);
    return () => window.removeEventListener('online', onOnline);
  }, [canFetch, retry]);

  return (
    <p className="look" role="alert" data-part="failed">
      {canFetch ? (isOffline ? words.offline : words.notFetched) : words.broken}{' '}
      {!canFetch && <code>{error instanceof Error ? error.message : String(error)}</code>}{' '}
      <button type="button" className="btn" onClick={() => void tryAgain()}>
        {words.again}
      </button>
    </p>
  );
}

/** Code that the first picture does not need. It comes when it is asked for, or else as soon as nothing else is going on. */

/** Fetches a module once. One that could not be fetched is asked for again the next time. */
export function later<T>(load: () => Promise<T>): () => Promise<T> {
  let fetched: Promise<T> | null = null;
  const fetchIt = () => {
    fetched ??= Promise.all([load(), ...[...lostStyles].map(restyle)]).then(
      ([code]) => code,
      (error: unknown) => {
        fetched = null;
        throw new NotFetched(error);
      },
    );
    return fetched;
  };
  waiting.add(fetchIt);
  return fetchIt;
}

/** The bundler asks for a style sheet once: at the second try a part would come without it. */
const lostStyles = new Set<HTMLLinkElement>();
globalThis.document?.addEventListener(
  'error',
  ({ target }) => {
    if (target instanceof HTMLLinkElement && target.rel === 'stylesheet') lostStyles.add(target);
  },
  { capture: true },
);

/** Whose it is cannot be known, so one that fails again holds nobody up. */
function restyle(lost: HTMLLinkElement): Promise<unknown> {
  const again = lost.cloneNode();
  lostStyles.delete(lost);
  lost.replaceWith(again);
  return new Promise((resolve) => {
    for (const end of ['load', 'error']) again.addEventListener(end, resolve);
  });
}

/** Not the code's fault: the network is gone, or the server has a newer version. */
class NotFetched extends Error {
  constructor(cause: unknown) {
    super(cause instanceof Error ? cause.message : String(cause), { cause });
  }
}

const waiting = new Set<() => Promise<unknown>>();

/**
 * Fetches everything that was put off, piece by piece, so that a hall whose network drops out has all of it.
 * What arrives may put off more, which then takes its turn as well. False = the network is gone already.
 */
export async function fetchTheRest(idle: () => Promise<void>): Promise<boolean> {
  for (const fetchIt of waiting) {
    await idle();
    try {
      await fetchIt();
    } catch {
      return false;
    }
  }
  return true;
}

export async function isServerThere(): Promise<boolean> {
  try {
    const { ok } = await fetch(window.location.pathname, { cache: 'no-store' });
    return ok;
  } catch {
    return false;
  }
}
