import '../lesson/lessonPage.css';
import './embed.css';
import { type ReactNode, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Figure } from '../../scenario/figures';
import { figureOf } from '../../scenario/figures';
import type { Size } from '../../scenario/panel';
import { nameOfSelection } from '../../store/selection';
import { part } from '../../ui/later';
import { OrreryContext, useOrrery, useOrreryState } from '../../ui/orrery';
import { useSize } from '../../ui/size';
import { Candidates } from '../lesson/Candidates';
import { Controls } from '../lesson/Controls';
import { useFilms } from '../lesson/LessonPage';
import { useLessonKeys } from '../lesson/lessonKeys';
import { Options } from '../lesson/Options';
import { Picture } from '../lesson/Picture';
import { Told } from '../lesson/Told';
import { WatchingContext } from '../lesson/watching';
import { Notice } from '../notices/Notice';
import { linkOf, momentName } from '../sharing/address';
import { useEmbedWords } from './embedTexts';
import { type Framed, fitFigure, isLow } from './fitting';
import { connectHost } from './host';
import { readFraming } from './hostProtocol';

const LessonCard = part(() => import('../lesson/LessonCard'));
const Explored = part(() => import('./Explored'));

/** Orrery in a frame of somebody's page: the picture, its sentence and a way on (docs/embedding.md). */
export default function Embed() {
  const page = useOrrery();
  // In a box a lesson keeps no guesses and leads to no other one.
  const orrery = useMemo(() => ({ ...page, box: { current: document.body } }), [page]);
  const [{ ui, origin, unread }] = useState(() => readFraming(location.search));
  const words = useEmbedWords();
  const place = useOrreryState((state) => state.place.page);
  const [frame, size] = useSize<HTMLDivElement>();
  useEffect(
    () => (origin === null || parent === window ? undefined : connectHost(orrery, origin)),
    [orrery, origin],
  );
  useOwnHistory();
  const foot = (controls: ReactNode) =>
    ui !== 'none' && (
      <div className="embed-foot">
        {controls}
        <FullWindow />
      </div>
    );
  const shape = size !== null && isLow(size) ? 'low' : 'upright';
  return (
    <OrreryContext value={orrery}>
      <div ref={frame} className={`lesson-page embed ${shape}`} data-ui={ui} tabIndex={-1}>
        <div className="embed-notices">
          {unread.map((name) => (
            <p key={name} role="alert">
              {words.unread[name]}
            </p>
          ))}
          {(place === 'lesson' || place === 'stage') && <Notice />}
        </div>
        {place === 'lesson' ? (
          <Watched foot={foot} />
        ) : place === 'stage' ? (
          <Explored foot={foot} />
        ) : (
          place !== 'opening' && (
            <p className="embed-nothing" role="alert">
              {words.nothing}{' '}
              <a
                className="link"
                href={location.pathname + location.hash}
                target="_blank"
                rel="noopener"
              >
                {words.open}
              </a>
            </p>
          )
        )}
      </div>
    </OrreryContext>
  );
}

function Watched({ foot }: Framed) {
  const { store } = useOrrery();
  // Nothing moves in somebody's page before it is asked to: the step stands there as it ends.
  useLayoutEffect(() => {
    const { place } = store.getState();
    if (place.page === 'lesson') store.setState({ place: { ...place, isReturn: true } });
  }, [store]);
  return (
    <WatchingContext value={useFilms(null)}>
      <Scene />
      {foot(<Controls />)}
    </WatchingContext>
  );
}

function Scene() {
  const words = useEmbedWords();
  const selection = useOrreryState((state) => nameOfSelection(state.selection));
  const [place, box] = useSize<HTMLDivElement>();
  const stage = useRef<HTMLElement>(null);
  const { size, zoom } = useMemo(() => fitFigure(box ?? { width: 0, height: 0 }), [box]);
  const asks = useOrreryState(({ run }) => figureOf(run?.input.scenario.figure ?? '')?.asks);
  const room = useMemo(() => roomIn(size, asks), [size, asks]);
  useLessonKeys(useOrrery().box);
  return (
    <>
      <div className="embed-words">
        <Told />
        <div className="embed-options">
          <Options stage={stage} size={size} aside={room} asks="below" />
        </div>
      </div>
      <div ref={place} className="embed-picture">
        <main
          ref={stage}
          id="stage"
          className="lesson-stage"
          aria-label={words.picture}
          style={{ ...size, zoom }}
        >
          {box !== null && (
            <>
              <Picture size={size} room={room} still={null} />
              <Candidates stage={stage} size={size} />
              {selection !== null && (
                <LessonCard key={selection} selection={selection} stage={stage} size={size} />
              )}
            </>
          )}
        </main>
      </div>
    </>
  );
}

const MARGIN = 16;

/** A figure that has its options beside it is made for so much, and keeps to their side of more. */
const BESIDE = 640;

function roomIn({ width, height }: Size, asks: Figure['asks'] | undefined) {
  const own = Math.min(width - 2 * MARGIN, asks === 'beside' ? BESIDE : width);
  return { x: (width - own) / 2, y: 0, width: own, height };
}

/** The same moment with everything around it. A link, so that no blocker of pop-ups minds it. */
function FullWindow() {
  const { store, session, address } = useOrrery();
  const words = useEmbedWords();
  const moment = useOrreryState(momentName);
  const [url, setUrl] = useState(location.pathname + location.hash);
  useEffect(() => {
    if (moment === null) return;
    let isCurrent = true;
    const state = store.getState();
    void linkOf(state)
      .then(({ route, view }) => address.urlOf({ route, view: { ...view, lang: state.view.lang } }))
      .then((made) => isCurrent && setUrl(made));
    return () => {
      isCurrent = false;
    };
  }, [store, address, moment]);
  return (
    <a
      className="embed-out"
      href={url}
      target="_blank"
      title={words.open}
      aria-label={words.open}
      // The pointer goes down before the link is read: what plays has a moment by then.
      onPointerDown={session.pause}
      onFocus={session.pause}
      rel="noopener"
    >
      <span>Orrery</span> ↗
    </a>
  );
}

/** A frame shares Back with its host. So links inside it get a window of their own. */
function useOwnHistory(): void {
  useEffect(() => {
    function onClick({ target }: MouseEvent): void {
      const link = target instanceof Element ? target.closest('a[href^="#/"]') : null;
      link?.setAttribute('href', location.pathname + link.getAttribute('href'));
      link?.setAttribute('target', '_blank');
    }
    addEventListener('click', onClick, true);
    return () => removeEventListener('click', onClick, true);
  }, []);
}
