import '../labs/labList.css';
import { useOrreryState } from '../../hooks/useOrrery';
import { LEVELS_PAGE } from '../../store/appLocation';
import { LabsBar } from '../labs/LabsBar';
import { LevelList } from './LevelList';

/**
 * The page that lists the levels, exercises in which the student makes a component's decisions. The
 * home page links to it.
 */
export function LevelsPage() {
  const title = LEVELS_PAGE.title[useOrreryState(({ view }) => view.lang)];
  return (
    <div className="page home labs-page">
      <LabsBar title={title} heading={title} />
      <main id="stage" tabIndex={-1} className="labs-sheet">
        <LevelList />
      </main>
    </div>
  );
}
