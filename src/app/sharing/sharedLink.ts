import { useEffect, useState } from 'react';
import type { Lang } from '../../i18n/text';
import type { Link } from '../../link/link';
import type { Theme } from '../../store/view';
import { useOrrery } from '../../ui/orrery';

/** What a link that is shared says: the moment or the whole run, and what the viewer wants it to carry. */

interface Wishes {
  readonly what: 'moment' | 'run';
  /** What was done, its branches and bookmarks. */
  readonly changes: boolean;
  /** null = the reader's own. */
  readonly lang: Lang | null;
  readonly theme: Theme | null;
}

/** `link` = the link of the moment, complete with its proof. */
export function sharedLink({ route, view }: Link, { what, changes, lang, theme }: Wishes): Link {
  const {
    step,
    t,
    k,
    fingerprint,
    engine,
    way,
    focus,
    lang: _lang,
    theme: _theme,
    ...lasting
  } = view;
  const { request, option, ...rest } = lasting;
  const { actions, branch, beside, bookmarks, ...plain } = rest;
  // Without what was done it is another run: its events have other numbers and other proofs.
  const isSameRun = changes || actions === undefined;
  // Branches that are the scenario's own are there without anybody's doing.
  const untouched = {
    ...plain,
    ...(isSameRun && branch !== undefined && { branch }),
    ...(isSameRun && beside !== undefined && { beside }),
  };
  const carried = changes ? rest : untouched;
  const moment = {
    ...(step !== undefined && { step }),
    ...(t !== undefined && { t }),
    ...(focus !== undefined && { focus }),
    ...(option !== undefined && { option }),
    ...(isSameRun && request !== undefined && { request }),
    ...(isSameRun && k !== undefined && { k }),
    ...(isSameRun && fingerprint !== undefined && { fingerprint }),
    ...(isSameRun && engine !== undefined && { engine }),
    ...(isSameRun && way !== undefined && { way }),
  };
  return {
    route,
    view: {
      ...carried,
      ...(what === 'moment' && moment),
      ...(lang !== null && { lang }),
      ...(theme !== null && { theme }),
    },
  };
}

/**
 * An untouched shipped lesson has a page of its own, of which chats show a picture: what follows a `#` never reaches
 * them. Any other address, and one on a disk, stays as it is.
 */
export function withPreview(url: string): string {
  return url.replace(
    /^(https?:[^#]*\/)(?:index\.html)?#\/s\/([\w-]+)((?:[?&](?:n|step|lang|theme)=\w+)*)$/,
    '$1s/$2/$3',
  );
}

/** Whether there is anything that "my changes" would leave out. */
export function hasChanges({ view }: Link): boolean {
  return view.actions !== undefined || view.bookmarks !== undefined;
}

/** What chats, mails and browsers do with a link of this length (experience.md §1). */
export type Reach = 'everywhere' | 'perhaps' | 'fileFirst' | 'fileOnly';

export function reachOf(length: number): Reach {
  if (length <= 2_000) return 'everywhere';
  if (length <= 8_000) return 'perhaps';
  return length <= 64_000 ? 'fileFirst' : 'fileOnly';
}

/** An address that means another machine to everybody who opens it. */
export function isLocal(url: string): boolean {
  return /^(?:file:|https?:\/\/(?:(?:[\w.-]+\.)?localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1\])[:/])/.test(
    url,
  );
}

/** Codes with more in them do not scan from a projector. */
export const QR_MAX = 300;

/** The link of the moment with its proof; null while it is being made, 'failed' when there is no run to ask. */
export function useMomentLink(): Link | null | 'failed' {
  const { address } = useOrrery();
  const [link, setLink] = useState<Link | null | 'failed'>(null);
  useEffect(() => {
    let isCurrent = true;
    address.linkOfMoment().then(
      (made) => isCurrent && setLink(made),
      () => isCurrent && setLink('failed'),
    );
    return () => {
      isCurrent = false;
    };
  }, [address]);
  return link;
}

/** A link as text; '' until it is written. The one before stays in view meanwhile. */
export function useUrl(link: Link): string {
  const { address } = useOrrery();
  const [url, setUrl] = useState('');
  useEffect(() => {
    let isCurrent = true;
    void address.urlOf(link).then((text) => isCurrent && setUrl(text));
    return () => {
      isCurrent = false;
    };
  }, [address, link]);
  return url;
}
