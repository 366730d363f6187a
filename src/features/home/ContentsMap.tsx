/** The map as a table of contents: a drawing from the build, with a link on each component. */

import { useLayoutEffect, useRef, useSyncExternalStore } from 'react';
import { getWindowSize, subscribeToResize } from '../../hooks/pageLayout';
import { useAsync } from '../../hooks/useAsync';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { COURSE_PAGE } from '../../store/appLocation';
import type { HomeMap, HomeMapDrawing } from '../../store/services/library';
import {
  getComponentTopic,
  getProgress,
  type HomeChapter,
  selectChapters,
} from '../catalog/homeChapters';
import { LessonCount } from './LessonProgress';
import { useHomeTranslate } from './texts';

export function ContentsMap({ chapters }: { readonly chapters: readonly HomeChapter[] }) {
  const translate = useHomeTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const visits = useOrreryState((state) => state.lessonProgress);
  const drawing = useDrawing();
  if (!drawing) return <div className="contents-map" data-busy={drawing === undefined} />;
  const { width, height, cards } = drawing;
  const toPercent = (fraction: number) => `${100 * fraction}%`;
  return (
    <nav className="contents-map" aria-label={translate('home.map')}>
      <StaticDrawing drawing={drawing} />
      {cards.map((card) => {
        const topic = getComponentTopic(card.component);
        const progress = getProgress(selectChapters(chapters, topic), visits);
        if (progress.count === 0) return null;
        return (
          <a
            key={card.component}
            href={`${COURSE_PAGE.link}/${topic}`}
            className={`contents-card tone-${card.component}`}
            data-footer={card.hasFooter}
            style={{
              left: toPercent(card.x / width),
              top: toPercent(card.y / height),
              width: toPercent(card.width / width),
              height: toPercent(card.height / height),
              fontSize: `${(100 * FONT_SIZE) / width}cqw`,
            }}
          >
            <span className="sr-only">
              {card.name}. {card.job[lang]}{' '}
            </span>
            <b>
              <LessonCount progress={progress} isShort={card.hasFooter} />{' '}
              <span aria-hidden="true">→</span>
            </b>
          </a>
        );
      })}
    </nav>
  );
}

interface LoadedDrawing extends HomeMapDrawing {
  readonly markup: string;
}

function StaticDrawing({ drawing }: { readonly drawing: LoadedDrawing }) {
  const { markup } = drawing;
  const svg = useRef<SVGSVGElement>(null);
  useLayoutEffect(() => {
    if (svg.current !== null) svg.current.innerHTML = markup;
  }, [markup]);
  return <svg ref={svg} viewBox={`0 0 ${drawing.width} ${drawing.height}`} aria-hidden="true" />;
}

/** The font size of the drawing, in its own units. */
const FONT_SIZE = 12;
/** The height of everything on the page but the map. */
const PAGE_HEIGHT_WITHOUT_MAP = 290;
const MIN_SCALE = { normal: 0.93, projector: 1.35 };

/** The width that contents.css leaves beside the margins and the first hour's card. */
function getMapWidth(windowWidth: number): number {
  const cardWidth = windowWidth >= 1_200 ? 420 : windowWidth >= 1_000 ? 336 : 0;
  return windowWidth - 48 - cardWidth;
}

/** The drawing fills the map's width. Returns the widest one whose text stays legible. */
function chooseDrawing(
  map: HomeMap | null | undefined,
  windowSize: ReturnType<typeof getWindowSize>,
  isProjector: boolean,
): HomeMapDrawing | undefined {
  const getScale = ({ width }: HomeMapDrawing) => getMapWidth(windowSize.width) / width;
  const [widest, next] =
    map?.filter(
      (drawing) => getScale(drawing) >= MIN_SCALE[isProjector ? 'projector' : 'normal'],
    ) ?? [];
  if (widest === undefined) return map?.at(-1);
  const isTooTall = widest.height * getScale(widest) > windowSize.height - PAGE_HEIGHT_WITHOUT_MAP;
  const isNextFlatter =
    next !== undefined && next.height / next.width < widest.height / widest.width;
  return isTooTall && isNextFlatter ? next : widest;
}

/**
 * Loads only the drawing for this window and language, and keeps the previous one until it arrives.
 * Undefined while the first one loads, and null if there is none.
 */
function useDrawing(): LoadedDrawing | null | undefined {
  const { lang, theme } = useOrreryState(({ view }) => view);
  const map = useHomeMap();
  const chosen = useSyncExternalStore(subscribeToResize, () =>
    chooseDrawing(map, getWindowSize(), theme === 'projector'),
  );
  const { data, error } = useAsync(
    () => chosen?.loadMarkup[lang]().then((markup) => ({ ...chosen, markup })) ?? null,
    [chosen, lang],
    { keepsPrevious: true },
  );
  return map === null || (data === undefined && error !== null) ? null : data;
}

/** Undefined while loading. Without a map, the course still leads to every lesson. */
function useHomeMap(): HomeMap | null | undefined {
  const { library } = useOrrery();
  const { data, error } = useAsync(() => library.loadHomeMap(), [library]);
  return error === null ? data : null;
}
