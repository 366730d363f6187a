import './firstPicture.css';
import '../../components/figures.css';
import { useCallback, useEffect, useRef, useState } from 'react';
import { isFinished } from '../../store/done';
import {
  type CatalogueEntry,
  type MiniLayout,
  miniSize,
  OVERVIEW_ROOMS,
  PICTURE_ROOMS,
  type Picture,
  type PictureRoom,
} from '../../store/services/library';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { linkOfLesson } from './lessonPath';
import { useHomeSay } from './texts';

/** The page's one filled button: into the lesson, at the step where it was left. */
export function BeginButton({
  lesson,
  words,
}: {
  readonly lesson: CatalogueEntry;
  /** What stands beside "Begin". */
  readonly words: 'first' | 'minutes' | 'lesson';
}) {
  const say = useHomeSay();
  const lang = useOrreryState(({ view }) => view.lang);
  const done = useOrreryState((state) => state.done);
  const { id, title, minutes: count } = lesson;
  return (
    <a className="home-begin" href={linkOfLesson(id, done)}>
      <b>
        {say(isFinished(done, id) ? 'home.again' : done.length > 0 ? 'home.goOn' : 'home.begin')}
      </b>{' '}
      <small>
        {words === 'lesson'
          ? say('home.lesson', { title: title[lang], count })
          : say(words === 'first' ? 'home.first' : 'lesson.minutes', { count })}
      </small>
    </a>
  );
}

/** A first visit: the lesson's command is typed already, and the button under it is the Enter key. */
export function TypedBeginning({
  lesson,
  room,
}: {
  readonly lesson: CatalogueEntry;
  readonly room: PictureRoom;
}) {
  const say = useHomeSay();
  const lang = useOrreryState(({ view }) => view.lang);
  const picture = usePicture(lesson.id);
  const button = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    const press = ({ key, target, repeat }: KeyboardEvent) => {
      // Whatever has the focus keeps its own Enter.
      const isFree = target instanceof Element && target.matches('body, main');
      if (key === 'Enter' && isFree && !repeat) button.current?.click();
    };
    window.addEventListener('keydown', press);
    return () => window.removeEventListener('keydown', press);
  }, []);
  const markup = picture?.kind === 'figure' ? picture.overview?.[lang][room] : undefined;
  const { width, height } = OVERVIEW_ROOMS[room];
  const href = linkOfLesson(lesson.id, []);
  return (
    <div className="home-stage home-beginning home-typed">
      <div className="home-offer">
        <code className="home-title">$ {lesson.command}</code>
        <a ref={button} className="home-begin" href={href}>
          <b>{say('home.enter')}</b> <small>{say('home.first', { count: lesson.minutes })}</small>
        </a>
      </div>
      <a
        className="home-picture cluster-map"
        href={href}
        tabIndex={-1}
        aria-label={lesson.title[lang]}
        data-picture="overview"
      >
        {markup !== undefined && (
          <svg
            ref={(svg) => {
              if (svg !== null) svg.innerHTML = markup;
            }}
            viewBox={`0 0 ${width} ${height}`}
            preserveAspectRatio="xMinYMid"
            aria-hidden="true"
          />
        )}
      </a>
    </div>
  );
}

/**
 * What the lesson begins with. To look at, and to press for whoever has a pointer: the button beside it says the same
 * to everybody.
 */
export function FirstPicture({
  lesson,
  room,
}: {
  readonly lesson: CatalogueEntry;
  readonly room: PictureRoom;
}) {
  const { id } = lesson;
  const title = useOrreryState(({ view }) => lesson.title[view.lang]);
  const picture = usePicture(id);
  const done = useOrreryState((state) => state.done);
  return (
    <a
      className="home-picture"
      href={linkOfLesson(id, done)}
      tabIndex={-1}
      aria-label={title}
      data-picture={picture?.kind ?? ''}
    >
      {picture?.kind === 'mini' && <MiniFrame layout={picture.layout} id={id} />}
      {picture?.kind === 'figure' && <Still drawn={picture.drawn} room={room} />}
    </a>
  );
}

function Still({
  drawn,
  room,
}: {
  readonly drawn: Extract<Picture, { kind: 'figure' }>['drawn'];
  readonly room: PictureRoom;
}) {
  const lang = useOrreryState(({ view }) => view.lang);
  const markup = drawn[lang][room];
  const fill = useCallback(
    (place: HTMLElement | null) => {
      if (place === null) return;
      place.innerHTML = markup;
      for (const one of place.querySelectorAll<HTMLElement>('[data-style]'))
        one.style.cssText = one.dataset.style ?? '';
      lookAtThings(place);
    },
    [markup],
  );
  const { width, height } = PICTURE_ROOMS[room];
  return (
    <svg key={markup} viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      <foreignObject width={width} height={height}>
        <div ref={fill} />
      </foreignObject>
    </svg>
  );
}

/** Room around what is drawn. */
const AIR = 16;

/** A lesson's stage has room for what will come; here the picture is as large as what stands there already. */
function lookAtThings(place: HTMLElement): void {
  const svg = place.closest<SVGSVGElement>('svg');
  const toPaper = svg?.getScreenCTM()?.inverse();
  const boxes = [...place.querySelectorAll('text, [data-layer] > *')]
    .map((thing) => thing.getBoundingClientRect())
    .filter(({ width, height }) => width > 0 && height > 0);
  if (svg === null || toPaper === undefined || boxes.length === 0) return;
  const from = new DOMPoint(
    Math.min(...boxes.map(({ left }) => left)),
    Math.min(...boxes.map(({ top }) => top)),
  ).matrixTransform(toPaper);
  const to = new DOMPoint(
    Math.max(...boxes.map(({ right }) => right)),
    Math.max(...boxes.map(({ bottom }) => bottom)),
  ).matrixTransform(toPaper);
  const size = [to.x - from.x + 2 * AIR, to.y - from.y + 2 * AIR];
  svg.setAttribute('viewBox', [from.x - AIR, from.y - AIR, ...size].join(' '));
}

/** null = on its way. A picture that does not come leaves its place empty: the words and the button are there. */
function usePicture(id: string): Picture | null {
  const { library } = useOrrery();
  const [found, setFound] = useState<{ readonly id: string; readonly picture: Picture } | null>(
    null,
  );
  useEffect(() => {
    let isCurrent = true;
    library.picture(id).then(
      (picture) => isCurrent && picture !== null && setFound({ id, picture }),
      () => undefined,
    );
    return () => {
      isCurrent = false;
    };
  }, [library, id]);
  return found?.id === id ? found.picture : null;
}

/** The poster of a lesson without a figure, too small for words. */
function MiniFrame({ layout, id }: { readonly layout: MiniLayout; readonly id: string }) {
  const hatch = `hatch-${id}`;
  const { width, height } = miniSize;
  const { ground } = layout;
  return (
    <svg className="mini" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      <defs>
        <pattern
          id={hatch}
          width="6"
          height="6"
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"
        >
          <line y2="6" className="hatch" />
        </pattern>
        <clipPath id={`${hatch}-ground`}>
          <rect width={ground} height={height} />
        </clipPath>
      </defs>
      <rect x={ground} width={width - ground} height={height} className="paper" />
      {layout.cut !== null && (
        <g clipPath={`url(#${hatch}-ground)`}>
          <polygon
            points={layout.cut.side.map(({ x, y }) => `${x},${y}`).join(' ')}
            fill={`url(#${hatch})`}
          />
          <line
            x1={layout.cut.from.x}
            y1={layout.cut.from.y}
            x2={layout.cut.to.x}
            y2={layout.cut.to.y}
            className="cut"
          />
        </g>
      )}
      {layout.links.map(({ key, from, to }) => (
        <line key={key} x1={from.x} y1={from.y} x2={to.x} y2={to.y} className="wire" />
      ))}
      {layout.members.map(({ key, appearance, text, x, y }) => (
        <g key={key} className={`member ${appearance}`} transform={`translate(${x} ${y})`}>
          <circle r="12" className="body" />
          {appearance === 'leader' && <circle r="15" className="ring" />}
          <text y="4">{text}</text>
        </g>
      ))}
      {layout.cells.map(({ key, x, y, term, isCommitted }) => (
        <g
          key={key}
          className={`cell ${term % 2 === 1 ? 'odd' : 'even'} ${isCommitted ? '' : 'open'}`}
        >
          <rect x={x} y={y} width={layout.cellSize.width} height={layout.cellSize.height} rx="2" />
          <text x={x + layout.cellSize.width / 2} y={y + 13}>
            {term}
          </text>
        </g>
      ))}
      <path d={layout.stair} className="stair" />
    </svg>
  );
}
