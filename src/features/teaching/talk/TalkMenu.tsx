import { type ReactNode, useMemo, useState } from 'react';
import { Dropdown, MenuButton } from '../../../components/Dropdown';
import { LinkField } from '../../../components/LinkField';
import { useCopy } from '../../../hooks/useCopy';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { RunningTalk } from '../../../protocols/talk';
import { changeView } from '../../../store/store';
import { togglePresenting } from '../../../store/view';
import { useLinkUrl } from '../../session/links/sharedLink';
import { StopDialog } from './StopDialog';
import { findChapterIndex, listChapters } from './talkChapters';
import { useCatalog } from './talkDraft';
import { moveInTalk, openPart } from './talkNavigation';
import { useTalkTexts } from './talkTexts';

interface Props {
  readonly talk: RunningTalk;
  /** The entries of the More menu, which this one replaces. */
  readonly children?: ReactNode;
}

/** The header's menu during a talk: where it is, and a way to every part. */
export default function TalkMenu({ talk, children }: Props) {
  const orrery = useOrrery();
  const texts = useTalkTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const { getTitle } = useCatalog();
  const [chapters, current] = [listChapters(talk), findChapterIndex(talk)];
  const label = current < 0 ? texts.contents : texts.position(current + 1, chapters.length);
  const payload = `${talk.alone?.payload ?? ''}/${current + 1}`;
  const { url: partUrl } = useLinkUrl(
    useMemo(() => ({ route: { kind: 'talk', payload }, view: {} }), [payload]),
  );
  const [isStopping, setStopping] = useState(false);
  function end(): void {
    const { view } = orrery.store.getState();
    changeView(orrery.store, { talk: null, ...(view.presenting && togglePresenting(view)) });
    // A slide is nothing without its talk.
    if (talk.alone || (talk.parts[talk.index]?.kind ?? 'slide') === 'slide') location.hash = '#/';
  }
  return (
    <>
      <Dropdown className="header-more talk-menu" label={<span>{label}</span>} title={label}>
        <div>
          <div className="menu-list">
            {chapters.map(({ start, title }, i) => {
              const first = talk.parts[start];
              return (
                <MenuButton
                  key={start}
                  aria-pressed={i === current}
                  onClick={() => openPart(orrery, talk, start)}
                >
                  {i + 1}. {title?.[lang] ?? (first && getTitle(first))}
                </MenuButton>
              );
            })}
          </div>
          <div className="menu-list">
            {talk.index < talk.parts.length - 1 && (
              <MenuButton onClick={() => moveInTalk(orrery, 1)}>{texts.skipActivity}</MenuButton>
            )}
            {talk.alone && <CopyPartLink url={partUrl} />}
            <MenuButton onClick={talk.alone ? () => setStopping(true) : end}>
              {talk.alone ? texts.stop : texts.end}
            </MenuButton>
          </div>
        </div>
        {children}
      </Dropdown>
      {isStopping && (
        <StopDialog
          part={current + 1}
          url={partUrl}
          onStop={end}
          onClose={() => setStopping(false)}
        />
      )}
    </>
  );
}

function CopyPartLink({ url }: { readonly url: string }) {
  const texts = useTalkTexts();
  const [status, copy, hasFailed] = useCopy();
  return (
    <>
      <button type="button" aria-live="polite" data-link={url} onClick={() => copy(url)}>
        {status === 'idle' ? texts.copyPart : texts[status]}
      </button>
      {hasFailed && <LinkField aria-label={texts.copyPart} value={url} />}
    </>
  );
}
