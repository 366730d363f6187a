/** The instructors' start page: a card (`Door`) for each tool for teaching and authoring. */

import '../../../styles/home.css';
import '../../../styles/homeBreakpoints.css';
import '../home/contents.css';
import './instructors.css';
import { useEffect } from 'react';
import { FIRST_HOUR, LECTURE_CUTS } from '../../../content/first-hour/firstHour';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import {
  BUILDER_PAGE,
  INSTRUCTORS_PAGE,
  NEW_LESSON_PAGE,
  TALK_PAGE,
} from '../../../store/appLocation';
import { changeView } from '../../../store/store';
import { Notice } from '../../session/notices/Notice';
import { Header } from '../../stage/Header';
import { Door } from './Door';
import { instructorTexts } from './instructorTexts';

/** Renders the ready-made lecture, followed by the cards for teaching and for authoring. */
export default function InstructorsPage() {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const texts = instructorTexts[lang];
  useEffect(() => {
    window.scrollTo(0, 0);
  }, []);
  return (
    <div className="page home contents instructors">
      <Header />
      <Notice />
      <main id="stage" tabIndex={-1}>
        <div className="contents-head">
          <h2>{INSTRUCTORS_PAGE.title[lang]}</h2>
          <p>{texts.introduction}</p>
        </div>
        <section className="lecture-card">
          <div>
            <h3>{texts.lecture(FIRST_HOUR.title[lang])}</h3>
            <p>{texts.lectureSummary}</p>
          </div>
          {LECTURE_CUTS.map(({ minutes, link }) => (
            <a key={link} className="home-start" href={link}>
              <b>
                {texts.lectureLength(minutes)} <span aria-hidden="true">→</span>
              </b>
            </a>
          ))}
        </section>
        <h3>{texts.teach}</h3>
        <div className="home-doors">
          <Door link={TALK_PAGE.link} title={TALK_PAGE.title[lang]} text={texts.talkSummary} />
          <Door link="#/assign" title={texts.assign} text={texts.assignSummary} />
          <Door link="#/grade" title={texts.grade} text={texts.gradeSummary} />
          <DialogDoor
            title={texts.offline}
            text={texts.offlineSummary}
            onOpen={() => changeView(store, { offlineOpen: true })}
          />
        </div>
        <h3>{texts.write}</h3>
        <div className="home-doors">
          <DialogDoor
            title={texts.handout}
            text={texts.handoutSummary}
            onOpen={() => changeView(store, { incoming: { name: '', text: '' } })}
          />
          <Door
            link={NEW_LESSON_PAGE.link}
            title={NEW_LESSON_PAGE.title[lang]}
            text={texts.lessonSummary}
          />
          <Door link="#/write-a-lab" title={texts.lab} text={texts.labSummary} />
          <Door
            link={BUILDER_PAGE.link}
            title={BUILDER_PAGE.title[lang]}
            text={texts.builderSummary}
          />
        </div>
      </main>
    </div>
  );
}

interface DialogDoorProps {
  readonly title: string;
  readonly text: string;
  readonly onOpen: () => void;
}

/** A card like `Door` that opens a dialog instead of a page. */
function DialogDoor({ title, text, onOpen }: DialogDoorProps) {
  return (
    <div className="door">
      <button type="button" aria-haspopup="dialog" onClick={onOpen}>
        {title}
      </button>
      <p>{text}</p>
    </div>
  );
}
