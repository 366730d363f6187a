/**
 * An instructor's tools for an open guide: test its commands, present it, add it to a talk, and
 * assign it as homework.
 */

import { useCallback, useState } from 'react';
import { useStore } from 'zustand';
import { CloseButton } from '../../../components/CloseButton';
import { MenuButton, MenuGroup } from '../../../components/Dropdown';
import { LinkField } from '../../../components/LinkField';
import { useAsync } from '../../../hooks/useAsync';
import { useCopy } from '../../../hooks/useCopy';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { MAX_TALK_PARTS, type TalkPart } from '../../../protocols/talk';
import { isHardWay } from '../../../scenario/guides/hardWay';
import { TALK_PAGE } from '../../../store/appLocation';
import { togglePresenting } from '../../../store/view';
import { useGuideTexts } from '../../activities/guides/guideTexts';
import { setAsHomework } from '../../activities/guides/homework';
import { isUnlinked, ownCourse } from '../../session/catalog/courses';
import type { OpenedLab } from '../../session/saved-work/openLab';
import { ViewButton } from '../../stage/Header';
import { useWorkspaceTexts } from '../../stage/texts';
import { createMomentPart, useTalkDraft } from '../talk/talkDraft';
import { useTalkTexts } from '../talk/talkTexts';

/** The estimated minutes per part (page) of a guide, for the schedule of a talk. */
const PART_MINUTES = 3;
const MAX_GUIDE_MINUTES = 90;
const MAX_TITLE_CHARS = 100;

interface Props {
  readonly opened: OpenedLab;
  readonly onTest: () => void;
}

/** The guide's entries in the More menu. */
export function GuideMenu({ opened, onTest }: Props) {
  const [texts, workspaceTexts] = [useGuideTexts(), useWorkspaceTexts()];
  const view = useOrreryState((state) => state.view);
  return (
    <MenuGroup title={texts.thisGuide}>
      <MenuButton aria-haspopup="dialog" onClick={onTest}>
        {texts.test}
      </MenuButton>
      {!isUnlinked(opened.source) && <CopyGuideLink opened={opened} className="" />}
      <ViewButton changes={togglePresenting(view)}>
        {view.presenting === null ? workspaceTexts.present : workspaceTexts.stopPresenting}
      </ViewButton>
      {!isUnlinked(opened.source) && <AddGuideToTalk opened={opened} />}
      <MenuButton onClick={() => setAsHomework(opened)}>{texts.homework}</MenuButton>
    </MenuGroup>
  );
}

/**
 * Copies a link to the guide. Unlike the header's link, it does not include the user's commands.
 */
function CopyGuideLink({
  opened: { source },
  className,
}: Pick<Props, 'opened'> & { className: string }) {
  const { address } = useOrrery();
  const texts = useGuideTexts();
  const [status, copy, hasFailed] = useCopy();
  const createUrl = useCallback(
    () => address.toUrl({ route: source, view: {} }),
    [address, source],
  );
  const { data: url } = useAsync(() => (hasFailed ? createUrl() : null), [hasFailed, createUrl]);
  return (
    <>
      <button
        type="button"
        className={className}
        aria-live="polite"
        onClick={() => copy(createUrl())}
      >
        {texts.copyLink[status]}
      </button>
      {url && <LinkField aria-label={texts.copyLink.idle} value={url} />}
    </>
  );
}

function AddGuideToTalk({ opened: { source, scenario, lab } }: Pick<Props, 'opened'>) {
  const { store } = useOrrery();
  const texts = useTalkTexts();
  const [talk, , append] = useTalkDraft();
  const [status, setStatus] = useState<'addToTalk' | 'added' | 'addFailed'>('addToTalk');
  async function add(): Promise<void> {
    const title = scenario.title[store.getState().view.lang].slice(0, MAX_TITLE_CHARS);
    const part: TalkPart =
      source.kind === 'lab'
        ? { kind: 'lab', target: source.id, title, minutes: 0 }
        : await createMomentPart({ route: source, view: {} }, title);
    append({
      ...part,
      minutes: Math.min(MAX_GUIDE_MINUTES, PART_MINUTES * (lab.parts?.length ?? 1)),
    });
    setStatus('added');
  }
  return (
    <button
      type="button"
      aria-live="polite"
      disabled={status !== 'added' && talk.parts.length >= MAX_TALK_PARTS}
      onClick={() =>
        status === 'added'
          ? location.assign(TALK_PAGE.link)
          : add().catch(() => setStatus('addFailed'))
      }
    >
      {texts[status]}
    </button>
  );
}

/**
 * A dismissible banner on a guide opened from the user's files, with buttons to test and share it.
 */
export function OwnGuideNotice({ opened, onTest }: Props) {
  const texts = useGuideTexts();
  const guide = useStore(ownCourse)?.guides.find(({ id }) => id === opened.scenario.id);
  const [dismissed, setDismissed] = useState<unknown>(null);
  if (guide === undefined || guide === dismissed) return null;
  // Students open this course, and the banner is only for authors.
  if (isHardWay(opened.lab.parts?.map(({ text }) => text.en) ?? [])) return null;
  return (
    <p className="guide-notice">
      {isUnlinked(opened.source) ? `${texts.opened} ${texts.tooLarge}` : texts.opened}
      <button type="button" className="link" aria-haspopup="dialog" onClick={onTest}>
        {texts.test}
        {guide.warnings.length > 0 && ` (${texts.warnings(guide.warnings.length)})`}
      </button>
      {!isUnlinked(opened.source) && <CopyGuideLink opened={opened} className="link" />}
      <CloseButton onClick={() => setDismissed(guide)} />
    </p>
  );
}
