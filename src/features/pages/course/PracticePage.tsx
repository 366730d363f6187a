/** The levels and the labs, as two lists under the course's header. */

import '../../../styles/home.css';
import '../../../styles/homeBreakpoints.css';
import '../home/contents.css';
import './course.css';
import type { ReactElement } from 'react';
import { useAsync } from '../../../hooks/useAsync';
import { useOrreryState } from '../../../hooks/useOrrery';
import { LABS_PAGE, LEVELS_PAGE, PRACTICE_PAGE } from '../../../store/appLocation';
import { LevelList } from '../../activities/levels/LevelList';
import { LevelThumbnail } from '../../activities/levels/LevelThumbnail';
import { loadLevelPictures } from '../../activities/levels/levelPictures';
import { Notice } from '../../session/notices/Notice';
import { Header } from '../../stage/Header';
import { LabList } from '../../teaching/lab-pages/LabList';

export default function PracticePage(): ReactElement {
  const lang = useOrreryState(({ view }) => view.lang);
  const shown = useOrreryState(({ place }) => (place.page === 'labs' ? LABS_PAGE : LEVELS_PAGE));
  return (
    <div className="page home contents practice">
      <Header />
      <Notice />
      <main id="stage" tabIndex={-1}>
        <div className="contents-head">
          <h2>{PRACTICE_PAGE.title[lang]}</h2>
          <nav className="practice-tabs" aria-label={PRACTICE_PAGE.title[lang]}>
            {[LEVELS_PAGE, LABS_PAGE].map((list) => (
              <a
                key={list.link}
                href={list.link}
                aria-current={list === shown ? 'page' : undefined}
              >
                {list.title[lang]}
              </a>
            ))}
          </nav>
        </div>
        {shown === LABS_PAGE ? <LabList /> : <Levels />}
      </main>
    </div>
  );
}

function Levels(): ReactElement {
  const lang = useOrreryState(({ view }) => view.lang);
  const { data: pictures } = useAsync(() => loadLevelPictures(lang), [lang]);
  const renderPicture = (id: string) => <LevelThumbnail picture={pictures?.[id]} />;
  return <LevelList renderPicture={pictures === null ? undefined : renderPicture} />;
}
