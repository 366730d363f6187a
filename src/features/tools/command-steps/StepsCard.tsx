/** The card that lists a command's steps. */

import './steps.css';
import { type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react';
import { DiffLines } from '../../../components/DiffLines';
import { describeStep } from '../../../explain/command-steps/describeStep';
import type { CommandStep, CommandSteps } from '../../../explain/command-steps/types';
import { formatPodName } from '../../../explain/podNames';
import type { WordingContext } from '../../../explain/wording/describeFact';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useWordingContext } from '../../../hooks/useWordingContext';
import { getStepState, getStepTone, isStalled } from '../../../store/commandSteps';
import { openCommandStep } from '../../../store/openCommandStep';
import type { Tone } from '../../../viz/marks';
import { StepDisc } from '../../../viz/StepDisc';
import { TextParts } from '../timeline/SentenceText';
import { formatSkipped } from '../timeline/texts';
import { isAtLongWait } from './stepQueries';
import { stepsTexts } from './stepsTexts';
import { getCommandRunner } from './useCommandRunner';

interface Props {
  readonly command: CommandSteps;
  /** Absent for the command that the picture shows, which stays open. */
  readonly onFold?: (() => void) | undefined;
}

export function StepsCard({ command, onFold }: Props) {
  const orrery = useOrrery();
  const runner = getCommandRunner(orrery);
  const { steps } = command;
  const context = useWordingContext(useMemo(() => steps.flatMap(({ rows }) => rows), [steps]));
  const texts = stepsTexts[context.lang];
  const index = useOrreryState((state) => {
    if (state.steps.command === command) return state.steps.index;
    const done = steps.filter(({ eventCount }) => eventCount <= state.instant.eventCount).length;
    return steps[done - 1]?.kind === 'stall' ? done - 1 : done;
  });
  const isWaiting = isStalled(command) && index === steps.length - 1;
  const isUnfolding = index < steps.length && !isWaiting;
  const canSkipWait = useOrreryState((state) => isAtLongWait(state, command)) && !isUnfolding;
  const [isSkipping, setSkipping] = useState(false);
  function skipWait(): void {
    if (isSkipping) return;
    setSkipping(true);
    void runner.skipLongWait(command).then(() => setSkipping(false));
  }
  // The requests to a live run are not the user's actions, so the story's bar has no marks for them.
  const isLive = useOrreryState(({ run }) => run?.input.now !== undefined);
  const renderButton = (label: string, onClick: () => void) => (
    <button type="button" onClick={onClick}>
      {label}
    </button>
  );
  return (
    // The sentence above the picture announces each step.
    <div className={`steps-card ${onFold ? '' : 'is-brief'}`} aria-live="off">
      <header>
        <b aria-hidden="true">{texts.title}</b>
        {isUnfolding && texts.position(index + 1, steps.length, command.isFinal)}
        {!isUnfolding && (isWaiting || canSkipWait ? texts.waiting : texts.count(steps.length))}
      </header>
      <ol aria-label={texts.title} onKeyDown={moveFocus}>
        {steps.map((step, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: steps are only appended
          <StepItem key={i} {...{ command, step, context }} index={i} current={index} />
        ))}
      </ol>
      {canSkipWait && (
        <div className="steps-wait">
          {renderButton(isSkipping ? texts.skipping : texts.skipWait, skipWait)}
        </div>
      )}
      <div className="steps-links">
        {isLive && renderButton(texts.replay, () => runner.replay(command))}
        {onFold !== undefined && renderButton(texts.fold, onFold)}
        {isLive && !onFold && isUnfolding && renderButton(texts.skip, () => runner.skip())}
      </div>
    </div>
  );
}

interface ItemProps {
  readonly command: CommandSteps;
  readonly step: CommandStep;
  readonly index: number;
  readonly current: number;
  readonly context: WordingContext;
}

function StepItem({ command, step, index, current, context }: ItemProps) {
  const orrery = useOrrery();
  const texts = stepsTexts[context.lang];
  const state = getStepState(index, current);
  const part = useOrreryState(({ steps }) =>
    steps.command === command && state === 'current' ? steps.part : null,
  );
  const isOpened = useOrreryState(({ steps }) => steps.opened === step);
  const item = useRef<HTMLLIElement>(null);
  const isShown = part !== null;
  const isInFocus = index === Math.min(current, command.steps.length - 1);
  useEffect(() => {
    const element = item.current;
    if (!isInFocus || !element?.parentElement) return;
    const observer = new ResizeObserver(() => revealInList(element));
    observer.observe(element.parentElement);
    return () => observer.disconnect();
  }, [isInFocus]);
  const tone = getStepTone(step);
  const offset = step.at - command.at;
  const [name] = step.parts[part ?? -1]?.row.names ?? [];
  return (
    <li
      ref={item}
      className={`tone-${tone} is-${state}`}
      aria-current={state === 'current' ? 'step' : undefined}
    >
      <button
        type="button"
        tabIndex={isInFocus ? 0 : -1}
        onClick={() => openCommandStep(orrery, index, command)}
      >
        <StepDisc number={index + 1} tone={tone} state={state} />
        <span className="steps-line">
          <TextParts parts={describeStep(step, context, { isFuture: state === 'ahead' }).line} />
        </span>{' '}
        <time>+{offset < 1e6 ? `${Math.round(offset / 1000)} ms` : formatSkipped(offset)}</time>
      </button>
      {isShown && !isOpened && step.kind === 'work' && step.parts.length > 1 && (
        <div className="steps-detail">
          <Progress tones={step.parts.map(() => tone)} current={part} />
          {texts.part(part + 1, step.rows[0].count)}
          {name !== undefined && `: ${formatPodName(name, context.podNames)}`}
        </div>
      )}
      {isShown && step.kind === 'wait' && step.to > step.at && (
        <div className="steps-detail">
          <button type="button" onClick={() => orrery.session.skipWait()}>
            {texts.skipWait}
          </button>
        </div>
      )}
      {isOpened && Boolean(step.opens.diff?.length) && (
        <pre className="steps-diff" lang="en">
          <DiffLines lines={step.opens.diff ?? []} />
        </pre>
      )}
    </li>
  );
}

/** The list is one Tab stop, at the current step. */
function moveFocus(event: KeyboardEvent): void {
  const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>('li > button')];
  const index = buttons.indexOf(event.target as HTMLElement);
  const offset = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (offset === undefined || index < 0) return;
  event.preventDefault();
  event.stopPropagation();
  buttons[index + offset]?.focus();
}

/** Unlike `scrollIntoView`, this never scrolls the page, or the host of an embedded one. */
function revealInList(item: HTMLElement): void {
  const list = item.parentElement;
  list?.scrollTo(0, item.offsetTop - Math.max(0, list.clientHeight - item.offsetHeight) / 2);
}

function Progress({ tones, current }: { tones: readonly Tone[]; current: number }) {
  return (
    <span className="steps-progress">
      {tones.map((tone, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the bars never move
        <i key={i} className={i <= current ? `tone-${tone}` : undefined} />
      ))}
    </span>
  );
}
