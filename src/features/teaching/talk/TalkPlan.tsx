/**
 * The page on which an instructor builds a talk, a sequence of slides, lessons and labs. It also
 * shows a shared or shipped talk, without editing.
 */

import './talk.css';
import { useEffect, useMemo, useRef, useState } from 'react';
import { LinkField } from '../../../components/LinkField';
import { NotStoredWarning } from '../../../components/NotStoredWarning';
import { saveFile } from '../../../components/saveFile';
import { findShippedTalk } from '../../../content/first-hour/talks';
import { READY_TALKS } from '../../../content/readyTalks';
import { lazyImport } from '../../../hooks/lazyModule';
import { useAsync } from '../../../hooks/useAsync';
import { useCopy } from '../../../hooks/useCopy';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { encodePayload } from '../../../protocols/link/link';
import { type Talk, TITLE_INDEX } from '../../../protocols/talk';
import { TALK_PAGE } from '../../../store/appLocation';
import { getHistoryWriter } from '../../../store/historyWriter';
import { storageKey } from '../../../store/storage/keys';
import { copyBeforeReplacing } from '../../../store/storage/storage';
import { changeView } from '../../../store/store';
import { togglePresenting } from '../../../store/view';
import { LabsBar } from '../../activities/labs/LabsBar';
import { useLinkUrl } from '../../session/links/sharedLink';
import OfflineStatus from '../../session/offline/OfflineStatus';
import { PartList } from './PartList';
import { PartPicker } from './PartPicker';
import { hasTitleSlide, withEnding } from './talkChapters';
import { createLessonPart, EMPTY_TALK, sumMinutes, useCatalog, useTalkDraft } from './talkDraft';
import { findTalkProblem, type TalkProblem } from './talkLimits';
import { loadTalk } from './talkLinks';
import { leftParts, openPart } from './talkNavigation';
import { useTalkTexts } from './talkTexts';

const MAX_TITLE_CHARS = 100;

const loadHandout = lazyImport(() => import('./talkHandout'));

/** `source` is a shipped talk's name, a talk encoded for a link, or '' for the user's own draft. */
export default function TalkPlan({ source }: { readonly source: string }) {
  const orrery = useOrrery();
  const texts = useTalkTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const heading = TALK_PAGE.title[lang];
  const [draft, save] = useTalkDraft();
  // The draft before it lost a part or was replaced, for Undo.
  const [previousDraft, setPreviousDraft] = useState<Talk | null>(null);
  const [linkedTalk, setLinkedTalk] = useState<Talk | TalkProblem | null>(null);
  useEffect(() => {
    setLinkedTalk(null);
    if (source !== '')
      void loadTalk(source, lang).then(async (loaded) =>
        setLinkedTalk(loaded ?? (await findTalkProblem(source))),
      );
  }, [source, lang]);
  const isDraft = source === '';
  const isShipped = findShippedTalk(source, lang) !== null;
  const validLinkedTalk = typeof linkedTalk === 'string' ? null : linkedTalk;
  const talk = isDraft ? draft : validLinkedTalk;

  function openPartAt(index: number): void {
    // Opening a part replaces the current history entry, so an entry is added first. The browser's
    // Back button then returns to this page.
    getHistoryWriter().push(location.href);
    // A rehearsal leaves nothing behind.
    leftParts.clear();
    if (talk !== null) openPart(orrery, withEnding(talk), index);
  }
  const start = () => openPartAt(talk !== null && hasTitleSlide(talk) ? TITLE_INDEX : 0);
  function changeParts(parts: Talk['parts']): void {
    if (parts.length < draft.parts.length) setPreviousDraft(draft);
    save({ ...draft, parts });
  }
  function replaceDraft(next: Talk): void {
    const isUndo = next === previousDraft;
    setPreviousDraft(draft.parts.length > 0 && !isUndo ? draft : null);
    if (draft.parts.length > 0) copyBeforeReplacing(storageKey('talkDraft'));
    save(next);
    location.hash = TALK_PAGE.link;
  }

  return (
    <div className="page home labs-page">
      <LabsBar title={talk?.title || heading} heading={isDraft ? heading : texts.untitled} />
      <main id="stage" tabIndex={-1} className={isDraft ? 'talk editable' : 'talk'}>
        {typeof linkedTalk === 'string' && <p role="alert">{texts[linkedTalk]}</p>}
        {talk !== null && (
          <div className="talk-plan">
            <div className="talk-head">
              {isDraft ? (
                <input
                  aria-label={texts.title}
                  placeholder={texts.title}
                  maxLength={MAX_TITLE_CHARS}
                  value={talk.title}
                  onChange={({ target }) => save({ ...talk, title: target.value })}
                />
              ) : (
                <h2>{talk.title || texts.untitled}</h2>
              )}
              <output>{texts.minutes(sumMinutes(talk.parts))}</output>
            </div>
            {isDraft && talk.parts.length === 0 ? (
              <ReadyTalks
                onPick={(ready) => save({ ...ready, title: talk.title || ready.title })}
              />
            ) : (
              <>
                {/* A shipped talk has a long list of parts, so its buttons come first. */}
                {isShipped && <TalkOutputs talk={talk} name={source} onStart={start} />}
                {isShipped && <p className="talk-about">{texts.aboutLecture}</p>}
                <PartList
                  parts={talk.parts}
                  onChange={isDraft ? changeParts : null}
                  onOpen={openPartAt}
                />
                {!isShipped && <TalkOutputs talk={talk} onStart={start} />}
              </>
            )}
            <div className="talk-buttons">
              {talk.parts.length > 0 && (
                <button
                  type="button"
                  className="link"
                  onClick={() => replaceDraft(isDraft ? EMPTY_TALK : talk)}
                >
                  {isDraft ? texts.clear : texts.edit}
                </button>
              )}
              {isDraft && previousDraft !== null && (
                <button type="button" className="link" onClick={() => replaceDraft(previousDraft)}>
                  {texts.undo}
                </button>
              )}
            </div>
            <NotStoredWarning kind="talkDraft" file="talk.txt" />
          </div>
        )}
        {isDraft && (
          <PartPicker
            parts={draft.parts}
            onAdd={(part) => save({ ...draft, parts: [...draft.parts, part] })}
          />
        )}
      </main>
    </div>
  );
}

/** Ready-made series of lessons, offered while the draft is empty. */
function ReadyTalks({ onPick }: { readonly onPick: (talk: Talk) => void }) {
  const texts = useTalkTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const catalog = useCatalog().lessons;
  if (catalog.length === 0) return null;
  return (
    <div className="talk-offers">
      <p>{texts.empty}</p>
      {READY_TALKS.map(({ title, lessons }) => {
        const parts = lessons
          .split(' ')
          .flatMap((id) => catalog.filter((entry) => entry.id === id))
          .map((entry) => createLessonPart(entry));
        return (
          <button
            key={title.en}
            type="button"
            onClick={() => onPick({ ...EMPTY_TALK, title: title[lang], parts })}
          >
            <b aria-hidden="true">+</b>
            <span>{title[lang]}</span>
            <small>{texts.minutes(sumMinutes(parts))}</small>
          </button>
        );
      })}
    </div>
  );
}

interface OutputsProps {
  readonly talk: Talk;
  /** Set for a shipped talk, whose link contains this name instead of the encoded talk. */
  readonly name?: string;
  readonly onStart: () => void;
}

/** The ways to use a talk: present it, play it alone, copy its link, or download a handout. */
function TalkOutputs({ talk, name, onStart }: OutputsProps) {
  const orrery = useOrrery();
  const texts = useTalkTexts();
  const { getTitle } = useCatalog();
  const { data: encoded = '' } = useAsync(() => encodePayload(talk), [talk], {
    keepsPrevious: true,
  });
  const payload = name ?? encoded;
  const { url } = useLinkUrl(
    useMemo(() => ({ route: { kind: 'talk', payload }, view: {} }), [payload]),
  );
  const [copyStatus, copy] = useCopy();
  // The number of the part being added to the handout. Null while no handout is being built.
  const [handoutProgress, setHandoutProgress] = useState<number | 'failed' | null>(null);
  const handoutJob = useRef<AbortController>(null);
  useEffect(() => () => handoutJob.current?.abort(), []);

  function present(): void {
    const { view } = orrery.store.getState();
    if (view.presenting === null) changeView(orrery.store, togglePresenting(view));
    onStart();
  }
  async function downloadHandout(hasKey: boolean): Promise<void> {
    handoutJob.current = new AbortController();
    const { signal } = handoutJob.current;
    const parts = talk.parts.map((part) => ({ ...part, title: getTitle(part) }));
    const titled = { ...talk, title: talk.title || texts.untitled, parts };
    setHandoutProgress(1);
    try {
      const { buildTalkHandout } = await loadHandout();
      const job = { signal, reportProgress: setHandoutProgress };
      const page = await buildTalkHandout(orrery, titled, url, job, hasKey);
      saveFile(hasKey ? 'talk-handout.html' : 'talk-handout-students.html', page, 'text/html');
      setHandoutProgress(null);
    } catch {
      setHandoutProgress('failed');
    }
    handoutJob.current.abort();
  }

  return (
    <div className="talk-buttons">
      <button type="button" className="btn primary" onClick={present}>
        {texts.present}
      </button>
      {payload !== '' && (
        <a className="btn" href={`#/talk/${payload}/play`}>
          {texts.playAlone}
        </a>
      )}
      <button type="button" className="btn" onClick={() => copy(url)}>
        {texts[copyStatus]}
      </button>
      <button
        type="button"
        className="btn"
        disabled={typeof handoutProgress === 'number'}
        onClick={() => downloadHandout(true)}
      >
        {typeof handoutProgress === 'number'
          ? `${texts.position(handoutProgress, talk.parts.length)}…`
          : texts.handout}
      </button>
      <button
        type="button"
        className="btn"
        disabled={typeof handoutProgress === 'number'}
        onClick={() => downloadHandout(false)}
      >
        {texts.handoutWithoutKey}
      </button>
      <OfflineStatus opensDialog />
      <LinkField aria-label={texts.talkLink} value={url} />
      {handoutProgress === 'failed' && <p role="alert">{texts.handoutFailed}</p>}
    </div>
  );
}
