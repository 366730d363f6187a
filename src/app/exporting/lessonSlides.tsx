import type { ComponentType } from 'react';
import type { Lang } from '../../i18n/text';
import { Film, type Shot } from '../../player/paced';
import type { QuestionAnswer } from '../../player/types';
import type { Figure, FigureName } from '../../scenario/figures';
import { figureOf } from '../../scenario/figures';
import type { Size } from '../../scenario/panel';
import type { Scenario } from '../../scenario/types';
import { chooseFrom, type Facts, plainText, renderNarration } from '../../ui/narration';
import type { Orrery } from '../../ui/orrery';
import type { FigureProps } from '../../ui/viewProps';
import { FIGURE_LOADERS } from '../../views/figureLoaders';
import { sharesOf } from '../lesson/room';
import { leadOf } from '../lesson/screening';
import { type Answerable, placeOf, questionOf } from '../lesson/segments';
import { type Still, stillOf } from './stillPicture';
import { openStudio, type Reel, SLIDE } from './studio';

/** A lesson away from its page: what is said and asked in each step, and any instant of it as a slide. */

export interface Script {
  readonly scenario: Scenario;
  readonly lang: Lang;
  readonly figure: Figure<FigureName>;
  readonly Drawn: ComponentType<FigureProps>;
  readonly steps: readonly Step[];
  /** '' = it has no closing. */
  readonly takeaway: string;
}

export interface Step {
  readonly index: number;
  /** null = its moments did not come in this run. */
  readonly film: Film | null;
  readonly clauses: readonly string[];
  readonly asked: Asked | null;
}

export interface Asked {
  readonly ask: Answerable;
  readonly question: string;
  /** None where a thing in the picture is meant. */
  readonly options: readonly string[];
  /** null = the run has none. */
  readonly answer: QuestionAnswer | null;
  /** Virtual microseconds from which the picture shows it. */
  readonly reveal: number;
  /** A text of the question, with all that the run knows put in. */
  say(text: string): string;
}

/** Of the run on the stage, once it has been computed; the viewer's guesses are neither read nor written. */
export async function scriptOf({ store, session }: Orrery, lang: Lang): Promise<Script> {
  await session.computed();
  const { run } = store.getState();
  const figure = figureOf(run?.input.scenario.figure ?? '');
  if (run === null || figure === null) throw new Error('this run has no lesson with a figure');
  const { scenario } = run.input;
  const said = (text: string, facts: Facts = {}) => plainText(renderNarration(text, facts, lang));
  const steps = scenario.lesson.map(async (step, index): Promise<Step> => {
    const { facts = {}, reveal } = run.lesson.steps[index] ?? {};
    const scene = await session.query('scene', { step: index });
    const ask = questionOf(step);
    const answer = ask && (await session.query('answer', { step: index }));
    return {
      index,
      film: scene && new Film(scene, leadOf(scenario.lesson, index)),
      clauses: (step.scene?.clauses ?? []).map(({ say }) =>
        said(chooseFrom(say, facts)?.text[lang] ?? '', facts),
      ),
      asked: ask && {
        ask,
        question: said(ask.question[lang], facts),
        options:
          ask.kind === 'choice' ? ask.options.map(({ text }) => said(text[lang], facts)) : [],
        answer: answer && { ...answer, facts: { ...facts, ...answer.facts } },
        reveal: reveal ?? Number.POSITIVE_INFINITY,
        say: (text) => said(text, { ...facts, ...answer?.facts }),
      },
    };
  });
  return {
    scenario,
    lang,
    figure,
    steps: await Promise.all(steps),
    Drawn: (await FIGURE_LOADERS[figure.name]()).default,
    takeaway: said(scenario.closing?.takeaway[lang] ?? '', run.lesson.closing ?? {}),
  };
}

interface DrawnProps extends Pick<FigureProps, 'size' | 'room' | 'variant' | 'still'> {
  readonly script: Script;
  readonly index: number;
  readonly shot: Shot;
}

/** The figure alone. */
export function Drawn({ script, index, shot, ...rest }: DrawnProps) {
  const { lesson, titles } = script.scenario;
  const layersOf = (step: number) => lesson[step]?.scene?.show;
  const show = new Set(layersOf(index));
  const { glide } = shot;
  const shown = glide?.isFirst ? new Set(layersOf(index - 1) ?? show) : show;
  return (
    <div className="slide-stage" style={rest.size}>
      <script.Drawn
        {...rest}
        instant={shot}
        show={show}
        ever={new Set(lesson.flatMap(({ scene }) => scene?.show ?? []))}
        glide={glide === null || rest.still ? null : { ...glide, shown }}
        landed={shot.landed}
        lang={script.lang}
        titles={titles}
        asked=""
        selection={null}
        onSelect={() => undefined}
      />
    </div>
  );
}

const STAGE: Size = { width: SLIDE.width, height: 536 };
/** Of a longer sentence the letters give way. A Korean one counts twice. */
const WORDY = 190;

interface SlideProps {
  readonly script: Script;
  /** The one behind the last is the lesson's end. */
  readonly index: number;
  readonly millis: number;
  /** No other step is seen with it, so it needs no room for their options. */
  readonly isAlone: boolean;
}

/** As the lesson's page has it: a question stays until the first word of its answer is true. */
export function Slide({ script, index, millis, isAlone }: SlideProps) {
  const { scenario, steps, figure, lang } = script;
  const isEnd = index >= steps.length;
  const own = isEnd ? steps.findLast(({ film }) => film !== null) : steps[index];
  const shot = own?.film?.shot(isEnd ? Number.POSITIVE_INFINITY : millis);
  if (own === undefined || shot === undefined)
    throw new Error('this step does not come in the run');
  const before = isEnd || isAlone ? undefined : steps[index - 1];
  const isAnswering = before?.asked != null && shot.told === 0;
  const told = isAnswering ? before : own;
  const clauses = isEnd ? [script.takeaway] : told.clauses;
  const question = isEnd ? undefined : told.asked?.question;
  const open = !isEnd && shot.isOver ? own.asked : null;
  const asked = open ?? before?.asked ?? null;
  const isShown = open === null && asked !== null && (shot.isOver || shot.at >= asked.reveal);
  const right = isShown && asked.answer?.kind === 'choice' ? asked.answer.option : null;
  const { room, aside } = sharesOf(STAGE, figure.asks);
  const isCentred = isAlone && (isEnd || !own.asked?.options.length);
  const { number, total } = placeOf(scenario, index);
  const length = `${clauses.join(' ')}${question ?? ''}`.replace(/[가-힣]/g, '..').length;
  return (
    <div className="slide" style={SLIDE}>
      <div className={length > WORDY ? 'slide-words wordy' : 'slide-words'}>
        <p>
          {clauses.map((clause, i) => (
            <span key={clause} className={isEnd || isAnswering || i < shot.told ? '' : 'later'}>
              {`${clause} `}
            </span>
          ))}
        </p>
        {question && <b className={isAnswering || shot.isOver ? '' : 'later'}>{question}</b>}
      </div>
      <div className="slide-stage">
        <Drawn
          script={script}
          index={own.index}
          shot={shot}
          size={STAGE}
          room={isCentred ? { ...room, x: (STAGE.width - room.width) / 2 } : room}
          variant="study"
          still={false}
        />
        <ol
          className={`slide-options ${figure.asks}`}
          style={{ left: aside.x, top: aside.y, width: aside.width, height: aside.height }}
        >
          {asked?.options.map((option, i) => (
            <li key={option} className={right === null ? '' : i === right ? 'was' : 'not'}>
              <span>{i === right ? '✓' : i + 1}</span>
              <span>{option}</span>
            </li>
          ))}
        </ol>
      </div>
      <p className="slide-foot">
        <span>{`${scenario.title[lang]} · ${number}/${total}`}</span>
        <span>Orrery</span>
      </p>
    </div>
  );
}

/** Milliseconds: nobody can press Next in a video, so a picture waits for the reader. */
const WAIT = { after: 700, least: 3_000, letter: 45, question: 4_000 };

function secondsOf({ steps, takeaway }: Script, index: number): number {
  const { film, clauses, asked } = steps[index] ?? { clauses: [takeaway] };
  if (film === null) return 0;
  const reading = clauses.join(' ').replace(/[가-힣]/g, '..').length * WAIT.letter;
  const told = Math.max((film?.paced.total ?? 0) + WAIT.after, reading, WAIT.least);
  return Math.ceil((told + (asked ? WAIT.question : 0)) / 1_000);
}

/** One step, counted from 0; null = the whole lesson with its closing sentence. */
export function lessonReel(script: Script, step: number | null): Reel {
  const count = script.steps.length + (script.takeaway === '' ? 0 : 1);
  const indices = step === null ? Array.from({ length: count }, (_, index) => index) : [step];
  return {
    seconds: indices.reduce((sum, index) => sum + secondsOf(script, index), 0),
    async *frames(rate, { signal }) {
      const draw = openStudio(signal, script.lang);
      for (const index of indices) {
        const total = script.steps[index]?.film?.paced.total ?? 0;
        let last: Still | null = null;
        for (let frame = 0; frame < secondsOf(script, index) * rate; frame += 1) {
          const millis = (frame * 1_000) / rate;
          const slide = (
            <Slide script={script} index={index} millis={millis} isAlone={step !== null} />
          );
          const still: Still = last ?? (await stillOf(draw(slide), ''));
          if (millis >= total) last = still;
          yield still;
        }
      }
    },
  };
}
