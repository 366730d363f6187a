import './voteChart.css';
import { useCallback, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { renderNarration } from '../../player/narration';
import type { Guess } from '../../protocols/guess';
import { changeView } from '../../store/store';
import { InlineNarration } from '../lesson/Sentence';
import { useEscapeKey } from '../lesson/useLessonKeys';
import { getFigureQuestion } from '../playback/trackSegments';
import { useClassTexts } from './classTexts';
import type { Room } from './room';
import { getPollId } from './stateSync';
import { createVoteCounter } from './voteCounts';

/** Only the figure knows which entities can be picked, and how it numbers them. */
function readCandidates(): string {
  return [...document.querySelectorAll('[data-candidate]')]
    .map((mark) => mark.getAttribute('data-candidate'))
    .join();
}

function observePage(onChange: () => void): () => void {
  const observer = new MutationObserver(onChange);
  observer.observe(document.body, { childList: true, subtree: true });
  return () => observer.disconnect();
}

/** The class's votes on the open question, for the projector. Nothing in it marks the answer. */
export default function VoteChart({ room }: { readonly room: Room }) {
  const labels = useClassTexts();
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const question = useOrreryState((state) => getPollId(state, 1).slice(2));
  const step = Number.parseInt(question, 10);
  const ask = useOrreryState(({ run }) => getFigureQuestion(run?.input.scenario.lesson[step]));
  const facts = useOrreryState(({ run }) => run?.lesson.steps[step]?.facts) ?? {};
  const { tally, projector, hands, voteRound } = useStore(room.state);
  const close = useCallback(() => changeView(store, { votesOpen: false }), [store]);
  useEscapeKey(close);
  const candidates = useSyncExternalStore(observePage, readCandidates);
  const levelPoll = useOrreryState(({ view }) => view.levelPoll);
  // The rows come from the lesson or the level, so no text from a phone reaches the projector.
  const title = ask?.question[lang] ?? levelPoll?.question;
  if (title === undefined) return null;
  const options =
    ask?.kind === 'choice' ? ask.options.map(({ text }) => text[lang]) : levelPoll?.options;
  const rows: { guess: Guess; text: string }[] =
    options?.map((text, option) => ({ guess: { kind: 'choice', option }, text })) ??
    candidates.split(',').map((entity) => ({
      guess: { kind: 'entity', entity },
      text: entity.replace(/.*\//, ''),
    }));
  const count = createVoteCounter(question, hands[question] ?? {}, projector?.tally ?? tally);
  const getTotal = (round: number) => rows.reduce((sum, { guess }) => sum + count(round, guess), 0);
  const rounds = voteRound === 2 || getTotal(2) > 0 ? [1, 2] : [1];
  const renderText = (text: string) => (
    <InlineNarration segments={renderNarration(text, facts, lang)} lang={lang} />
  );
  return (
    <section className="vote-chart" aria-label={labels.votes}>
      <h2>{renderText(title)}</h2>
      <table>
        <thead>
          <tr>
            <td />
            {rounds.map((round) => (
              <th key={round} scope="col">
                {labels.phases[round === 1 ? 'first' : 'second']} ({getTotal(round)})
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ guess, text }, i) => (
            <tr key={JSON.stringify(guess)}>
              <th scope="row">
                <b>{i + 1}</b> {renderText(text)}
              </th>
              {rounds.map((round) => {
                const share = `${Math.round((100 * count(round, guess)) / (getTotal(round) || 1))}%`;
                return (
                  <td key={round}>
                    {share}
                    <i style={{ width: share }} />
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <button type="button" className="btn" onClick={close}>
        {labels.hideVotes}
      </button>
    </section>
  );
}
