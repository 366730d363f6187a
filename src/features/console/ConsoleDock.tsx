/** The kubectl and etcdctl console of Explore. */

import './dock.css';
import { type MouseEvent, useEffect, useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { useBranchKey, useIsPaused, useLatestQuery } from '../../hooks/queryHooks';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { ConsoleTool, TranscriptEntry } from '../../player/types';
import type { LayoutVariant } from '../../scenario/panel';
import { changeView } from '../../store/store';
import { CommandLine } from './CommandLine';
import {
  advanceTime,
  consoleStore,
  DEFAULT_WAIT_SECONDS,
  interruptCommand,
  resetConsoleForRun,
} from './consoleController';
import { consoleTexts } from './consoleTexts';
import { TranscriptItem } from './TranscriptItem';

/** Time between transcript queries during playback. */
const TRANSCRIPT_POLL_MS = 200;

/** Shows the run's transcript up to the current instant, and an input line. */
export default function ConsoleDock({ layout }: { layout: LayoutVariant }) {
  const orrery = useOrrery();
  const labels = consoleTexts[useOrreryState(({ view }) => view.lang)];
  const runKey = useOrreryState(({ run }) => `${run?.input.scenario.id} ${run?.input.seed}`);
  const hasKube = useOrreryState(({ run }) => run?.input.scenario.cluster.kube != null);
  useLayoutEffect(() => resetConsoleForRun(runKey), [runKey]);
  const { tool: chosen, isTall, isBusy } = useStore(consoleStore);
  const kubeTools: readonly ConsoleTool[] =
    orrery.labRules?.allowsAction('etcdctl') === false ? ['kubectl'] : ['kubectl', 'etcdctl'];
  const tools: readonly ConsoleTool[] = hasKube ? kubeTools : ['etcdctl'];
  const tool = hasKube ? (chosen ?? 'kubectl') : 'etcdctl';
  return (
    <section
      className={`dock ${isTall ? 'tall' : ''}`}
      aria-label={labels.console}
      data-console={isBusy ? 'busy' : 'ready'}
    >
      <header className="dock-head">
        {tools.map((toolName) => (
          <button
            key={toolName}
            type="button"
            className="dock-tab"
            aria-pressed={toolName === tool}
            onClick={() => {
              consoleStore.setState({ tool: toolName, rejectedLine: null });
              changeView(orrery.store, { consoleLine: '' });
            }}
          >
            {toolName}
          </button>
        ))}
        {tool === 'etcdctl' && <MemberSelect />}
        <span className="dock-gap" />
        <button
          type="button"
          className="quiet"
          title={labels.advanceTimeLabel(DEFAULT_WAIT_SECONDS)}
          onClick={() => void advanceTime(orrery, DEFAULT_WAIT_SECONDS)}
        >
          {labels.advanceTime(DEFAULT_WAIT_SECONDS)}
        </button>
        {layout !== 'article' && (
          <button
            type="button"
            className="quiet"
            onClick={() => consoleStore.setState({ isTall: !isTall })}
          >
            {isTall ? labels.shrink : labels.expand}
          </button>
        )}
        {orrery.labRules === undefined && (
          <button
            type="button"
            className="quiet"
            onClick={() => changeView(orrery.store, { maximized: true })}
          >
            {labels.close}
          </button>
        )}
      </header>
      <Transcript key={runKey} tool={tool} isNarrow={layout === 'article'} />
    </section>
  );
}

function MemberSelect() {
  const labels = consoleTexts[useOrreryState(({ view }) => view.lang)];
  const names = useOrreryState(({ instant }) =>
    [...instant.objects.keys()]
      .flatMap((id) => /^etcd\/([^/]+)$/.exec(id)?.[1] ?? [])
      .sort()
      .join(' '),
  ).split(' ');
  const firstMember = useOrreryState(
    ({ run }) => run?.input.scenario.cluster.etcd.members[0] ?? '',
  );
  const member = useStore(consoleStore, (state) => state.member) ?? firstMember;
  return (
    <label className="dock-member">
      {labels.member}
      <select
        aria-label={labels.memberLabel}
        value={member}
        onChange={({ target }) => consoleStore.setState({ member: target.value })}
      >
        {[...new Set([...names, member, 'leader'])].map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
    </label>
  );
}

/**
 * Returns the latest transcript for this tool, and never the other tool's while a query is pending.
 */
function useTranscript(tool: ConsoleTool): readonly TranscriptEntry[] | undefined {
  const step = useOrreryState(({ instant }) => instant.step);
  // Undoing a command and entering another leaves the branch's name and length unchanged, so the
  // key needs this too.
  const lastAction = useOrreryState(({ run }) => run?.input.actions.at(-1));
  const isLoading = useOrreryState(({ playback }) => playback.state === 'loading');
  const key = `${tool} ${useBranchKey()} ${step} ${lastAction?.at} ${isLoading}`;
  const transcript = useLatestQuery(
    'transcript',
    { tool },
    key,
    useIsPaused() ? 0 : TRANSCRIPT_POLL_MS,
  );
  return transcript?.every(({ member }) => (member === '') === (tool === 'kubectl'))
    ? transcript
    : undefined;
}

function Transcript({ tool, isNarrow }: { tool: ConsoleTool; isNarrow: boolean }) {
  const orrery = useOrrery();
  const labels = consoleTexts[useOrreryState(({ view }) => view.lang)];
  const { clearedEventIds, rejectedLine, queuedLines, history } = useStore(consoleStore);
  const transcript = useTranscript(tool);
  const visibleEntries = transcript?.filter(({ event }) => !clearedEventIds.includes(event)) ?? [];
  const isRunning = visibleEntries.some((item) => item.isRunning && item.source === '');
  const screen = useRef<HTMLDivElement>(null);
  const content = useRef<HTMLDivElement>(null);
  /** Do not auto-scroll while the user has scrolled up. */
  const isPinnedToEnd = useRef(true);
  const lastScrollTop = useRef(0);
  const scrollToEnd = () => {
    if (!isPinnedToEnd.current || screen.current === null) return;
    screen.current.scrollTo(0, screen.current.scrollHeight);
    lastScrollTop.current = screen.current.scrollTop;
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: the function uses only refs
  useEffect(() => {
    const observer = new ResizeObserver(scrollToEnd);
    for (const item of [screen.current, content.current]) if (item !== null) observer.observe(item);
    return () => observer.disconnect();
  }, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: entering a line scrolls back to the end
  useLayoutEffect(() => {
    isPinnedToEnd.current = true;
    scrollToEnd();
  }, [history, tool]);

  function onClick({ target }: MouseEvent): void {
    const isInteractive = (target as Element).closest('button, summary, textarea') !== null;
    if (!isInteractive && window.getSelection()?.isCollapsed !== false)
      screen.current?.querySelector('textarea')?.focus({ preventScroll: true });
  }

  return (
    // biome-ignore lint/a11y: a click only focuses the field, which Tab reaches too
    <div
      className="dock-screen"
      ref={screen}
      onClick={onClick}
      onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
        // Our own scrolling is reported late, when more output may have been added.
        const isAtEnd = scrollHeight - scrollTop - clientHeight < 24;
        isPinnedToEnd.current =
          isAtEnd || (isPinnedToEnd.current && scrollTop >= lastScrollTop.current);
        lastScrollTop.current = scrollTop;
      }}
    >
      <div ref={content}>
        <div role="log" aria-label={tool}>
          {visibleEntries.map((entry) => (
            <TranscriptItem key={`${entry.event} ${entry.line}`} entry={entry} />
          ))}
          {rejectedLine !== null && (
            <div className="dock-entry" data-refused="">
              <div className="dock-line">
                <code lang="en">{rejectedLine.line}</code>
                <span className="dock-margin">{labels.notRun}</span>
              </div>
              <pre>
                <span className="dock-error">{`${rejectedLine.message}\n`}</span>
                {rejectedLine.remedy}
              </pre>
            </div>
          )}
        </div>
        {transcript?.length === 0 && rejectedLine === null && <Suggestions tool={tool} />}
        {queuedLines.map(({ command }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the same line can be queued twice
          <div key={i} className="dock-line waits">
            <code lang="en">{command}</code>
          </div>
        ))}
        <CommandLine
          tool={tool}
          isRunning={isRunning}
          prompt={visibleEntries.findLast(({ source }) => source === '')?.prompt}
          isNarrow={isNarrow}
          onInterrupt={() => void interruptCommand(orrery, tool).catch(() => undefined)}
        />
      </div>
    </div>
  );
}

const SUGGESTED_COMMANDS = {
  bare: [
    'kubectl create deployment web --image=nginx --replicas=3',
    'kubectl get nodes',
    'kubectl help',
  ],
  kubectl: ['kubectl get pods -o wide', 'kubectl get nodes', 'kubectl help'],
  registry: ['etcdctl get /registry/ --prefix --keys-only', 'etcdctl endpoint status -w table'],
  etcdLab: ['etcdctl member list -w table', 'etcdctl endpoint status --cluster -w table'],
  etcdctl: [
    'etcdctl put color green',
    'etcdctl watch color',
    'etcdctl endpoint status --cluster -w table',
  ],
};

/** Clicking a suggestion fills the input without running it. */
function Suggestions({ tool }: { tool: ConsoleTool }) {
  const { store, labRules } = useOrrery();
  const labels = consoleTexts[useOrreryState(({ view }) => view.lang)];
  const suggestionSet = useOrreryState(({ run, instant }): keyof typeof SUGGESTED_COMMANDS => {
    // In a lab, the examples only read.
    if (labRules !== undefined) return tool === 'kubectl' ? 'kubectl' : 'etcdLab';
    if (tool === 'etcdctl') return run?.input.scenario.cluster.kube ? 'registry' : 'etcdctl';
    return [...instant.objects.keys()].some((id) => /^pod\/(?!kube-system\/)/.test(id))
      ? 'kubectl'
      : 'bare';
  });
  return (
    <div className="dock-empty">
      <p>
        <b>{suggestionSet === 'bare' ? labels.noPods : labels.emptyTranscript}</b>{' '}
        {labels.examplesHint}
      </p>
      {SUGGESTED_COMMANDS[suggestionSet].map((line) => (
        <button
          key={line}
          type="button"
          className="mono"
          lang="en"
          onClick={() => changeView(store, { consoleLine: line })}
        >
          {line}
        </button>
      ))}
    </div>
  );
}
