/** The first slide of a talk. It shows the title and a numbered list of the parts. */

import './titleSlide.css';
import type { ReactElement } from 'react';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { RunningTalk } from '../../../protocols/talk';
import { TALK_RULES } from '../../../store/activity';
import { ActivityBar } from '../../tools/activity/ActivityBar';
import { useActivity } from '../../tools/activity/useActivity';
import { TalkScreen } from './TalkScreen';
import { listChapters, TITLE_SLIDE } from './talkChapters';
import { useCatalog } from './talkDraft';
import { buildTalkLink } from './talkLinks';
import { moveInTalk } from './talkNavigation';
import { useTalkTexts } from './talkTexts';

/** More lines would not fit under a long title on a projector. */
const MAX_LISTED_PARTS = 6;

export default function TitleSlide({ talk }: { readonly talk: RunningTalk }): ReactElement {
  const orrery = useOrrery();
  const texts = useTalkTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const { getTitle } = useCatalog();
  useActivity({
    kind: 'slide',
    id: TITLE_SLIDE,
    rules: TALK_RULES,
    save: () => buildTalkLink(talk),
  });
  const chapters = listChapters(talk);
  const listed = chapters.slice(0, MAX_LISTED_PARTS);
  return (
    <TalkScreen title={talk.title}>
      <main id="stage" tabIndex={-1} className="title-slide" data-slide-id={TITLE_SLIDE}>
        <section>
          <h2>{talk.title}</h2>
          <ol>
            {listed.map(({ start, title }) => {
              const part = talk.parts[start];
              return <li key={start}>{title?.[lang] ?? (part && getTitle(part))}</li>;
            })}
          </ol>
          {chapters.length > listed.length && (
            <p>{texts.moreParts(chapters.length - listed.length)}</p>
          )}
        </section>
        <ActivityBar
          forward={{ label: texts.begin, onPress: () => moveInTalk(orrery, 1), isPrimary: true }}
        />
      </main>
    </TalkScreen>
  );
}
