import '../labs/labList.css';
import { useLayoutEffect, useRef } from 'react';
import { useAsync } from '../../hooks/useAsync';
import { useOrreryState } from '../../hooks/useOrrery';
import { LEVELS_PAGE } from '../../store/appLocation';
import { drawMarks } from '../../viz/drawMarks';
import { LabsBar } from '../labs/LabsBar';
import { LevelList } from './LevelList';
import { type LevelPicture, loadLevelPictures } from './levelPictures';

/** The page that lists the levels. The home page links to it. */
export function LevelsPage() {
  const lang = useOrreryState(({ view }) => view.lang);
  const title = LEVELS_PAGE.title[lang];
  const { data: pictures } = useAsync(() => loadLevelPictures(lang), [lang]);
  const renderPicture = (id: string) => <Picture picture={pictures?.[id]} />;
  return (
    <div className="page home labs-page">
      <LabsBar title={title} heading={title} />
      <main id="stage" tabIndex={-1} className="labs-sheet">
        <LevelList renderPicture={pictures === null ? undefined : renderPicture} />
      </main>
    </div>
  );
}

/** Keeps its room while the picture loads. */
function Picture({ picture }: { readonly picture: LevelPicture | undefined }) {
  const svg = useRef<SVGSVGElement>(null);
  useLayoutEffect(() => {
    if (svg.current !== null && picture !== undefined) drawMarks(svg.current, picture);
  }, [picture]);
  const viewBox = picture && `0 0 ${picture.width} ${picture.height}`;
  return <svg ref={svg} className="level-picture" viewBox={viewBox} aria-hidden="true" />;
}
