import './opening.css';
import { useEffect, useRef, useState } from 'react';
import type { Lang } from '../../i18n/text';
import { formatLink, parseLink } from '../../link/link';
import { holdsLink, repairLink } from '../../link/repair';
import type { Problem } from '../../scenario/types';
import { parseScenario } from '../../scenario/yaml';
import { BUILDER, PENDING } from '../../store/place';
import { changeView, type Store } from '../../store/store';
import type { Incoming } from '../../store/view';
import { Modal } from '../../ui/Modal';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { isManifests, SCENARIO } from '../manifests/documents';

/** A stranger's file: opened when it is right, else shown with what is wrong, where it can be put right. */
export default function OpenDialog({ incoming }: { readonly incoming: Incoming }) {
  const { store } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const isOthers = heirOf(store, incoming) !== null;
  useEffect(() => heirOf(store, incoming)?.(store, incoming), [store, incoming]);
  if (isOthers) return null;
  return (
    <Modal
      className="opening"
      labelledBy="opening-title"
      onClose={() => changeView(store, { incoming: null })}
    >
      {(close) => (
        <>
          <header className="opening-head">
            <h2 id="opening-title">{words.title}</h2>
            <button type="button" className="quiet" aria-label={words.close} onClick={close}>
              <span aria-hidden="true">✕</span>
            </button>
          </header>
          <p className="look">{words.about}</p>
          <Form incoming={incoming} onOpened={close} />
        </>
      )}
    </Modal>
  );
}

/** Who takes what is no scenario. On a run with Kubernetes that is its API server, but for a dump of real nodes. */
function heirOf(store: Store, { name, text, files = [] }: Incoming) {
  const { run, place, view } = store.getState();
  const isOnKube =
    run?.input.scenario.cluster.kube != null && ['stage', 'lesson'].includes(place.page);
  const isManifest =
    files.length > 1 || (name !== '' && text === '') || /\b(apiVersion|kind)"?\s*:/.test(text);
  const isDump =
    isForPending(text) && /allocatable|nodes are available/.test(text) && view.manifests === null;
  if (isOnKube && isManifest && !isDump && !SCENARIO.test(text)) return toEditor;
  if (isForPending(text)) return handOver;
  const isFolder = files.length > 1 || files.some((one) => 'isDirectory' in one && one.isDirectory);
  return (isFolder && !SCENARIO.test(text)) || isManifests(text) ? toBuilder : null;
}

/** They need a cluster. */
function toBuilder(store: Store, { name, text, files = [] }: Incoming): void {
  const all = files.length > 0 ? files : [new File([text], name || 'pasted.yaml')];
  changeView(store, { incoming: null, handed: { name, text, files: all } });
  window.location.hash = BUILDER.link;
}

function toEditor(store: Store, arrived: Incoming): void {
  changeView(store, { incoming: null, manifests: { kind: 'apply', arrived } });
}

/** A cluster's nodes or a scheduler's message, without a scenario around them, have a page of their own. */
function isForPending(text: string): boolean {
  return !SCENARIO.test(text) && /\bkind"?: *"?Node(List)?\b|\d nodes are available/.test(text);
}

function handOver(store: Store, handed: Incoming): void {
  changeView(store, { incoming: null, manifests: null, handed });
  window.location.hash = PENDING.link;
}

type Problems = Extract<Read, { problems: unknown }>['problems'];

function Form({ incoming, onOpened }: { incoming: Incoming; onOpened: () => void }) {
  const { store } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const [{ name, text }, setIncoming] = useState(incoming);
  const [problems, setProblems] = useState<Problems>([]);
  const field = useRef<HTMLTextAreaElement>(null);

  async function open(given: Incoming): Promise<void> {
    const heir = heirOf(store, given);
    if (heir !== null) return heir(store, given);
    setIncoming(given);
    const read = await readText(given.text);
    if ('problems' in read) {
      setProblems(read.problems);
      return;
    }
    onOpened();
    changeView(store, { source: given.text, manifests: null });
    window.location.hash = read.fragment;
  }

  // What was dropped or pasted has been asked for already.
  // biome-ignore lint/correctness/useExhaustiveDependencies: only what arrives is opened by itself
  useEffect(() => {
    if (incoming.text !== '') void open(incoming);
  }, [incoming]);

  function goTo(line: number, column: number): void {
    const start =
      text
        .split('\n')
        .slice(0, line - 1)
        .join('\n').length + (line > 1 ? 1 : 0);
    field.current?.focus();
    field.current?.setSelectionRange(start + column - 1, start + column);
  }

  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        void open({ name, text });
      }}
    >
      {problems.length > 0 && (
        <div role="alert">
          <p>
            <b>{words.wrong(name)}</b>
          </p>
          <ul className="opening-problems">
            {problems.map(({ line, column, message, remedy }) => (
              <li key={`${line} ${column} ${message}`}>
                <button type="button" className="link" onClick={() => goTo(line, column)}>
                  {words.place(line, column)}
                </button>{' '}
                <span lang="en">
                  {message}; {remedy}
                </span>
              </li>
            ))}
          </ul>
        </div>
      )}
      <label>
        <span className="label">{words.text}</span>
        <textarea
          ref={field}
          data-first-focus=""
          className="mono"
          rows={problems.length > 0 ? 12 : 5}
          spellCheck={false}
          value={text}
          onChange={(event) => setIncoming({ name, text: event.currentTarget.value })}
        />
      </label>
      <p className="buttons">
        <button type="submit" className="btn primary" disabled={text.trim() === ''}>
          {words.open}
        </button>
        {problems.length > 0 && isDocument(text) && (
          <button
            type="button"
            className="btn"
            onClick={() => {
              changeView(store, { incoming: null, handed: { name, text } });
              window.location.hash = BUILDER.link;
            }}
          >
            {words.mend}
          </button>
        )}
        <label className="btn file-button">
          {words.choose}
          <input
            type="file"
            accept=".yaml,.yml,.json,.txt"
            onChange={({ currentTarget }) => {
              const file = currentTarget.files?.[0];
              if (file !== undefined)
                void file.text().then((read) => open({ name: file.name, text: read }));
              // The same file may be chosen again after it was changed.
              currentTarget.value = '';
            }}
          />
        </label>
      </p>
    </form>
  );
}

interface OpeningTexts {
  readonly title: string;
  readonly about: string;
  readonly choose: string;
  readonly text: string;
  readonly open: string;
  readonly mend: string;
  readonly close: string;
  /** `name` = the file's; '' = it was pasted. */
  readonly wrong: (name: string) => string;
  readonly place: (line: number, column: number) => string;
}

const en: OpeningTexts = {
  title: 'Open a scenario',
  about:
    'Choose a file, drop one anywhere on the page, or paste a document or a link. It stays on this computer.',
  choose: 'Choose a file…',
  text: 'Document or link',
  open: 'Open',
  mend: 'Mend it in the editor',
  close: 'Close',
  wrong: (name) =>
    `${name === '' ? 'This' : name} cannot be opened yet. What you had open is still there.`,
  place: (line, column) => `Line ${line}, column ${column}`,
};

const ko: OpeningTexts = {
  title: '시나리오 열기',
  about:
    '파일을 고르거나, 페이지 아무 데나 끌어다 놓거나, 문서나 링크를 붙여 넣으세요. 이 컴퓨터 밖으로 나가지 않아요.',
  choose: '파일 고르기…',
  text: '문서 또는 링크',
  open: '열기',
  mend: '편집기에서 고치기',
  close: '닫기',
  wrong: (name) =>
    `${name === '' ? '이 내용은' : `${name} 파일은`} 아직 열 수 없어요. 보고 있던 것은 그대로 있어요.`,
  place: (line, column) => `${line}행 ${column}열`,
};

export const texts: Readonly<Record<Lang, OpeningTexts>> = { en, ko };

/** A link's fragment that opens the text, or everything that is wrong with it. */
type Read = { readonly fragment: string } | { readonly problems: readonly Omit<Problem, 'path'>[] };

/** A scenario document or a link, from a file, the clipboard or wherever text comes from. */
async function readText(text: string): Promise<Read> {
  if (text.trim() === '')
    return wrong('there is nothing in it', 'choose a scenario, such as my.yaml');
  if (text.includes('\0'))
    return wrong('this is no text', 'choose a scenario document in YAML, such as my.yaml');
  if (!isDocument(text) && holdsLink(text)) return readLink(text);
  const parsed = parseScenario(text);
  if ('problems' in parsed) return parsed;
  return {
    fragment: await formatLink({ route: { kind: 'custom', document: parsed.document }, view: {} }),
  };
}

async function readLink(text: string): Promise<Read> {
  const { link, problems } = await parseLink(text);
  if (link.route.kind !== 'unknown') return { fragment: `#${repairLink(text)}` };
  return wrong(problems[0]?.message ?? 'this link leads nowhere', 'copy the link again');
}

/** A document may well have links in it. */
function isDocument(text: string): boolean {
  return /^\s*["']?(?:apiVersion|kind|metadata)["']?\s*:|^\s*\{/m.test(text);
}

function wrong(message: string, remedy: string): Read {
  return { problems: [{ line: 1, column: 1, message, remedy }] };
}
