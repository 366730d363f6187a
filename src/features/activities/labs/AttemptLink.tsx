/** Links to a lab and to attempts at it. */

import { type ReactNode, useState } from 'react';
import { LinkField } from '../../../components/LinkField';
import { useAsync } from '../../../hooks/useAsync';
import { useCopy } from '../../../hooks/useCopy';
import { useOrrery } from '../../../hooks/useOrrery';
import { formatLink, type Link } from '../../../protocols/link/link';
import type { LabWork } from '../../../scenario/format/labTypes';
import { getPresentTime } from '../../../store/commandSteps';
import { getRequestedState } from '../../../store/requestedState';
import type { Session } from '../../../store/services/session';
import type { State } from '../../../store/store';
import { getLinkReach } from '../../session/links/sharedLink';
import { withFingerprint } from '../../session/links/withFingerprint';
import { buildLabLink, type OpenedLab } from '../../session/saved-work/openLab';
import { getLabServices } from './labRun';
import { useLabTexts } from './labTexts';

/** Returns the actions of a lab's own store, and its time unless the student has rewound. */
export function getWork(state: State): LabWork {
  const actions = state.run?.input.actions ?? [];
  return { actions, at: Math.max(getPresentTime(state), actions.at(-1)?.at ?? 0) };
}

/** `session` is the lab's own. */
export function buildAttemptLink(
  opened: OpenedLab,
  work: LabWork,
  session: Pick<Session, 'query'>,
): Promise<Link> {
  return withFingerprint(buildLabLink(opened, work), work.actions, session);
}

export function CopyAttemptLink({ opened }: { readonly opened: OpenedLab }) {
  const page = useOrrery();
  const texts = useLabTexts();
  const [copyState, copy, hasFailed] = useCopy();
  const [url, setUrl] = useState('');
  async function createUrl(): Promise<string> {
    const { store, session } = getLabServices(page);
    const work = getWork(getRequestedState(store.getState()));
    const created = await page.address.toUrl(await buildAttemptLink(opened, work, session));
    setUrl(created);
    return created;
  }
  return (
    <>
      <button
        type="button"
        className="btn"
        title={texts.copyLink}
        aria-live="polite"
        onClick={() => copy(createUrl())}
      >
        {copyState === 'copied' ? texts.copied : texts.copyShort}
      </button>
      {copyState === 'copied' && getLinkReach(url.length) !== 'everywhere' && (
        <p className="labs-link-note" role="status">
          {texts.longLink}
        </p>
      )}
      {hasFailed && url !== '' && (
        <p className="labs-link-note" role="alert">
          {texts.copyFailed} <LinkField className="mono" aria-label={texts.copyLink} value={url} />
        </p>
      )}
    </>
  );
}

interface LabAnchorProps {
  readonly link: Link;
  readonly className: string;
  readonly hidden?: boolean;
  readonly onClick?: () => void;
  readonly onPointerEnter?: () => void;
  readonly onFocus?: () => void;
  readonly children: ReactNode;
}

/** Formatting a link compresses it, which is asynchronous. */
export function LabAnchor({ link, children, ...props }: LabAnchorProps) {
  const json = JSON.stringify(link);
  const { data: hash } = useAsync(() => formatLink(JSON.parse(json)), [json], {
    keepsPrevious: true,
  });
  return (
    <a {...props} href={hash}>
      {children}
    </a>
  );
}

interface AttemptAnchorProps extends Pick<LabAnchorProps, 'className' | 'children'> {
  readonly opened: OpenedLab;
  readonly work: LabWork;
}

/**
 * A link to work that the page has not simulated yet. Its fingerprint takes a run of its own, so it
 * is added once the user points at the link or focuses it.
 */
export function AttemptAnchor({ opened, work: { actions, at = 0 }, ...props }: AttemptAnchorProps) {
  const { session } = useOrrery();
  const [wanted, setWanted] = useState<LabWork['actions'] | null>(null);
  const { data: link = buildLabLink(opened, { actions, at }) } = useAsync(
    () => (wanted === actions ? buildAttemptLink(opened, { actions, at }, session) : null),
    [opened, actions, at, session, wanted],
  );
  const want = () => setWanted(actions);
  return <LabAnchor {...props} link={link} onPointerEnter={want} onFocus={want} />;
}
