import type { Theme, View } from '../../store/view';

/** Parameters of the window rather than of a moment. They stand before the `#`, where every link leaves them alone. */
const OWN = /[?&]((?:mode=(?:speaker|mirror)|(?:follow|room)=[^&]*))(?=&|$)/g;

/** What the address says that this window is in a class. Who has written it behind the `#` means the same. */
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
  if (mode === 'speaker' || mode === 'mirror') return { role: mode, classroom: 'joined' };
  if (asked.has('follow')) return { role: 'follower', classroom: 'joined', isLed: true };
  if (asked.has('class')) return { classroom: 'class' };
  const presenting = kept('presenting')?.match(/^(?:light|dark|projector)$/)?.[0] as Theme;
  return {
    ...((kept('windows') ?? kept('led')) !== null && { classroom: 'joined' }),
    ...(presenting && { presenting, theme: 'projector' }),
  };
}

/** What the browser would not store. */
const refused = new Map<string, string | null>();

/** For this tab, across a reload; null forgets. Where nothing may be stored, a reload ends the class. */
export function kept(name: string, value?: string | null): string | null {
  const key = `orrery.class.${name}`;
  try {
    if (value === undefined && !refused.has(name)) return sessionStorage.getItem(key);
    if (value === null) sessionStorage.removeItem(key);
    else if (value !== undefined) sessionStorage.setItem(key, value);
    if (value !== undefined) refused.delete(name);
  } catch {
    if (value !== undefined) refused.set(name, value);
  }
  return value ?? refused.get(name) ?? null;
}
