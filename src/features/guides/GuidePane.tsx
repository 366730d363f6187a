/** Above the dock's tabs: one part of a guide, its checks, and the way to the other parts. */

import './guide.css';
import {
  type MouseEvent,
  type ReactNode,
  type RefObject,
  useCallback,
  useEffect,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
} from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { listCodeBlocks, parseGuideText } from '../../scenario/guides/markdown';
import type { CodeBlock } from '../../scenario/guides/types';
import type { Checklist, Lab } from '../../scenario/labs/types';
import { changeView } from '../../store/store';
import { GoalRow, scrollIntoTask } from '../labs/Goals';
import { readValue, writeValue } from '../labs/labStorage';
import { useLabTexts } from '../labs/labTexts';
import type { OpenedLab } from '../labs/openLab';
import { StatusMark } from '../labs/StatusMark';
import { readWork, updateWork } from '../labs/savedWork';
import type { ChecklistState } from '../labs/useChecklist';
import type { ClickHandler } from '../talk/clicks';
import { TalkNext } from '../talk/TalkNext';
import type { Slide } from '../workspace/Dock';
import { GuideText } from './GuideText';
import { GuidePlayer } from './guidePlayer';
import { useGuideTexts } from './guideTexts';
import { NextGuide } from './NextGuide';

interface Props {
  readonly opened: OpenedLab;
  /** Whether the open part and the result count toward the student's progress. */
  readonly isSaved: boolean;
  /** Whether the last part leads on to other pages. */
  readonly hasLinks: boolean;
  /** False if the page's header names the guide. */
  readonly hasTitle: boolean;
  readonly state: ChecklistState;
  readonly slide: Slide | undefined;
  readonly clicker: RefObject<ClickHandler | null>;
  readonly children: ReactNode;
}

const NONE: readonly number[] = [];

export default function GuidePane(props: Props) {
  const { opened, isSaved, hasLinks, hasTitle, state, slide, clicker, children } = props;
  const { key, seed, lab } = opened;
  const { parts = [], pictures } = lab;
  const orrery = useOrrery();
  const texts = useGuideTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const isInTalk = useOrreryState(({ view }) => view.talk !== null);
  const partKey = `part ${key} ${seed}`;
  const [player] = useState(() => {
    const saved = Number(isSaved && readValue(partKey));
    return new GuidePlayer(orrery, lab, parts[saved - 1] === undefined ? 1 : saved);
  });
  useEffect(() => player.start(), [player]);
  const position = useStore(player.position);
  const number = Math.min(position.part, parts.length);
  const part = parts[number - 1];
  const isLast = number === parts.length;
  const [nodes, blocks] = useMemo(() => {
    const parsed = parseGuideText(part?.text[lang] ?? '', {
      file: part?.source?.file ?? '',
      pictures,
    });
    return [parsed, listCodeBlocks(parsed)] as const;
  }, [part, lang, pictures]);

  const root = useRef<HTMLElement>(null);
  useEffect(() => {
    root.current?.closest('.workspace-task')?.scrollTo(0, 0);
    if (isSaved && Number(readValue(partKey) ?? 1) !== number) writeValue(partKey, number);
  }, [isSaved, partKey, number]);
  const setSlideOpen = slide?.onChange;
  useEffect(() => setSlideOpen?.(position.done === 0), [setSlideOpen, position]);
  // A guide without checks is done when its commands have led to the last part.
  const isDone = lab.goals[0] ? state.judgment?.passed : isLast && state.actions.length > 0;
  useEffect(() => {
    if (isSaved && isDone && !readWork(key, seed).isSolved)
      updateWork(key, seed, { isSolved: true });
  }, [isSaved, isDone, key, seed]);

  const [ran, setRan] = useState<Readonly<Record<number, readonly number[]>>>({});
  const hasActions = useOrreryState(({ run }) => (run?.input.actions.length ?? 0) > 0);
  useEffect(() => void (hasActions || setRan({})), [hasActions]);
  const onRun = useCallback(
    (block: CodeBlock, { detail }: MouseEvent) => {
      setRan((before) => ({
        ...before,
        [number]: [...(before[number] ?? []), blocks.indexOf(block)],
      }));
      void player.runBlock(blocks, block);
      // After a mouse's click, Enter must not run the block again. A touch screen has no Enter.
      if (detail > 0 && !matchMedia('(pointer: coarse)').matches)
        changeView(orrery.store, { consoleLine: '' });
    },
    [orrery, player, blocks, number],
  );
  const { checklist } = state;
  const goals = [...lab.goals.entries()].filter(
    ([, goal]) => (goal.part ?? parts.length) === number,
  );
  const metCount = goals.filter(([i]) => checklist?.goals[i]?.status === 'met').length;
  function reveal(block: CodeBlock | undefined): boolean {
    const isCovered =
      root.current !== null && getComputedStyle(root.current).visibility === 'hidden';
    const selector = block ? `[data-block="${blocks.indexOf(block)}"]` : '.guide-end';
    if (!isCovered) return scrollToward(root.current?.querySelector(selector));
    // After a part's last command, the class sees its checks.
    if (block !== undefined || goals.length === 0) return false;
    scrollIntoTask(root.current?.querySelector('.labs-goals') ?? null);
    // A press that is already waiting must find the text open.
    flushSync(() => slide?.onChange(true));
    return true;
  }
  useImperativeHandle(
    clicker,
    () => (direction) => (direction < 0 ? player.backward() : player.forward(blocks, reveal)),
  );
  const turnTo = (other: number) => void player.turnTo(other);
  return (
    <section ref={root} className="labs-task guide" data-part={number} aria-label={texts.guide}>
      <header aria-live="polite">
        {hasTitle && <h1>{opened.scenario.title[lang]}</h1>}
        {parts.length > 1 && (
          <div className="guide-position">
            <span aria-hidden="true">{texts.position(number, parts.length)}</span>
            <select
              aria-label={texts.goToPart}
              value={number}
              onChange={({ target }) => turnTo(Number(target.value))}
            >
              {[...parts.entries()].map(([i, { title }]) => (
                <option key={i} value={i + 1}>
                  {i + 1}. {title[lang]}
                </option>
              ))}
            </select>
          </div>
        )}
        <h2>{part?.title[lang]}</h2>
      </header>
      <GuideText key={number} {...{ nodes, blocks, onRun }} ran={ran[number] ?? NONE} />
      {goals.length > 0 && (
        <section className="labs-goals" aria-label={texts.checks}>
          <ul>
            {goals.map(([i, goal]) => (
              <GoalRow
                key={goal.id}
                goal={goal}
                result={checklist?.goals[i]}
                showsScript={!lab.assigned}
              />
            ))}
          </ul>
        </section>
      )}
      <div className="guide-end">
        <Verdict lab={lab} checklist={checklist} isLast={isLast} onTurn={turnTo} />
        {children}
      </div>
      <nav className="labs-buttons" aria-label={texts.goToPart}>
        <span role="status">
          {goals.length > 0 && (
            <button
              type="button"
              className="quiet"
              onClick={() => scrollIntoTask(root.current?.querySelector('.labs-goals') ?? null)}
            >
              <StatusMark
                kind={metCount === goals.length ? 'done' : metCount > 0 ? 'half' : 'untested'}
              />
              {texts.checkCount(metCount, goals.length)}
            </button>
          )}
        </span>
        {parts.length > 1 && (
          <TurnButton label={texts.back} to={number - 1} lab={lab} onTurn={turnTo} />
        )}
        {isLast && isInTalk ? (
          <TalkNext />
        ) : isLast && hasLinks ? (
          <NextGuide id={opened.scenario.id} />
        ) : (
          parts.length > 1 && (
            <TurnButton label={texts.next} to={number + 1} lab={lab} onTurn={turnTo} />
          )
        )}
      </nav>
    </section>
  );
}

interface TurnProps {
  readonly lab: Lab;
  readonly onTurn: (part: number) => void;
}

/** At either end it keeps the focus, which a disabled button would lose. */
function TurnButton({ label, to, lab, onTurn }: TurnProps & { label: string; to: number }) {
  const exists = lab.parts?.[to - 1] !== undefined;
  return (
    <button
      type="button"
      className="btn"
      aria-disabled={!exists}
      onClick={() => exists && onTurn(to)}
    >
      {label}
    </button>
  );
}

/** The last part sums up the checks of all parts. */
function Verdict(props: TurnProps & { checklist: Checklist | null; isLast: boolean }) {
  const { lab, checklist, isLast, onTurn } = props;
  const [texts, labTexts] = [useGuideTexts(), useLabTexts()];
  const lang = useOrreryState(({ view }) => view.lang);
  if (checklist?.failure != null)
    return (
      <p role="alert" className="labs-verdict">
        {labTexts.checkFailed} <code lang="en">{checklist.failure}</code>
      </p>
    );
  if (checklist === null || !isLast) return null;
  if (checklist.passed)
    return (
      <p className="labs-verdict" data-verdict="true">
        <b>
          <StatusMark kind="done" />
          {texts.allPassed}
        </b>
      </p>
    );
  const open = lab.goals.flatMap(({ part = 0 }, i) =>
    checklist.goals[i]?.status !== 'met' && lab.parts?.[part - 1] && lab.parts[part] ? part : [],
  );
  if (open.length === 0) return null;
  return (
    <p className="labs-verdict">
      {texts.stillOpen}
      {[...new Set(open)].map((part) => (
        <button key={part} type="button" className="link" onClick={() => onTurn(part)}>
          {part}. {lab.parts?.[part - 1]?.title[lang]}
        </button>
      ))}
    </p>
  );
}

/** Scrolls a page toward an element, so that a class reads the text before it. False if it is in view. */
function scrollToward(element: Element | null | undefined): boolean {
  const pane = element?.closest('.workspace-task');
  if (!element || !pane) return false;
  for (const fold of pane.querySelectorAll('details')) fold.open ||= fold.contains(element);
  const edge = pane.querySelector('.labs-buttons')?.getBoundingClientRect().top ?? 0;
  const [below, before] = [element.getBoundingClientRect().bottom - edge, pane.scrollTop];
  if (below > 1) pane.scrollTop += Math.min(below + 8, 0.7 * pane.clientHeight);
  return pane.scrollTop > before;
}
