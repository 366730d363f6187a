/** The home page: four live pictures as tabs, under the links to everything else. */

import '../../styles/home.css';
import '../../styles/homeBreakpoints.css';
import './homePage.css';
import { lazyComponent } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { PENDING_PAGE } from '../../store/appLocation';
import type { HomePicture } from '../../store/homePictures';
import type { CatalogEntry } from '../../store/services/library';
import { changeView } from '../../store/store';
import { togglePresenting } from '../../store/view';
import { buildHomeChapters, findLessonToOpen } from '../catalog/homeChapters';
import { getLessonLink } from '../catalog/lessonPath';
import { useCatalog } from '../catalog/useCatalog';
import { Notice } from '../notices/Notice';
import { useWorkspaceTexts } from '../workspace/texts';
import { FirstHourLink } from './FirstHourLink';
import { HomeBar } from './HomeBar';
import { HomeStage } from './HomeStage';
import { PictureTabs } from './PictureTabs';
import { useHomeTranslate } from './texts';

const LiveMenu = lazyComponent(async () => ({ default: (await import('./LivePicture')).LiveMenu }));

export function Home({ picture }: { readonly picture: HomePicture }) {
  const translate = useHomeTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const hasRun = useOrreryState(({ run }) => run !== null);
  const isPresenting = useOrreryState(({ view }) => view.presenting !== null);
  const { status, entries } = useCatalog();
  const resume = useLessonToResume(entries);
  const more = (
    <>
      <div className="menu-list">
        {resume && <a href={resume.link}>{resume.text}</a>}
        <a href={PENDING_PAGE.link}>{PENDING_PAGE.title[lang]}</a>
      </div>
      {hasRun && <LiveMenu />}
    </>
  );
  return (
    <div
      className="home home-page"
      data-panel="gallery"
      data-busy={status === 'loading'}
      data-presenting={isPresenting || undefined}
    >
      <HomeBar more={more}>
        <p className="home-tagline">
          {resume ? (
            <a className="home-resume" href={resume.link}>
              {resume.text} →
            </a>
          ) : (
            translate('home.title')
          )}
        </p>
      </HomeBar>
      <div className="home-tabs-row">
        <PictureTabs current={picture} />
        {isPresenting ? <ExitButton /> : <FirstHourLink />}
      </div>
      <Notice />
      <HomeStage picture={picture} />
    </div>
  );
}

/** Null unless the student is in the middle of the course. */
function useLessonToResume(
  entries: readonly CatalogEntry[],
): { link: string; text: string } | null {
  const translate = useHomeTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const visits = useOrreryState((state) => state.lessonProgress);
  const next = findLessonToOpen(buildHomeChapters(entries), visits);
  if (next?.reason !== 'next') return null;
  const { id, title } = next.lesson;
  return { link: getLessonLink(id, visits), text: translate('home.next', { title: title[lang] }) };
}

function ExitButton() {
  const { store } = useOrrery();
  const texts = useWorkspaceTexts();
  return (
    <button
      type="button"
      className="quiet"
      title={texts.stopPresenting}
      onClick={() => changeView(store, togglePresenting(store.getState().view))}
    >
      {texts.exit}
    </button>
  );
}
