import './dock.css';
import { type MouseEvent, useEffect, useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { Tool, Typed } from '../../player/types';
import { changeView } from '../../store/store';
import { useBranch, useIsStill, useLatest } from '../../ui/asking';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import type { Layout } from '../../ui/pageLayout';
import { CommandLine } from './CommandLine';
import { texts } from './consoleTexts';
import { A_WHILE, interrupt, letPass, seat, sitAt } from './operator';
import { Said } from './Said';

/** Milliseconds between two looks at the transcript while the run plays. */
const LOOK = 200;

/** The console under Explore: the transcript of the run up to the instant on screen, and a line to go on with. */
export default function Dock({ layout }: { layout: Layout }) {
  const orrery = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const of = useOrreryState(({ run }) => `${run?.input.scenario.id} ${run?.input.seed}`);
  const hasKube = useOrreryState(({ run }) => run?.input.scenario.cluster.kube != null);
  useLayoutEffect(() => sitAt(of), [of]);
  const { tool: chosen, isTall, isBusy } = useStore(seat);
  const tools: readonly Tool[] = hasKube ? ['kubectl', 'etcdctl'] : ['etcdctl'];
  const tool = hasKube ? (chosen ?? 'kubectl') : 'etcdctl';
  return (
    <section
      className={`dock ${isTall ? 'tall' : ''}`}
      aria-label={words.console}
      data-console={isBusy ? 'busy' : 'ready'}
    >
      <header className="dock-head">
        {tools.map((one) => (
          <button
            key={one}
            type="button"
            className="dock-tab"
            aria-pressed={one === tool}
            onClick={() => {
              seat.setState({ tool: one, refused: null });
              changeView(orrery.store, { consoleLine: '' });
            }}
          >
            {one}
          </button>
        ))}
        {tool === 'etcdctl' && <MemberChoice />}
        <span className="dock-gap" />
        <button
          type="button"
          className="quiet"
          title={words.passLabel(A_WHILE)}
          onClick={() => void letPass(orrery, A_WHILE)}
        >
          {words.pass(A_WHILE)}
        </button>
        {layout !== 'article' && (
          <button
            type="button"
            className="quiet"
            onClick={() => seat.setState({ isTall: !isTall })}
          >
            {isTall ? words.lower : words.taller}
          </button>
        )}
        <button
          type="button"
          className="quiet"
          onClick={() => changeView(orrery.store, { consoleOpen: false })}
        >
          {words.close}
        </button>
      </header>
      <Screen key={of} tool={tool} isNarrow={layout === 'article'} />
    </section>
  );
}

function MemberChoice() {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const names = useOrreryState(({ instant }) =>
    [...instant.objects.keys()]
      .flatMap((id) => /^etcd\/([^/]+)$/.exec(id)?.[1] ?? [])
      .sort()
      .join(' '),
  ).split(' ');
  const first = useOrreryState(({ run }) => run?.input.scenario.cluster.etcd.members[0] ?? '');
  const member = useStore(seat, (state) => state.member) ?? first;
  return (
    <label className="dock-member">
      {words.member}
      <select
        aria-label={words.memberLabel}
        value={member}
        onChange={({ target }) => seat.setState({ member: target.value })}
      >
        {[...new Set([...names, member, 'leader'])].map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
    </label>
  );
}

/** The newest answer about this tool: the other one's lines do not stand in while it is on its way. */
function useTranscript(tool: Tool): readonly Typed[] | undefined {
  const step = useOrreryState(({ instant }) => instant.step);
  // Undo, and another line in its place, leave the branch its name and its length.
  const newest = useOrreryState(({ run }) => run?.input.actions.at(-1));
  const isLoading = useOrreryState(({ playback }) => playback.state === 'loading');
  const key = `${tool} ${useBranch()} ${step} ${newest?.at} ${isLoading}`;
  const answer = useLatest('transcript', { tool }, key, useIsStill() ? 0 : LOOK);
  return answer?.every(({ member }) => (member === '') === (tool === 'kubectl'))
    ? answer
    : undefined;
}

function Screen({ tool, isNarrow }: { tool: Tool; isNarrow: boolean }) {
  const orrery = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const { cleared, refused, waiting, history } = useStore(seat);
  const transcript = useTranscript(tool);
  const shown = transcript?.filter(({ event }) => !cleared.includes(event)) ?? [];
  const isRunning = shown.some((one) => one.isRunning && one.who === '');
  const screen = useRef<HTMLDivElement>(null);
  const content = useRef<HTMLDivElement>(null);
  /** Whoever has scrolled up is reading, and is left alone. */
  const sticks = useRef(true);
  const top = useRef(0);
  const toEnd = () => {
    if (!sticks.current || screen.current === null) return;
    screen.current.scrollTo(0, screen.current.scrollHeight);
    top.current = screen.current.scrollTop;
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: it uses nothing but references
  useEffect(() => {
    const observer = new ResizeObserver(toEnd);
    for (const one of [screen.current, content.current]) if (one !== null) observer.observe(one);
    return () => observer.disconnect();
  }, []);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a line that is entered leads back to the end
  useLayoutEffect(() => {
    sticks.current = true;
    toEnd();
  }, [history, tool]);

  function onClick({ target }: MouseEvent): void {
    const isOwn = (target as Element).closest('button, summary, textarea') !== null;
    if (!isOwn && window.getSelection()?.isCollapsed !== false)
      screen.current?.querySelector('textarea')?.focus({ preventScroll: true });
  }

  return (
    // biome-ignore lint/a11y: a click only leads to the field, which Tab reaches too
    <div
      className="dock-screen"
      ref={screen}
      onClick={onClick}
      onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
        // Our own scrolling is reported late, when more may have been printed.
        const isAtEnd = scrollHeight - scrollTop - clientHeight < 24;
        sticks.current = isAtEnd || (sticks.current && scrollTop >= top.current);
        top.current = scrollTop;
      }}
    >
      <div ref={content}>
        <div role="log" aria-label={tool}>
          {shown.map((typed) => (
            <Said key={`${typed.event} ${typed.line}`} typed={typed} />
          ))}
          {refused !== null && (
            <div className="dock-entry" data-refused="">
              <div className="dock-line">
                <code lang="en">{refused.line}</code>
                <span className="dock-margin">{words.notRun}</span>
              </div>
              <pre>
                <span className="dock-error">{`${refused.message}\n`}</span>
                {refused.remedy}
              </pre>
            </div>
          )}
        </div>
        {transcript?.length === 0 && refused === null && <Suggestions tool={tool} />}
        {waiting.map(({ command }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the same line may wait twice
          <div key={i} className="dock-line waits">
            <code lang="en">{command}</code>
          </div>
        ))}
        <CommandLine
          tool={tool}
          isRunning={isRunning}
          isNarrow={isNarrow}
          onInterrupt={() => void interrupt(orrery, tool).catch(() => undefined)}
        />
      </div>
    </div>
  );
}

const SUGGESTED = {
  bare: [
    'kubectl create deployment web --image=nginx --replicas=3',
    'kubectl get nodes',
    'kubectl help',
  ],
  kubectl: ['kubectl get pods -o wide', 'kubectl get nodes', 'kubectl help'],
  registry: ['etcdctl get /registry/ --prefix --keys-only', 'etcdctl endpoint status -w table'],
  etcdctl: [
    'etcdctl put color green',
    'etcdctl watch color',
    'etcdctl endpoint status --cluster -w table',
  ],
};

/** A suggested command is typed into the field, not run. */
function Suggestions({ tool }: { tool: Tool }) {
  const { store } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const which = useOrreryState(({ run, instant }): keyof typeof SUGGESTED => {
    if (tool === 'etcdctl') return run?.input.scenario.cluster.kube ? 'registry' : 'etcdctl';
    return [...instant.objects.keys()].some((id) => /^pod\/(?!kube-system\/)/.test(id))
      ? 'kubectl'
      : 'bare';
  });
  return (
    <div className="dock-empty">
      <p>
        <b>{which === 'bare' ? words.noPods : words.nothing}</b> {words.tryOne}
      </p>
      {SUGGESTED[which].map((line) => (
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
