/**
 * The page of an interactive slide in the introductory talk. Each step asks the user to act in a
 * simulated cluster or to predict a result, plays the effects, and then explains them.
 * `SlidePlayer` holds the state.
 */

import './slide.css';
import { type MouseEvent, type ReactElement, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { CodeText } from '../../../../components/LabText';
import { QuestionOptions } from '../../../../components/QuestionOptions';
import type { Slide, SlideStep } from '../../../../content/first-hour/types';
import { type CommandFinder, findLessonCommand, useKeyboard } from '../../../../hooks/keymap';
import { type Orrery, OrreryContext, useOrrery, useOrreryState } from '../../../../hooks/useOrrery';
import { requestActivityExit } from '../../../../store/actions/activity';
import { type Direction, TALK_RULES } from '../../../../store/activity';
import { ActivityFrame } from '../../../tools/activity/ActivityFrame';
import { useBallot } from '../../../tools/activity/poll';
import { TalkScreen } from '../TalkScreen';
import { useTalkTexts } from '../talkTexts';
import { listCommands, SlideCommands } from './SlideCommands';
import { SlidePicks } from './SlidePicks';
import { SlidePicture } from './SlidePicture';
import { SlideSentence } from './SlideSentence';
import { getStep, isAtStart, type SlidePlayer } from './slidePlayer';
import type { Choices } from './slideWork';
import { useSlideActivity } from './useSlideActivity';
import { useSlidePlayer } from './useSlidePlayer';

interface Props {
  readonly id: string;
  readonly slide: Slide;
  /** What follows the slide's id in the page's link. */
  readonly path: string;
}

const findArrowKey: CommandFinder<Direction> = (keystroke, allowsCharacters) => {
  if (findLessonCommand(keystroke, allowsCharacters) === null) return null;
  if (keystroke.key === 'ArrowRight') return 1;
  return keystroke.key === 'ArrowLeft' ? -1 : null;
};

export default function SlidePage({ id, slide, path }: Props): ReactElement {
  const page = useOrrery();
  const texts = useTalkTexts();
  const { lang, talk, letterKeys, isLed } = useOrreryState(({ view }) => view);
  const player = useSlidePlayer(slide, path);
  const screen = useStore(player.screen);
  useSlideActivity(id, player, screen);
  const slideServices = useMemo(() => nestServices(page, player), [page, player]);
  const { phase, work, forward } = screen;
  const step = getStep(slide, work.index);

  async function move(direction: Direction): Promise<void> {
    const isUsed = await (direction > 0 ? player.forward({ seen: screen }) : player.back());
    // An earlier press may have opened another part, which this one must not skip.
    if (!isUsed && page.store.getState().view.talk === talk)
      requestActivityExit(page.store, direction);
  }
  useKeyboard(findArrowKey, (direction) => isLed || void move(direction), letterKeys);
  /** The second half of a double click would give the next step away. */
  function onForwardClick({ detail }: MouseEvent): void {
    if (detail !== 2) void move(1);
  }

  // On a phone that follows the class, a choice is a vote, and the presenter shows the answer.
  const ballot = useBallot(TALK_RULES);
  const [votes, setVotes] = useState<Choices>({});
  const chosen = (ballot === null ? work.choices : votes)[step.id] ?? null;
  // The ballot also has a vote from another tab, but only while the question is open.
  if (ballot !== null && phase === 'asking' && ballot.chosen !== null && ballot.chosen !== chosen)
    setVotes({ ...votes, [step.id]: ballot.chosen });
  function choose(option: number): void {
    if (ballot === null) void player.choose(option);
    else ballot.vote(option);
  }
  const options = phase === 'detour' || phase === 'loading' ? undefined : step.options;
  const question = {
    'aria-label': step.task[lang],
    chosen: ballot !== null && phase === 'asking' ? ballot.chosen : chosen,
    answer: phase === 'done' ? options?.findIndex(({ isRight }) => isRight) : undefined,
    state: phase === 'asking' ? 'open' : 'locked',
    hasKeys: true,
    onChoose: choose,
  } as const;
  const choices = options && listsOptions(step) && (
    <QuestionOptions
      {...question}
      className="frame-choices"
      options={options.map(({ text }) => ({
        label: (
          <span>
            <CodeText text={text[lang]} />
          </span>
        ),
      }))}
    />
  );

  // The commands cover a part of the picture, so they close as soon as something happens there.
  const [commandsOpenedAt, setCommandsOpenedAt] = useState<number | null>(null);
  const showsCommands = commandsOpenedAt === screen.changeCount;
  const commands = listCommands(player, screen);
  const commandsButton = commands.length > 0 && (
    <button
      type="button"
      aria-expanded={showsCommands}
      onClick={() => setCommandsOpenedAt(showsCommands ? null : screen.changeCount)}
    >
      {showsCommands ? texts.hideCommands : texts.seeCommands}
    </button>
  );

  const isLeaving = forward === 'next' && work.index === slide.steps.length - 1;
  return (
    <TalkScreen title={slide.title[lang]}>
      <ActivityFrame
        className="slide-frame"
        attributes={{
          'data-slide-id': id,
          'data-slide-step': step.id,
          'data-phase': phase,
          'data-busy': screen.isBusy,
        }}
        sentence={
          <OrreryContext value={slideServices}>
            <SlideSentence step={step} screen={screen} option={chosen} />
          </OrreryContext>
        }
        choices={slide.steps.some(listsOptions) ? choices || null : undefined}
        aside={commandsButton}
        back={{
          label: phase === 'detour' ? texts.undo : texts.back,
          isWorded: phase === 'detour',
          isDisabled: isAtStart(screen) && (talk?.index ?? 0) === 0,
          onPress: () => void move(-1),
        }}
        forward={{
          label: texts.forward[forward],
          isPrimary: forward === 'next',
          isDisabled: phase === 'loading' || (isLeaving && !talk?.parts[talk.index + 1]),
          onPress: () => void move(1),
          attributes: { 'data-talk-next': isLeaving || undefined, onClick: onForwardClick },
        }}
      >
        {({ variant }) => (
          <OrreryContext value={slideServices}>
            <SlidePicture player={player} screen={screen} variant={variant}>
              {options && !listsOptions(step) && (
                <SlidePicks key={step.id} {...question} options={options} />
              )}
            </SlidePicture>
            {showsCommands && <SlideCommands commands={commands} />}
          </OrreryContext>
        )}
      </ActivityFrame>
    </TalkScreen>
  );
}

/**
 * Returns the page's services with the slide's own store and session. Actions from an object's
 * details card go through `player`, like those made in the picture.
 */
function nestServices(page: Orrery, player: SlidePlayer): Orrery {
  const { store, session } = player.services;
  const act: typeof session.act = async (actions) => {
    await Promise.all(actions.map((action) => player.touch(action)));
  };
  return { ...page, store, session: { ...session, act }, pageStore: page.store };
}

/** Whether the options are buttons below the picture, rather than objects to click in it. */
function listsOptions({ options = [] }: SlideStep): boolean {
  return options.some(({ entity }) => entity === undefined);
}
