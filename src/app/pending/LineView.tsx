import { useState } from 'react';
import type { FailedLine, LineFragment } from '../../explain/pending/failedLine';
import { type Hurdle, meaningOf, REASONS } from '../../explain/pending/knownReasons';
import {
  printBetween,
  SHORT_DUMP,
  sayEviction,
  sayLineNotes,
  sayTail,
} from '../../explain/pending/pendingWords';
import { Copyable, MARKS_MOST, Notes } from './deskParts';
import { useWords } from './texts';

/** The message alone: it keeps its words and their order, and what they mean stands beside them. */
export function LineView({ line }: { readonly line: FailedLine }) {
  const { lang, words, answers } = useWords();
  const [lit, setLit] = useState<Hurdle | null>(null);
  const { nodes, fragments, tail, funnel } = line;
  const toggle = (hurdle: Hurdle | null) => setLit(hurdle === lit ? null : hurdle);
  const row = (one: LineFragment, place: number, list: readonly LineFragment[]) => {
    const { title, advice } = list === tail ? sayTail(one, lang) : meaningOf(one, lang);
    const { hurdle } = REASONS[one.id];
    const boxes = list === tail ? 0 : (one.count ?? 0);
    return (
      <li key={`${place} ${one.reason}`} data-reason={one.id} data-tail={list === tail}>
        <div>
          <p className="mono" lang="en">
            {one.lead}
            <b>{one.count}</b> {one.reason}
            {one.id === 'cut' ? '…' : place < list.length - 1 ? ',' : '.'}
          </p>
          {boxes > 0 && (
            <button
              type="button"
              className="wp-marks"
              aria-pressed={hurdle === lit}
              onClick={() => toggle(hurdle)}
            >
              <span className="unseen">{title}</span>
              {[...Array(Math.min(boxes, MARKS_MOST)).keys()].map((box) => (
                <i key={box} />
              ))}
              {boxes > MARKS_MOST && words.more(boxes - MARKS_MOST)}
            </button>
          )}
        </div>
        <p className="wp-meaning">
          <b>{title}</b> {advice}
        </p>
      </li>
    );
  };
  return (
    <div className="wp-columns wp-line">
      <section className="wp-funnel">
        {nodes !== null && funnel.length > 0 && (
          <>
            <h2 className="wp-head">{words.howFar}</h2>
            {[{ hurdle: null, least: nodes, most: nodes }, ...funnel].map((step) => (
              <button
                key={step.hurdle}
                type="button"
                aria-pressed={lit !== null && lit === step.hurdle}
                onClick={() => toggle(step.hurdle)}
              >
                <b>{printBetween(step)}</b>{' '}
                {step.hurdle === null ? answers.nodes : answers.hurdles[step.hurdle]}
                <i style={{ width: `${(100 * step.least) / (nodes || 1)}%` }} />
              </button>
            ))}
          </>
        )}
        <div className="wp-notes">
          <Notes notes={sayLineNotes(line, lang)} />
        </div>
      </section>
      <section className="wp-read">
        <div className="wp-pair">
          <h2 className="wp-head">{words.yours}</h2>
          <p className="wp-head">{words.means}</p>
        </div>
        {nodes !== null && fragments.length > 0 && (
          <p className="mono" lang="en">{`0/${nodes} nodes are available:`}</p>
        )}
        <ul>{fragments.map(row)}</ul>
        <ul>{tail.map(row)}</ul>
        <div className="wp-pair">
          <div className="wp-notes">
            <Notes notes={sayEviction(line, lang)} />
          </div>
          <div className="wp-notes">
            <p>{words.forNames}</p>
            <Copyable lines={[SHORT_DUMP]} />
          </div>
        </div>
      </section>
    </div>
  );
}
