import type { Theme, View } from '../../store/view';

/** Parameters of the window rather than of a moment. They stand before the `#`, where every link leaves them alone. */
const OWN = /[?&]((?:mode=(?:speaker|mirror|embed)|(?:follow|room|ui|origin)=[^&]*))(?=&|$)/g;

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
  const presenting = kept('presenting') as Theme | null;
  return {
    ...((kept('windows') ?? kept('led')) !== null && { classroom: 'joined' }),
    ...(presenting !== null && { presenting, theme: 'projector' }),
  };
}

/** For this tab, across a reload; null forgets. Where nothing may be stored, a reload ends the class. */
export function kept(name: string, value?: string | null): string | null {
  try {
    if (value === null) sessionStorage.removeItem(`orrery.class.${name}`);
    else if (value !== undefined) sessionStorage.setItem(`orrery.class.${name}`, value);
    return sessionStorage.getItem(`orrery.class.${name}`);
  } catch {
    return value ?? null;
  }
}
