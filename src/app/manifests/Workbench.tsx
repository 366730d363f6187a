import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { obstacleToActing } from '../../store/acting';
import { changeView } from '../../store/store';
import type { Incoming } from '../../store/view';
import { useAnswer, useMoment } from '../../ui/asking';
import CodeEditor, { type CodeHandle } from '../../ui/CodeEditor';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { texts as actingTexts } from '../acting/texts';
import { deedFor, MOST, type Text, textsOf } from './documents';
import { completionsAt, hoverAt } from './fieldHelp';
import { type Progress, rehearsed, useVerdict, type Verdict } from './judging';
import { texts } from './manifestTexts';

/** The editor with what the cluster would say below it: for files that are applied, and for `kubectl edit`. */

interface Draft extends Text {
  /** There is something in it that exists nowhere else. */
  readonly isTyped: boolean;
  /** Under which the editor keeps its undo. */
  readonly memory: object;
}

const draftOf = (text: Text): Draft => ({ ...text, isTyped: false, memory: {} });

const EXAMPLE = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      containers:
        - name: shop
          image: nginx:1.27
`;
const FIRST = draftOf({ name: 'manifest.yaml', text: EXAMPLE });

/** What was in the editor when it was closed: by the line of an edit, and under '' what is to be applied. */
const kept = new Map<string, readonly Draft[]>();

function useDrafts(key: string, first: () => readonly Draft[]) {
  const [drafts, setDrafts] = useState(first);
  useEffect(() => void kept.set(key, drafts), [key, drafts]);
  return [drafts, setDrafts] as const;
}

export function ApplyBench({
  arrived,
  onDone,
}: {
  arrived: Incoming | undefined;
  onDone: () => void;
}) {
  const { store } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  // What is dropped on the run takes the place of the files before it, but of nothing that was typed.
  const [drafts, setDrafts] = useDrafts('', () =>
    (kept.get('') ?? [FIRST]).filter(({ isTyped }) => isTyped || arrived === undefined),
  );
  const [taken, setTaken] = useState<number | null>(null);
  const [passed, setPassed] = useState<readonly string[]>([]);
  const bring = (files?: readonly File[]) =>
    changeView(store, {
      manifests: { kind: 'apply', ...(files && { arrived: { name: '', text: '', files } }) },
    });

  useEffect(() => {
    if (arrived === undefined) return;
    const stop = new AbortController();
    const { files = [], text } = arrived;
    setTaken(0);
    textsOf(
      files.length > 0 ? files : [new File([text], 'pasted.yaml')],
      stop.signal,
      setTaken,
    ).then(
      (read) => {
        if (stop.signal.aborted) return;
        setDrafts((before) => joined(before, read.texts));
        setPassed(read.passed);
        setTaken(null);
      },
      // It has been cancelled.
      () => undefined,
    );
    return () => {
      stop.abort();
      setTaken(null);
    };
  }, [arrived, setDrafts]);

  const chooser = (label: string, more: object) => (
    <label className="file-button">
      {label}
      <input
        type="file"
        multiple
        {...more}
        onChange={({ currentTarget }) => {
          bring([...(currentTarget.files ?? [])]);
          // The same file may be chosen again after it was changed.
          currentTarget.value = '';
        }}
      />
    </label>
  );
  if (taken !== null)
    return <Working progress={{ stage: 'reading', done: taken, of: 0 }} onCancel={() => bring()} />;
  return (
    <Bench
      drafts={drafts.length > 0 ? drafts : BLANK}
      onChange={setDrafts}
      onDone={onDone}
      note={
        passed.length > 0
          ? words.passed(
              `${passed.slice(0, 3).join(', ')} ${passed.length > 3 ? words.more(passed.length - 3) : ''}`,
            )
          : ''
      }
    >
      {chooser(words.chooseFiles, { accept: '.yaml,.yml,.json' })}
      {chooser(words.chooseFolder, { webkitdirectory: '' })}
    </Bench>
  );
}

const BLANK = [draftOf({ name: FIRST.name, text: '' })];

/** A file takes the place of an older one of its name; what was typed or pasted stays beside it. */
function joined(before: readonly Draft[], arrived: readonly Text[]): readonly Draft[] {
  const stays = (one: Draft) =>
    one !== FIRST &&
    (one.isTyped ||
      one.name.startsWith('pasted') ||
      !arrived.some(({ name }) => name === one.name));
  const all = before.filter(stays);
  const names = new Set(all.map(({ name }) => name));
  for (const { name, text } of arrived) {
    let free = name;
    for (let i = 2; names.has(free); i += 1) free = name.replace(/(\.\w+)?$/, `-${i}$1`);
    names.add(free);
    all.push(draftOf({ name: free, text }));
  }
  return all;
}

export function EditBench({ line, onDone }: { line: string; onDone: () => void }) {
  const { session } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const moment = useMoment();
  const [drafts, setDrafts] = useDrafts(
    line,
    () => kept.get(line)?.filter(({ isTyped }) => isTyped) ?? [],
  );
  const [live, setLive] = useState<{ text: string; wrong: string } | null>(null);
  const [isCompared, setCompared] = useState(true);

  // biome-ignore lint/correctness/useExhaustiveDependencies: another moment has another object
  useEffect(() => {
    const stop = new AbortController();
    const named = line.replace(/\s--(field-manager[= ]\S+|(validate|save-config)\S*)/g, '');
    const command = `${named.replace(/\sedit\s/, ' get ')} -o yaml`;
    rehearsed(session.query, { do: 'kubectl', command }, stop.signal).then(
      (news) => {
        const { said: text = '', errors = [] } = news.state === 'over' ? (news.fates[0] ?? {}) : {};
        setLive({ text, wrong: news.state === 'over' ? errors.join('\n') : news.why });
        if (text !== '')
          setDrafts((before) => (before[0]?.isTyped ? before : [draftOf({ name: '', text })]));
      },
      (error: Error) => stop.signal.aborted || setLive({ text: '', wrong: error.message }),
    );
    return () => stop.abort();
  }, [session, line, moment, setDrafts]);

  const [draft] = drafts;
  if (live === null) return <p aria-busy="true">{words.fetching}</p>;
  if (draft === undefined)
    return (
      <p role="alert" className="mono bench-wrong">
        {live.wrong || words.unanswered}
      </p>
    );
  return (
    <Bench
      drafts={drafts}
      onChange={setDrafts}
      onDone={onDone}
      line={line}
      original={isCompared && live.text !== '' ? live.text : undefined}
      note=""
    >
      <button
        type="button"
        disabled={live.text === '' || draft.text === live.text}
        onClick={() => setDrafts([{ ...draft, text: live.text, isTyped: false }])}
      >
        {words.startOver}
      </button>
      <label>
        <input
          type="checkbox"
          checked={isCompared}
          onChange={({ target }) => setCompared(target.checked)}
        />
        {words.difference}
      </label>
    </Bench>
  );
}

interface BenchProps {
  readonly drafts: readonly Draft[];
  readonly onChange: (drafts: readonly Draft[]) => void;
  readonly onDone: () => void;
  readonly line?: string;
  readonly original?: string | undefined;
  readonly note: string;
  /** More tools. */
  readonly children: ReactNode;
}

function Bench({ drafts, onChange, onDone, line, original, note, children }: BenchProps) {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const words = texts[lang];
  const obstacle = useOrreryState(obstacleToActing);
  const left = useOrreryState(({ instant }) => instant.end.at - instant.at);
  const table = useAnswer('fieldTable', {}, '');
  const editor = useRef<CodeHandle>(null);
  const [place, setPlace] = useState<{ file: string; line?: number }>({ file: '' });
  const [cancelled, setCancelled] = useState<readonly Draft[] | null>(null);
  /** Ctrl+Enter has come before the verdict on this text. */
  const [sent, setSent] = useState<string | null>(null);
  const isTooLarge = drafts.reduce((sum, { text }) => sum + text.length, 0) > MOST;
  const { verdict, progress } = useVerdict(drafts, line, cancelled !== drafts && !isTooLarge);
  const draft = drafts.find(({ name }) => name === place.file) ?? (drafts[0] as Draft); // there is always one
  const problems = useMemo(
    () => verdict?.findings.filter(({ file }) => file === draft.name) ?? [],
    [verdict, draft.name],
  );
  const refused = verdict?.findings.filter(({ isWarning }) => !isWarning) ?? [];
  const isJudged = verdict?.texts === drafts && progress === null;
  const canSend = isJudged && verdict.good.size > 0 && obstacle === 'none';
  useEffect(() => {
    if (place.line !== undefined) editor.current?.goTo(place.line);
  }, [place]);

  async function send(): Promise<void> {
    if (!canSend) return;
    const { pieces, good, took } = verdict;
    const deed =
      line === undefined
        ? deedFor(drafts, pieces, new Set(good.keys()))
        : ({ do: 'kubectl', command: line, stdin: draft.text } as const);
    const { at } = store.getState().instant;
    // What the cluster has taken is in the run now; the rest is still to be put right.
    if (verdict.unanswered === null)
      kept.set(
        line ?? '',
        drafts.map((one) => ({
          ...one,
          isTyped: one.isTyped && refused.some(({ file }) => file === one.name),
        })),
      );
    // On to kubectl's answer, which the last line then shows.
    const acted = session
      .act([deed])
      .then(() => took > 0 && session.step({ at: at + took + 1_000 }));
    onDone();
    await acted;
  }
  // By a key nothing is left out unseen.
  useEffect(() => {
    // Whoever has typed on has taken it back.
    const isMeant = sent === draft.text.replace(/\r\n?/g, '\n');
    if (sent === null || (isMeant && !isJudged)) return;
    setSent(null);
    if (isMeant && refused.length === 0) void send();
  });

  return (
    <>
      <div className="bench-tools">
        <button type="button" onClick={() => editor.current?.undo()}>
          {words.undo}
        </button>
        <button type="button" onClick={() => editor.current?.redo()}>
          {words.redo}
        </button>
        {children}
      </div>
      <div className="bench" data-form={line === undefined ? 'apply' : 'edit'}>
        {drafts.length > 1 && (
          <ul className="bench-files" aria-label={words.files}>
            {drafts.map((one) => (
              <li key={one.name}>
                <button
                  type="button"
                  className="mono"
                  aria-current={one === draft}
                  title={one.name}
                  onClick={() => setPlace({ file: one.name })}
                >
                  {one.name}
                </button>
                <b className="bench-wrong">
                  {refused.filter(({ file }) => file === one.name).length || ''}
                </b>
                <button
                  type="button"
                  className="quiet"
                  aria-label={words.remove(one.name)}
                  onClick={() => onChange(drafts.filter((other) => other !== one))}
                >
                  <span aria-hidden="true">✕</span>
                </button>
              </li>
            ))}
          </ul>
        )}
        <CodeEditor
          ref={editor}
          label={draft.name || words.manifest}
          value={draft.text}
          memory={draft.memory}
          original={original}
          problems={problems}
          takesFocus
          onChange={(text) =>
            onChange(drafts.map((one) => (one === draft ? { ...one, text, isTyped: true } : one)))
          }
          onSubmit={setSent}
          // Whoever types before the table has come is answered when it is there.
          complete={async (text, at) =>
            completionsAt(table ?? (await session.query('fieldTable', {})), text, at)
          }
          hover={(text, at) => (table ? hoverAt(table, text, at) : null)}
        />
        <section className="bench-verdict" aria-busy={progress !== null}>
          {isTooLarge ? (
            <p role="alert">{words.tooLarge}</p>
          ) : cancelled === drafts ? (
            <p>
              {words.cancelled}{' '}
              <button type="button" className="link" onClick={() => setCancelled(null)}>
                {words.check}
              </button>
            </p>
          ) : progress !== null ? (
            <Working progress={progress} onCancel={() => setCancelled(drafts)} />
          ) : (
            verdict !== null && (
              <p role="status">
                <b>{summaryOf(verdict, words, line !== undefined)}</b>
              </p>
            )
          )}
          {obstacle === 'none' && (verdict?.took ?? 0) > left && (
            <p role="alert">{words.tooLate}</p>
          )}
          {note !== '' && <p className="look">{note}</p>}
          {verdict !== null && <Findings verdict={verdict} onGo={setPlace} />}
        </section>
      </div>
      <footer>
        <p className="look">
          {obstacle === 'none' ? words.keys : actingTexts[lang].obstacle[obstacle]}
        </p>
        <button
          type="button"
          className="btn primary"
          disabled={!canSend}
          onClick={() => void send()}
        >
          {line !== undefined
            ? words.save
            : refused.length > 0 && verdict?.good.size
              ? words.applySome(verdict.good.size)
              : words.apply}
        </button>
      </footer>
    </>
  );
}

function summaryOf(
  { pieces, good, unanswered }: Verdict,
  words: (typeof texts)['en'],
  isEdit: boolean,
): string {
  if (unanswered !== null) return words.unanswered;
  if (pieces.length === 0) return words.empty;
  if ([...good.values()][0]?.said.startsWith('Edit cancelled')) return words.unchanged;
  if (good.size === pieces.length) return words.accepted(good.size);
  return isEdit ? words.refused : words.partly(good.size, pieces.length - good.size);
}

function Working({
  progress: { stage, done, of },
  onCancel,
}: {
  progress: Progress;
  onCancel: () => void;
}) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  return (
    <p className="bench-working">
      {words[stage](done, of)}
      {of > 1 && <progress value={done} max={of} aria-label={words.asking(done, of)} />}
      <button type="button" className="link" onClick={onCancel}>
        {words.cancel}
      </button>
    </p>
  );
}

/** Of those that are taken; every refusal is listed. */
const LISTED = 50;

/** Refusals first, each leading to its line; then what kubectl would print, and what would change. */
function Findings({
  verdict,
  onGo,
}: {
  verdict: Verdict;
  onGo: (place: { file: string; line: number }) => void;
}) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const { findings, good, unanswered, texts: files } = verdict;
  const taken = [...good].flatMap(([{ file, line }, fate]) =>
    fate?.said ? { file, line, ...fate } : [],
  );
  const link = (file: string, line: number) => (
    <button type="button" className="link" onClick={() => onGo({ file, line })}>
      {files.length > 1 ? `${file}:${line}` : words.line(line)}
    </button>
  );
  return (
    <ul>
      {unanswered && (
        <li className="mono bench-wrong" lang="en">
          {unanswered}
        </li>
      )}
      {findings
        .toSorted((a, b) => Number(a.isWarning) - Number(b.isWarning))
        .map(({ file, line, title, message, isWarning }) => (
          <li
            key={`${file} ${line} ${title} ${message}`}
            data-finding={isWarning ? 'warning' : 'error'}
          >
            {link(file, line)} {title}
            <samp lang="en">{message}</samp>
          </li>
        ))}
      {taken.slice(0, LISTED).map(({ file, line, said, difference }) => (
        <li key={`${file} ${line} ${said}`} data-finding="taken">
          {link(file, line)}
          <samp lang="en">{said}</samp>
          {difference.length > 0 && (
            <pre title={words.difference}>
              {difference.map((row, i) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: lines have nothing but their place
                <span key={i} data-sign={row[0]}>{`${row}\n`}</span>
              ))}
            </pre>
          )}
        </li>
      ))}
      {taken.length > LISTED && <li>{words.more(taken.length - LISTED)}</li>}
    </ul>
  );
}
