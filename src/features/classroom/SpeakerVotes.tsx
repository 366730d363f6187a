/**
 * In the presenter's own window: the options of the question on the projector, with the class's
 * votes. As in peer instruction, the class votes (round 1), discusses, and votes again (round 2).
 */

import { type ReactNode, type RefObject, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { CodeText } from '../../components/LabText';
import { isHandledByElement } from '../../hooks/keymap';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useRunQuery } from '../../hooks/useRunQuery';
import { findMatchingVariant, renderNarration } from '../../player/narration';
import type { QuestionAnswer } from '../../player/types';
import type { Guess } from '../../protocols/guess';
import { sumBy } from '../../sim/kernel/lists';
import { isCorrectGuess } from '../../store/guesses';
import { useStepFacts } from '../lesson/lessonContext';
import { InlineNarration } from '../lesson/Sentence';
import { toggleVotes } from '../lesson/useLessonKeys';
import { type FigureQuestion, getFigureQuestion } from '../playback/trackSegments';
import { useClassTexts } from './classTexts';
import type { Room } from './room';
import { formatMinutesSeconds, useNow } from './SpeakerNotes';
import { getPollId } from './stateSync';
import { accessTabStorage } from './tabStorage';
import { createVoteCounter, type HandCounts } from './voteCounts';
import { handsSchema, readTabJson } from './windowMessages';

const FIRST_ROUND = 1;
const SECOND_ROUND = 2;

interface VotesProps {
  readonly room: Room;
  /** The iframe that mirrors the projector. */
  readonly frame: RefObject<HTMLIFrameElement | null>;
}

/**
 * Shows the votes on the current lesson step's question, or on the question that the step answers.
 */
export function Votes(props: VotesProps) {
  // A poll's id is `ROUND/QUESTION`. In a lesson, QUESTION starts with the index of the lesson
  // step.
  const firstPollId = useOrreryState((state) => getPollId(state, FIRST_ROUND));
  const [, ...questionPath] = firstPollId.split('/');
  const question = questionPath.join('/');
  const index = Number(questionPath[0]);
  const lesson = useOrreryState(({ run }) => run?.input.scenario.lesson);
  const ask = getFigureQuestion(lesson?.[index]);
  // `levelPoll` holds every poll outside a lesson: in a level, in a guide or on a slide.
  const levelPoll = useOrreryState(({ view }) => view.levelPoll);
  if (ask) return <LessonPoll key={question} {...{ question, index, ask }} {...props} />;
  if (question === '' || levelPoll === null) return null;
  // A slide's poll has a correct `answer`. A level's poll has none, because the chosen option is
  // simulated to show its result.
  const rows = levelPoll.options.map(
    (text, option): VoteRow => ({
      guess: { kind: 'choice', option },
      content: (
        <>
          <CodeText text={text} />
          {option === levelPoll.answer && <CorrectMark />}
          {levelPoll.reasons && (
            <small>
              <CodeText text={levelPoll.reasons[option] ?? ''} />
            </small>
          )}
        </>
      ),
      isCorrect: option === levelPoll.answer,
    }),
  );
  return <Poll key={question} room={props.room} {...{ question, rows }} isOpen />;
}

function CorrectMark() {
  const labels = useClassTexts();
  return (
    <b role="img" aria-label={labels.right}>
      ✓
    </b>
  );
}

interface VoteRow {
  readonly guess: Guess;
  readonly content: ReactNode;
  readonly isCorrect: boolean;
}

/** Time for peer discussion between the two votes. */
const DISCUSSION_MS = 90_000;
/**
 * The share of correct first votes at which the presenter is advised to let the class discuss.
 * Discussion helps most at 35 to 70% (Crouch and Mazur, Peer Instruction: ten years, 2001).
 */
const DISCUSSION_RANGE = { min: 0.35, max: 0.7 };
const MIN_VOTES_FOR_ADVICE = 5;
const DIGIT_KEY_COUNT = 9;
const CANDIDATES_POLL_MS = 200;

function LessonPoll(props: VotesProps & { question: string; index: number; ask: FigureQuestion }) {
  const { room, frame, question, index, ask } = props;
  const lang = useOrreryState(({ view }) => view.lang);
  const answer = useAnswer(index);
  const facts = { ...useStepFacts(index), ...useStepFacts(index + 1), ...answer?.facts };
  // If the question has no explanation, use the narration of the lesson's next step.
  const nextNarration = useOrreryState(({ run }) => run?.input.scenario.lesson[index + 1]?.say);
  const explanations = ask.explain.length > 0 ? ask.explain : (nextNarration ?? []);
  const candidates = useCandidates(frame, question, ask.kind === 'entity');
  const isOpen = useOrreryState(({ place }) => place.page === 'lesson' && place.step === index);
  const answers =
    ask.kind === 'choice'
      ? ask.options.map(({ text, because }, option) => ({
          guess: { kind: 'choice', option } as Guess,
          text: text[lang],
          because,
        }))
      : candidates.map((entity) => {
          const text = entity.slice(entity.lastIndexOf('/') + 1);
          const because = ask.others[text] ?? ask.because;
          return { guess: { kind: 'entity', entity } as Guess, text, because };
        });
  const renderText = (text: string) => (
    <InlineNarration segments={renderNarration(text, facts, lang)} lang={lang} />
  );
  const rows = answers.map(({ guess, text, because }): VoteRow => {
    const isCorrect = answer !== null && isCorrectGuess(guess, answer);
    const reason = isCorrect ? findMatchingVariant(explanations, facts)?.text : because;
    const explanation = reason?.[lang];
    const content = (
      <>
        {renderText(text)}
        {isCorrect && <CorrectMark />}
        {explanation !== undefined && answer !== null && <small>{renderText(explanation)}</small>}
      </>
    );
    return { guess, content, isCorrect };
  });
  return <Poll {...{ room, question, rows, isOpen }} />;
}

interface PollProps {
  readonly room: Room;
  /** The poll's id without its round. */
  readonly question: string;
  readonly rows: readonly VoteRow[];
  /** The projector still shows the question. */
  readonly isOpen: boolean;
}

function Poll({ room, question, rows, isOpen }: PollProps) {
  const labels = useClassTexts();
  const { voteRound, projector } = useStore(room.state);
  // Raised hands, which the presenter counts and enters. They are added to the votes from phones.
  const [hands, setHands] = useState<HandCounts>(
    () => readTabJson(handsSchema, `hands ${question}`) ?? {},
  );
  const [discussionStartedAt, setDiscussionStartedAt] = useState<number | null>(null);
  const now = useNow();

  const countVotes = createVoteCounter(question, hands, projector?.tally);
  const { store } = useOrrery();
  const votesOpen = useOrreryState(({ view }) => view.votesOpen);
  // The projector needs the hands for its chart, and to play the move that the class chose.
  // biome-ignore lint/correctness/useExhaustiveDependencies: a projector that has reloaded needs them again
  useEffect(() => void room.shareHands(question, hands), [room, question, hands, votesOpen]);
  const countAllVotes = (pollRound: number) =>
    sumBy(rows, ({ guess }) => countVotes(pollRound, guess));
  const getVoteShare = (pollRound: number, guess: Guess) =>
    countVotes(pollRound, guess) / Math.max(1, countAllVotes(pollRound));

  function addHands(guess: Guess | undefined, delta: number): void {
    if (guess === undefined) return;
    const name = `${voteRound} ${JSON.stringify(guess)}`;
    const next = { ...hands, [name]: Math.max(0, (hands[name] ?? 0) + delta) };
    accessTabStorage(`hands ${question}`, JSON.stringify(next));
    setHands(next);
  }
  useDigitKeys((digit, hasShift) => addHands(rows[digit - 1]?.guess, hasShift ? -1 : 1));

  const isSecondRound = voteRound === SECOND_ROUND;
  const votingPhase = voteRound === FIRST_ROUND ? 'first' : 'second';
  // `talk` is the discussion between the two rounds.
  const phase = discussionStartedAt === null ? votingPhase : 'talk';
  const correctRow = rows.find(({ isCorrect }) => isCorrect);
  const correctShare =
    correctRow === undefined || countAllVotes(FIRST_ROUND) < MIN_VOTES_FOR_ADVICE
      ? null
      : getVoteShare(FIRST_ROUND, correctRow.guess);
  return (
    <section className="speaker-votes" aria-label={labels.votes}>
      <div className="phases">
        {(['first', 'talk', 'second'] as const).map((phaseName) => (
          <button
            key={phaseName}
            type="button"
            aria-pressed={phaseName === phase}
            onClick={() => {
              setDiscussionStartedAt(phaseName === 'talk' ? Date.now() : null);
              room.setRound(phaseName === 'second' ? SECOND_ROUND : FIRST_ROUND);
            }}
          >
            {labels.phases[phaseName]}
            {phaseName === 'talk' &&
              discussionStartedAt !== null &&
              ` ${formatMinutesSeconds(DISCUSSION_MS - Math.max(0, now - discussionStartedAt))}`}
          </button>
        ))}
        <span>{isSecondRound && labels.before}</span>
        <span>{labels.now}</span>
      </div>
      {rows.map(({ guess, content, isCorrect }, i) => (
        <button
          key={JSON.stringify(guess)}
          type="button"
          className="vote"
          data-right={isCorrect}
          onClick={({ shiftKey }) => addHands(guess, shiftKey ? -1 : 1)}
        >
          <kbd>{i + 1}</kbd>
          <span className="words">{content}</span>
          <span className="before">{isSecondRound && countVotes(FIRST_ROUND, guess)}</span>
          <span className="now">{countVotes(voteRound, guess)}</span>
          <span className="share">
            <i style={{ width: `${100 * getVoteShare(voteRound, guess)}%` }} />
            {isSecondRound && countAllVotes(FIRST_ROUND) > 0 && (
              <u style={{ left: `${100 * getVoteShare(FIRST_ROUND, guess)}%` }} />
            )}
          </span>
        </button>
      ))}
      <p>
        {isOpen && (
          <button type="button" className="link" onClick={() => toggleVotes(store)}>
            {votesOpen ? labels.hideVotes : labels.showVotes}
          </button>
        )}{' '}
        {labels.voteCountHint(countAllVotes(voteRound), Math.min(DIGIT_KEY_COUNT, rows.length))}{' '}
        {isOpen && voteRound === FIRST_ROUND && correctShare !== null && (
          <b>{labels.advice[chooseAdvice(correctShare)]}</b>
        )}
      </p>
    </section>
  );
}

/** Returns the advice after the first vote: explain again, let the class discuss, or move on. */
function chooseAdvice(correctShare: number): 'explain' | 'talk' | 'goOn' {
  if (correctShare < DISCUSSION_RANGE.min) return 'explain';
  return correctShare > DISCUSSION_RANGE.max ? 'goOn' : 'talk';
}

/**
 * Calls `onDigit` when a digit key is pressed. It uses `event.code`, because with Shift held
 * `event.key` is a symbol.
 */
function useDigitKeys(onDigit: (digit: number, hasShift: boolean) => void): void {
  useEffect(() => {
    function onKey(event: KeyboardEvent): void {
      const digit = /^(?:Digit|Numpad)(\d)$/.exec(event.code)?.[1];
      if (digit === undefined || event.ctrlKey || event.metaKey) return;
      const target = event.target instanceof Element ? event.target : null;
      if (!isHandledByElement(target, event)) onDigit(Number(digit), event.shiftKey);
    }
    addEventListener('keydown', onKey, true);
    return () => removeEventListener('keydown', onKey, true);
  });
}

/**
 * Returns the correct answer to a lesson step's question, or null while loading. The presenter sees
 * it right away, whereas the projector window waits until the answer is revealed.
 */
function useAnswer(step: number): QuestionAnswer | null {
  return useRunQuery('answer', { lessonStep: step }, { position: null }).data ?? null;
}

/**
 * Returns the ids of the clickable objects, for a question that is answered by clicking in the
 * figure. They are polled from the DOM of the projector's iframe, in document order, and saved so
 * that they stay available after the figure changes.
 */
function useCandidates(frame: VotesProps['frame'], question: string, isEnabled: boolean): string[] {
  const [ids, setIds] = useState(accessTabStorage(`things ${question}`) ?? '');
  useEffect(() => {
    if (!isEnabled) return;
    const timer = setInterval(() => {
      const elements = [
        ...(frame.current?.contentDocument?.querySelectorAll('[data-candidate]') ?? []),
      ];
      const candidateIds = elements.map((element) => element.getAttribute('data-candidate')).join();
      if (candidateIds !== '') setIds(accessTabStorage(`things ${question}`, candidateIds) ?? '');
    }, CANDIDATES_POLL_MS);
    return () => clearInterval(timer);
  }, [frame, question, isEnabled]);
  return ids.split(',').filter(Boolean);
}
