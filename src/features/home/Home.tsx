import '../../styles/home.css';
import '../../styles/homeBreakpoints.css';
import './contents.css';
import { DigestsFailure } from '../catalog/DigestsFailure';
import { buildHomeChapters } from '../catalog/homeChapters';
import { useCatalog } from '../catalog/useCatalog';
import { Notice } from '../notices/Notice';
import { ContentsMap } from './ContentsMap';
import { Doors } from './Doors';
import { FirstHourCard } from './FirstHourCard';
import { HomeBar, OfflineStatus } from './HomeBar';
import { useHomeTranslate } from './texts';

/** The home page: the map, one way to start, and four doors. */
export function Home() {
  const translate = useHomeTranslate();
  const { status, entries, retry } = useCatalog();
  const chapters = buildHomeChapters(entries);
  return (
    <div className="page home contents" data-panel="gallery" data-busy={status === 'loading'}>
      <HomeBar />
      <Notice />
      <main id="stage" tabIndex={-1}>
        <div className="contents-head">
          <h2>{translate('home.title')}</h2>
          <p>{translate('home.subtitle')}</p>
          {status === 'failed' && <DigestsFailure retry={retry} />}
        </div>
        <div className="contents-body">
          <FirstHourCard />
          <ContentsMap chapters={chapters} />
        </div>
        <Doors chapters={chapters} />
      </main>
      <footer className="home-foot">
        <OfflineStatus opensDialog />
      </footer>
    </div>
  );
}
