import './beside.css';
import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import type { Scenario } from '../../scenario/types';
import { hasScenes } from '../../store/steps';
import { part } from '../../ui/later';
import { OrreryContext } from '../../ui/orrery';
import { useSize } from '../../ui/size';
import { useBuilderWords } from './builderTexts';
import type { Preview } from './preview';

const Lesson = part(async () => ({ default: (await import('../lesson/LessonPage')).LessonPage }));
const Guide = part(() => import('./Guide'));

const PANES = ['lesson', 'cluster', 'guide'] as const;
type Pane = (typeof PANES)[number];

interface Props {
  /** Names the draft: another one opens with its own pane. */
  readonly turn: number;
  readonly hasLesson: boolean;
  /** The text has problems, and the lesson is its last good version. */
  readonly isOld: boolean;
  readonly lesson: ReactNode;
  readonly cluster: ReactNode;
}

/** What stands beside the text: the running lesson, the cluster's form, or the guide. */
export function Beside({ turn, hasLesson, isOld, lesson, cluster }: Props) {
  const words = useBuilderWords();
  const [chosen, choose] = useState<{ readonly turn: number; readonly pane: Pane } | null>(null);
  const panes = PANES.filter((one) => hasLesson || one !== 'lesson');
  const pane = panes.find((one) => chosen?.turn === turn && one === chosen.pane) ?? panes[0];
  return (
    <section className="bd-beside" aria-label={words.panes}>
      <header>
        {panes.map((one) => (
          <button
            key={one}
            type="button"
            className="quiet"
            aria-pressed={one === pane}
            onClick={() => choose({ turn, pane: one })}
          >
            {words.pane[one]}
          </button>
        ))}
        {pane === 'lesson' && isOld && <p className="look">{words.lastGood}</p>}
      </header>
      {pane === 'lesson' && lesson}
      {pane === 'cluster' && cluster}
      {pane === 'guide' && <Guide onOpened={() => choose(null)} />}
    </section>
  );
}

/** The least room of a lesson with its options beside the picture; in less it is drawn smaller. */
const LEAST = { width: 760, height: 592 };
/** Narrower windows have the lesson of a phone. */
const PHONE = 640;

/** The lesson's own page, in a box. */
export function LessonBox({
  preview,
  scenario,
}: {
  readonly preview: Preview | null;
  readonly scenario: Scenario | null;
}) {
  const words = useBuilderWords();
  if (scenario === null || preview === null) return <p className="bd-empty">{words.nothingYet}</p>;
  if (!hasScenes(scenario)) return <p className="bd-empty">{words.noFigure}</p>;
  return <Running preview={preview} />;
}

function Running({ preview: { orrery } }: { readonly preview: Preview }) {
  const [room, size] = useSize<HTMLDivElement>();
  const isThere = useStore(orrery.store, ({ place }) => place.page !== 'opening');
  const zoom =
    size === null || window.innerWidth < PHONE
      ? 1
      : Math.min(1, size.width / LEAST.width, size.height / LEAST.height);
  return (
    <div ref={room} className="bd-lesson">
      <div
        ref={(element) => void Object.assign(orrery.box ?? {}, { current: element })}
        style={{ zoom }}
      >
        <OrreryContext value={orrery}>{isThere && size !== null && <Lesson />}</OrreryContext>
      </div>
    </div>
  );
}
