/** A round of *Who is down?*: its sentence, the map, and the student's checks and answer. */

import { type ReactElement, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { Dropdown, MenuButton } from '../../../../components/Dropdown';
import { ignoreRepeatedClick } from '../../../../components/ignoreRepeatedClick';
import {
  findEvidence,
  findSeparatingCheck,
  type Suspect,
} from '../../../../diagnosis/failures/suspects';
import { type Cell, CHECKS, type Check, getCellKey } from '../../../../diagnosis/failures/types';
import { useOrrery, useOrreryState } from '../../../../hooks/useOrrery';
import { changeView } from '../../../../store/store';
import { describeCell } from '../cellView';
import { failureTexts, PROGRAM_NAMES } from '../texts';
import type { CellResults, OpenTable } from '../useFailureTable';
import { RoundMap } from './RoundMap';
import { RoundSummary } from './RoundSummary';
import { RoundTerminal } from './RoundTerminal';
import { gameTexts } from './texts';
import { useRound } from './useRound';

interface RoundProps {
  readonly table: OpenTable;
  readonly results: CellResults;
  readonly suspects: readonly Suspect[];
  readonly stopped: Suspect;
  /** Tells which cell's result the student waits for. */
  readonly onWant: (cell: Cell | null) => void;
  readonly onAgain: () => void;
  /** Null opens the whole table. */
  readonly onLeave: (cell: Cell | null) => void;
}

export function RoundPage(props: RoundProps): ReactElement {
  const { table, results, suspects, stopped } = props;
  const stage = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const [texts, tableTexts] = [gameTexts[lang], failureTexts[lang]];
  const round = useRound(stage, table, stopped);
  const [guess, setGuess] = useState<Suspect | null>(null);
  const sentence = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    changeView(stage.store, { hidesComponentStates: guess === null });
    // The button that had the focus is gone.
    sentence.current?.focus({ preventScroll: true });
  }, [stage, guess]);

  const isUnexplained =
    guess !== null && guess !== stopped && !findSeparatingCheck(results, stopped, guess);
  const [awaited = null] = [
    ...[stopped, ...suspects].flatMap((column) => round.tried.map((check) => ({ column, check }))),
    ...(isUnexplained
      ? CHECKS.flatMap((check) => [stopped, guess].map((column) => ({ column, check })))
      : []),
  ].filter((cell) => !(getCellKey(cell) in results));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key stands for the cell.
  useEffect(() => props.onWant(awaited), [awaited && getCellKey(awaited)]);

  const viewCheck = (check: Check) =>
    describeCell({ column: stopped, check }, table.plan, results, true, tableTexts);
  const evidence = round.tried.length > 0 && findEvidence(results, suspects, stopped, round.tried);

  function tell(): string {
    const name = PROGRAM_NAMES[stopped];
    if (round.error) return texts.failed;
    if (guess) return guess === stopped ? texts.right(name) : texts.wrong(name);
    if (round.check === null) return texts.invitation;
    const { state, description } = viewCheck(round.check);
    const answer =
      state === 'computing' ? description : tableTexts.answer(description.replace(/\.$/, ''));
    return `${tableTexts.questions[round.check]} ${answer}`;
  }
  const backButton = (
    <button type="button" className="btn" onClick={() => props.onLeave(null)}>
      {tableTexts.back}
    </button>
  );

  return (
    <main
      className="round"
      data-over={guess !== null || undefined}
      aria-label={tableTexts.whoIsDown}
      onClickCapture={ignoreRepeatedClick}
    >
      <p ref={sentence} className="round-sentence" role="status" tabIndex={-1}>
        {tell()}
      </p>
      <RoundMap isRunning={round.isRunning} />
      {guess === null ? (
        <div className="round-panel">
          <div className="round-row">
            <Dropdown className="round-checks" label={texts.tryCheck} title={texts.tryCheck}>
              <div className="menu-list">
                {CHECKS.map((check) => (
                  <MenuButton
                    key={check}
                    disabled={viewCheck(check).state === 'void'}
                    onClick={() => round.tryCheck(check)}
                  >
                    {tableTexts.rows[check]}
                    {viewCheck(check).state === 'void' && (
                      <small>{viewCheck(check).description}</small>
                    )}
                  </MenuButton>
                ))}
              </div>
            </Dropdown>
            {backButton}
          </div>
          {round.tried.length > 0 && (
            <p className="round-tried">
              {texts.tried}
              {round.tried.map((check) => (
                <span key={check}>
                  {tableTexts.rows[check]}{' '}
                  <b
                    role="img"
                    aria-label={viewCheck(check).description}
                    data-state={viewCheck(check).state}
                  >
                    {viewCheck(check).sign}
                  </b>
                </span>
              ))}
            </p>
          )}
          <RoundTerminal texts={texts} round={round} />
          {evidence && (
            <p className="round-evidence">
              {texts.lookAlike}{' '}
              <button type="button" className="btn" onClick={() => round.runLine(evidence)}>
                <code>{evidence}</code>
              </button>
            </p>
          )}
          <fieldset className="round-suspects">
            <legend>{texts.question}</legend>
            {suspects.map((suspect) => (
              <button key={suspect} type="button" className="btn" onClick={() => setGuess(suspect)}>
                {tableTexts.columns[suspect][0]}
              </button>
            ))}
          </fieldset>
        </div>
      ) : (
        <div className="round-panel">
          <div className="round-row">
            <button type="button" className="btn primary" onClick={props.onAgain}>
              {texts.again}
            </button>
            {backButton}
          </div>
          <RoundSummary
            {...{ lang, results, stopped, guess }}
            plan={table.plan}
            tried={round.tried}
            isComplete={awaited === null}
            onOpenCell={props.onLeave}
          />
        </div>
      )}
    </main>
  );
}
