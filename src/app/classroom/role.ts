import type { Theme, View } from '../../store/view';

/** Parameters of the window rather than of a moment. They stand before the `#`, where every link leaves them alone. */
const OWN = /[?&]((?:mode=(?:speaker|mirror|embed)|(?:follow|room|ui|origin|plan)=[^&]*))(?=&|$)/g;

/** Begins the keys of what a tab keeps of its class. */
export const KEPT = 'orrery.class.';

/** What the address says that this window is in a class, or in a page. Who has written it behind the `#` means the same. */
export function roleOf({ location, history }: Window): Partial<View> {
  // Course pages write `&amp;`, and chats hang a full stop on.
  const [hash = '', search = ''] = [location.hash, location.search].map((one) =>
    one.replace(/&(?:amp;)+/g, '&').replace(/(room=[\w-]+)[^&]*/, '$1'),
  );
  const moved = [...hash.matchAll(OWN)].map(([, pair]) => pair);
  const query = [search.slice(1), ...moved].filter(Boolean).join('&');
  if (moved.length > 0 || search !== location.search)
    history.replaceState(null, '', `?${query}${hash.replace(OWN, '').replace(/[?&]/, '?')}`);
  const asked = new URLSearchParams(query);
  const mode = asked.get('mode');
  if (mode === 'embed') return { role: mode };
  if (mode === 'speaker' || mode === 'mirror') return { role: mode, classroom: 'joined' };
  if (asked.has('follow')) return { role: 'follower', classroom: 'joined', isLed: true };
  if (asked.has('class')) return { classroom: 'class' };
  const presenting = stored('presenting')?.match(/^(?:light|dark|projector)$/)?.[0] as Theme;
  return {
    ...((stored('windows') ?? stored('led')) !== null && { classroom: 'joined' }),
    ...(presenting && { presenting, theme: 'projector' }),
  };
}

function stored(name: string): string | null {
  try {
    return sessionStorage.getItem(KEPT + name);
  } catch {
    return null;
  }
}
