import { type RefObject, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { QuestionAnswer } from '../../player/types';
import { type Guess, isRight } from '../../store/guesses';
import { TERMS, termsBefore } from '../../ui/glossary';
import { NotKept, useKeptText } from '../../ui/keptText';
import { isKeptBy } from '../../ui/keymap';
import { chooseFrom, renderNarration } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { Words } from '../lesson/Sentence';
import { type Answerable, questionOf } from '../lesson/segments';
import { useFacts, useScreen } from '../lesson/watching';
import type { Room } from './audience';
import { useClassWords } from './classTexts';
import { handsSchema, keptAs } from './heard';
import { pollOf } from './showing';
import { kept } from './tabMemory';

/** What only the presenter sees of a step: notes, and the answers with the hands that each has got. */

/** The wall clock, each second. */
export function useNow(): number {
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 500);
    return () => clearInterval(timer);
  }, []);
  return now;
}

/** `12:40` of milliseconds. */
export function minutesOf(millis: number): string {
  const seconds = Math.max(0, Math.floor(millis / 1_000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

const NOTES = 'orrery.notes.';

/** The document's notes, the words that this step is the first to use, and the presenter's own lines. */
export function Notes() {
  const words = useClassWords();
  const lang = useOrreryState(({ view }) => view.lang);
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const step = useScreen((screen) => screen.step);
  const facts = useFacts(step);
  const lastFacts = useOrreryState(({ run }) => run?.lesson.closing) ?? {};
  if (scenario === undefined || step < 0) return null;
  const { id, lesson, topic, closing } = scenario;
  const isEnd = step >= lesson.length;
  const notes = (isEnd ? closing?.because : lesson[step]?.notes)?.[lang];
  const known = new Set(termsBefore(lesson, step, lang, topic));
  const fresh = new Set(termsBefore(lesson, step + 1, lang, topic));
  const terms = TERMS.filter(({ name }) => fresh.has(name.en) && !known.has(name.en));
  return (
    <section className="speaker-notes">
      <h2>{words.notes}</h2>
      {notes !== undefined && (
        <p>
          {isEnd && `${words.task} `}
          <Words segments={renderNarration(notes, isEnd ? lastFacts : facts, lang)} lang={lang} />
        </p>
      )}
      {terms.map(({ name, does }) => (
        <p key={name.en} className="term">
          <b>{name[lang]}</b>: {does[lang]}
        </p>
      ))}
      <OwnNote key={`${id} ${step}`} name={`${NOTES}${id}.${step + 1}`} />
    </section>
  );
}

function OwnNote({ name }: { readonly name: string }) {
  const words = useClassWords();
  const [text, write] = useKeptText('localStorage', name, '');
  return (
    <>
      <textarea
        aria-label={words.ownNote}
        placeholder={words.ownNote}
        value={text}
        onChange={({ target }) => write(target.value)}
        // The clicker must not get stuck in it.
        onKeyDownCapture={(event) => {
          if (!/^(?:Escape|Page)/.test(event.key)) return;
          event.currentTarget.blur();
          window.dispatchEvent(new KeyboardEvent('keydown', { key: event.key }));
        }}
      />
      <NotKept prefix={NOTES} file="notes.txt" />
    </>
  );
}

interface VotesProps {
  readonly room: Room;
  /** What the class sees. */
  readonly frame: RefObject<HTMLIFrameElement | null>;
}

/** Of this step's question, or of the one that it answers. */
export function Votes(props: VotesProps) {
  const first = useOrreryState((state) => pollOf(state, 1));
  const lesson = useOrreryState(({ run }) => run?.input.scenario.lesson);
  const index = Number(first.split('/')[1]);
  const ask = questionOf(lesson?.[index]);
  return ask && <Poll key={first} question={first.slice(2)} index={index} ask={ask} {...props} />;
}

/** So long neighbours talk, in milliseconds. */
const TALK = 90_000;

type Hands = Readonly<Record<string, number>>;

function Poll(props: VotesProps & { question: string; index: number; ask: Answerable }) {
  const { room, frame, question, index, ask } = props;
  const words = useClassWords();
  const lang = useOrreryState(({ view }) => view.lang);
  const { round, wall } = useStore(room.state);
  const answer = useAnswer(index);
  const facts = { ...useFacts(index), ...useFacts(index + 1), ...answer?.facts };
  // With scenes it is the next step that says why.
  const told = useOrreryState(({ run }) => run?.input.scenario.lesson[index + 1]?.say);
  const explained = ask.explain.length > 0 ? ask.explain : (told ?? []);
  const things = useCandidates(frame, question, ask.kind === 'entity');
  const [hands, setHands] = useState<Hands>(() => keptAs(handsSchema, `hands ${question}`) ?? {});
  const [talksSince, setTalk] = useState<number | null>(null);
  const now = useNow();
  const isOpen = useOrreryState(({ place }) => place.page === 'lesson' && place.step === index);

  const rows =
    ask.kind === 'choice'
      ? ask.options.map(({ text, because }, option) => ({
          guess: { kind: 'choice', option } as Guess,
          text: text[lang],
          because,
        }))
      : things.map((entity) => {
          const text = entity.slice(entity.lastIndexOf('/') + 1);
          const because = ask.others[text] ?? ask.because;
          return { guess: { kind: 'entity', entity } as Guess, text, because };
        });
  const votesOf = (of: number, guess: Guess) =>
    (hands[`${of} ${JSON.stringify(guess)}`] ?? 0) +
    (wall?.tally?.polls[`${of}/${question}`]?.[JSON.stringify(guess)] ?? 0);
  const sumOf = (of: number) => rows.reduce((sum, { guess }) => sum + votesOf(of, guess), 0);
  const shareOf = (of: number, guess: Guess) => votesOf(of, guess) / Math.max(1, sumOf(of));

  function count(guess: Guess | undefined, more: number): void {
    if (guess === undefined) return;
    const name = `${round} ${JSON.stringify(guess)}`;
    const next = { ...hands, [name]: Math.max(0, (hands[name] ?? 0) + more) };
    kept(`hands ${question}`, JSON.stringify(next));
    setHands(next);
  }
  useEffect(() => {
    function onKey(event: KeyboardEvent): void {
      const digit = /^(?:Digit|Numpad)(\d)$/.exec(event.code)?.[1];
      const target = event.target instanceof Element ? event.target : null;
      if (digit === undefined || event.ctrlKey || event.metaKey || isKeptBy(target, event)) return;
      count(rows[Number(digit) - 1]?.guess, event.shiftKey ? -1 : 1);
    }
    addEventListener('keydown', onKey, true);
    return () => removeEventListener('keydown', onKey, true);
  });

  const phase = talksSince !== null ? 'talk' : round === 1 ? 'first' : 'second';
  const right = rows.find(({ guess }) => answer !== null && isRight(guess, answer));
  const share = right === undefined || sumOf(1) < 5 ? null : shareOf(1, right.guess);
  return (
    <section className="speaker-votes" aria-label={words.votes}>
      <div className="phases">
        {(['first', 'talk', 'second'] as const).map((one) => (
          <button
            key={one}
            type="button"
            aria-pressed={one === phase}
            onClick={() => {
              setTalk(one === 'talk' ? Date.now() : null);
              room.setRound(one === 'second' ? 2 : 1);
            }}
          >
            {words.phases[one]}
            {one === 'talk' &&
              talksSince !== null &&
              ` ${minutesOf(talksSince + TALK - Math.max(now, talksSince))}`}
          </button>
        ))}
        <span>{round === 2 && words.before}</span>
        <span>{words.now}</span>
      </div>
      {rows.map(({ guess, text, because }, i) => {
        const isIt = guess === right?.guess;
        const why = (isIt ? chooseFrom(explained, facts)?.text : because)?.[lang];
        return (
          <button
            key={JSON.stringify(guess)}
            type="button"
            className="vote"
            data-right={isIt}
            onClick={({ shiftKey }) => count(guess, shiftKey ? -1 : 1)}
          >
            <kbd>{i + 1}</kbd>
            <span className="words">
              <Words segments={renderNarration(text, facts, lang)} lang={lang} />
              {isIt && (
                <b role="img" aria-label={words.right}>
                  ✓
                </b>
              )}
              {why !== undefined && answer !== null && (
                <small>
                  <Words segments={renderNarration(why, facts, lang)} lang={lang} />
                </small>
              )}
            </span>
            <span className="before">{round === 2 && votesOf(1, guess)}</span>
            <span className="now">{votesOf(round, guess)}</span>
            <span className="share">
              <i style={{ width: `${100 * shareOf(round, guess)}%` }} />
              {round === 2 && sumOf(1) > 0 && <u style={{ left: `${100 * shareOf(1, guess)}%` }} />}
            </span>
          </button>
        );
      })}
      <p>
        {words.hands(sumOf(round), Math.min(9, rows.length))}{' '}
        {/* Talking pays between 35 and 70 % (Crouch and Mazur, Peer Instruction: ten years, 2001). */}
        {isOpen && round === 1 && share !== null && (
          <b>{words.advice[share < 0.35 ? 'explain' : share > 0.7 ? 'goOn' : 'talk']}</b>
        )}
      </p>
    </section>
  );
}

/** What the run answers; the class's window does not ask before its time. */
function useAnswer(step: number): QuestionAnswer | null {
  const { session } = useOrrery();
  const [answer, setAnswer] = useState<QuestionAnswer | null>(null);
  // A run that is left has no answer any more.
  useEffect(
    () => void session.query('answer', { step }).then(setAnswer, () => null),
    [session, step],
  );
  return answer;
}

/** Things that can be picked, numbered as the wall numbers them. They stay when its picture goes on. */
function useCandidates(frame: VotesProps['frame'], question: string, isWanted: boolean): string[] {
  const [ids, setIds] = useState(kept(`things ${question}`) ?? '');
  useEffect(() => {
    if (!isWanted) return;
    const timer = setInterval(() => {
      const all = [...(frame.current?.contentDocument?.querySelectorAll('[data-candidate]') ?? [])];
      const found = all.map((one) => one.getAttribute('data-candidate')).join();
      if (found !== '') setIds(kept(`things ${question}`, found) ?? '');
    }, 200);
    return () => clearInterval(timer);
  }, [frame, question, isWanted]);
  return ids.split(',').filter(Boolean);
}
