/** The Why tab: the list of problems, or the chain of causes of one subject. */

import './why.css';
import { useEffect, useRef } from 'react';
import { CodeText } from '../../components/LabText';
import type { Chain, Problem } from '../../explain/why/types';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { formatRunTime } from '../../player/narration';
import { askWhy, closeWhy, listProblems } from '../../store/actions/diagnosis';
import type { WhyQuestion } from '../../store/diagnosis';
import { ActionControls } from './ActionControls';
import { ChainList } from './ChainList';
import { useCauseTexts } from './causeTexts';
import { showMoment } from './watchDiagnosis';

/** `Sentences` lists at most this many, followed by "and N more". */
const MAX_SENTENCES = 4;
/**
 * A problem's row already shows two symptoms, the main one and the root cause. "Affects N things"
 * is added only if there are more.
 */
const SHOWN_SYMPTOM_COUNT = 2;

export default function WhyTab() {
  const { store } = useOrrery();
  const { texts } = useCauseTexts();
  const { problems, question, pointed } = useOrreryState(({ diagnosis }) => diagnosis);
  const root = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each new subject is read from its heading
  useEffect(() => {
    // Focuses the heading, unless a tab has the focus: the arrow keys must keep switching tabs.
    if (document.activeElement?.role !== 'tab') root.current?.querySelector('h2')?.focus();
  }, [question?.subject]);
  useEffect(() => {
    // Clicking a cause's numbered marker on the map focuses that cause in the list.
    if (pointed)
      root.current?.querySelectorAll<HTMLElement>('.causes > li')[pointed.index]?.focus();
  }, [pointed]);
  const listTitle = problems?.length ? texts.problems(problems.length) : texts.noProblems;
  // `problems` is null until the first query has returned.
  const overviewTitle = problems ? listTitle : texts.why;
  const chainTitle = question?.subject.startsWith('command/') ? texts.commandTitle : texts.title;
  return (
    <div ref={root} className="why-tab">
      <header>
        <h2 tabIndex={-1}>{question ? chainTitle : overviewTitle}</h2>
        <button
          type="button"
          className="quiet"
          aria-label={texts.close}
          onClick={() => {
            closeWhy(store);
            document.querySelector<HTMLElement>('.problem-count button, #dock')?.focus();
          }}
        >
          ✕
        </button>
      </header>
      {question ? (
        <Answer question={question} />
      ) : (
        <>
          <ReplayNote />
          {!!problems?.length && <p className="why-note">{texts.byRootCause}</p>}
          <ProblemList problems={problems ?? []} />
        </>
      )}
    </div>
  );
}

function Answer({ question }: { readonly question: WhyQuestion }) {
  const orrery = useOrrery();
  const { lang, texts } = useCauseTexts();
  const { chain, problems } = useOrreryState(({ diagnosis }) => diagnosis);
  const hasCursorMoved = useOrreryState(({ instant }) => instant.at !== question.at);
  if (!chain)
    return (
      <p className="why-note" role="status">
        {chain === null ? texts.noAnswer : texts.working}
      </p>
    );
  const { verdict, links } = chain;
  const hasProblem = verdict === 'explained' || verdict === 'unknown';
  const lastAction = links.findLast(({ origin }) => origin?.kind === 'action');
  const otherProblems = hasCursorMoved
    ? []
    : (problems ?? []).filter((problem) => !isOnChain(problem, chain));
  const noProblemNote = verdict === 'changing' ? texts.changing : texts.healthy;
  const note = hasProblem ? texts.evidenceNote : noProblemNote;
  return (
    <>
      <p className="why-note" role="status">
        {hasCursorMoved ? texts.askedAt(formatRunTime(question.at)) : note}{' '}
        {hasCursorMoved && (
          <button type="button" className="link" onClick={() => showMoment(orrery, question.at)}>
            {texts.returnTo}
          </button>
        )}
      </p>
      {hasProblem ? (
        <ChainList
          links={links}
          renderAction={(action, link) => (
            <ActionControls action={action} isLast={link === lastAction} />
          )}
        />
      ) : (
        <Sentences sentences={links.map(({ text }) => text[lang])} />
      )}
      {chain.sameCause.length > 0 && (
        <section>
          <h3>{texts.sameCause}</h3>
          <Sentences sentences={chain.sameCause.map(({ text }) => text[lang])} />
        </section>
      )}
      {otherProblems.length > 0 && (
        <section className="why-others">
          <h3>{texts.otherProblems(otherProblems.length)}</h3>
          <ProblemList problems={otherProblems} />
        </section>
      )}
    </>
  );
}

/** Whether the chain on screen already covers this problem, so that it is not listed again. */
function isOnChain({ id, text, symptoms }: Problem, { symptom, links, sameCause }: Chain): boolean {
  return (
    symptoms.some((other) => other.id === symptom) ||
    sameCause.some((other) => other.id === id) ||
    links.some((link) => link.text.en === text.en)
  );
}

function Sentences({ sentences }: { readonly sentences: readonly string[] }) {
  const { texts } = useCauseTexts();
  const distinct = [...new Set(sentences)];
  return (
    <ul className="why-sentences">
      {distinct.slice(0, MAX_SENTENCES).map((sentence) => (
        <li key={sentence}>
          <CodeText text={sentence} />
        </li>
      ))}
      {distinct.length > MAX_SENTENCES && <li>{texts.more(distinct.length - MAX_SENTENCES)}</li>}
    </ul>
  );
}

function ProblemList({ problems }: { readonly problems: readonly Problem[] }) {
  const { store } = useOrrery();
  const { lang, texts } = useCauseTexts();
  return (
    <ul className="problems">
      {problems.map(({ id, text, root, symptoms }) => {
        const cause = symptoms.find((symptom) => symptom.subject === root && symptom.id !== id);
        return (
          <li key={id}>
            <button type="button" onClick={() => askWhy(store, id)}>
              <b>
                <CodeText text={text[lang]} />
              </b>{' '}
              {cause && (
                <span>
                  <CodeText text={cause.text[lang]} />
                </span>
              )}{' '}
              {symptoms.length > SHOWN_SYMPTOM_COUNT && (
                <small>{texts.affected(symptoms.length)}</small>
              )}{' '}
              <i>{texts.why}</i>
            </button>
          </li>
        );
      })}
    </ul>
  );
}

/**
 * Shown on the branch that "Replay without it" has created. Names the branch, and has buttons to
 * return to the original branch or compare the two.
 */
function ReplayNote() {
  const { store, session } = useOrrery();
  const { texts } = useCauseTexts();
  const replay = useOrreryState(({ diagnosis: { replay }, branches }) =>
    replay?.branch === branches.current ? replay : undefined,
  );
  if (replay === undefined) return null;
  function goBack(parent: string): void {
    void session.enqueue(async (turn) => {
      await turn.compareWith(null);
      await turn.switchBranch(parent);
      listProblems(store);
    });
  }
  return (
    <section className="why-replayed">
      <p role="status">{texts.replayed}</p>
      <div className="cause-buttons">
        <button type="button" className="btn" onClick={() => goBack(replay.parent)}>
          {texts.backToOwn}
        </button>
        <button
          type="button"
          className="btn"
          onClick={() => void session.compareWith(replay.parent)}
        >
          {texts.compare}
        </button>
      </div>
    </section>
  );
}
