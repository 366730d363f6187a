import '../../session/files/openDialog.css';
import { useEffect, useRef, useState } from 'react';
import { FileButton } from '../../../components/FileButton';
import { TitledDialog } from '../../../components/TitledDialog';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { Lang } from '../../../i18n/text';
import { getFileKind } from '../../../protocols/assignment/findInText';
import { encodePayload, formatLink, parseLink } from '../../../protocols/link/link';
import { containsLink, repairLink } from '../../../protocols/link/repair';
import type { Problem } from '../../../scenario/format/types';
import { MARKDOWN_PATH } from '../../../scenario/guides/types';
import { OWN_APP } from '../../../scenario/own-app/ownAppName';
import { isToolSource } from '../../../scenario/own-app/sortFiles';
import { createSizeProblem } from '../../../scenario/read/sizeProblem';
import { parseScenario } from '../../../scenario/read/yaml';
import { BUILDER_PAGE, OWN_APP_PAGE, PENDING_PAGE } from '../../../store/appLocation';
import { getHomePicture, withoutHomeRun } from '../../../store/homePictures';
import { changeView, type Store } from '../../../store/store';
import type { IncomingInput } from '../../../store/view';
import { mayHoldGuides } from '../../activities/guides/findGuides';
import { GuideOpener } from '../../activities/guides/GuideOpener';
import { canPickFolder } from '../../session/files/folderPicker';
import { readIncomingFile } from '../../session/files/incomingFile';
import { isManifestText, SCENARIO_PATTERN } from '../../tools/manifests/documents';
import ProgressDialog from '../../tools/progress-file/ProgressDialog';
import { isProgressText } from '../../tools/progress-file/progressFile';

/**
 * Opens a user's file or link if it is valid. Otherwise shows its problems in an editable field.
 */
export default function OpenDialog({ incoming }: { readonly incoming: IncomingInput }) {
  const { store } = useOrrery();
  const labels = openDialogTexts[useOrreryState(({ view }) => view.lang)];
  const [noGuide, setNoGuide] = useState<IncomingInput | null>(null);
  // The manifest editor takes whatever is dropped on it.
  const mayBeGuide =
    noGuide !== incoming && store.getState().view.manifests === null && mayHoldGuides(incoming);
  const handler = mayBeGuide ? null : findOtherHandler(store, incoming);
  useEffect(() => handler?.(store, incoming), [handler, store, incoming]);
  if (handler !== null) return null;
  if (isProgressText(incoming.text)) return <ProgressDialog incoming={incoming} />;
  return (
    <TitledDialog
      className="open-dialog"
      title={labels.title}
      onClose={() => changeView(store, { incoming: null })}
    >
      {(close) => (
        <>
          <p className="hint-text">{labels.about}</p>
          {mayBeGuide ? (
            <GuideOpener
              incoming={incoming}
              takesManifests={isOnKube(store) || store.getState().place.page === 'build'}
              takesApp={getHomePicture(store.getState()) === OWN_APP}
              onOther={() => setNoGuide(incoming)}
            >
              <OpenForm
                incoming={isOneText(incoming) ? incoming : NO_INPUT}
                opensAtOnce={false}
                onOpened={close}
              />
            </GuideOpener>
          ) : (
            <OpenForm incoming={incoming} opensAtOnce onOpened={close} />
          )}
        </>
      )}
    </TitledDialog>
  );
}

const NO_INPUT: IncomingInput = { name: '', text: '' };

/** Whether the input is one Markdown text, which can be corrected in the dialog. */
function isOneText({ name, files = [], largeFile }: IncomingInput): boolean {
  return files.length <= 1 && largeFile === undefined && (name === '' || MARKDOWN_PATH.test(name));
}

/** On the home page, manifests join the open run only beside its terminal or editor. */
function isOnKube(store: Store): boolean {
  const { view } = store.getState();
  const isPictureAlone = view.dock === null && view.manifests === null;
  if (isPictureAlone && getHomePicture(store.getState()) !== undefined) return false;
  const { run, place } = withoutHomeRun(store.getState());
  return (
    (run?.input.scenario.cluster.kube != null && ['stage', 'lesson'].includes(place.page)) ||
    ['lab', 'exam'].includes(place.page) ||
    (place.page === 'assignment' && place.address.kind === 'assignment')
  );
}

const MANIFEST_PATTERN = /\b(apiVersion|kind)"?\s*:/;

/**
 * Returns the handler for input that is not a scenario. In a Kubernetes run, manifests go to the
 * apply dialog, unless they are a dump of real nodes.
 */
function findOtherHandler(store: Store, { name, text, files = [], largeFile }: IncomingInput) {
  if (['assignment', 'hand-in'].includes(getFileKind(text) ?? '')) return null;
  if (largeFile !== undefined && files.length <= 1)
    return MANIFEST_PATTERN.test(text) && !SCENARIO_PATTERN.test(text) ? openInPendingTool : null;
  const { view } = store.getState();
  const isManifest =
    files.length > 1 || (name !== '' && text === '') || MANIFEST_PATTERN.test(text);
  const isDump =
    isPendingToolInput(text) &&
    /allocatable|nodes are available/.test(text) &&
    view.manifests === null;
  if (isOnKube(store) && isManifest && !isDump && !SCENARIO_PATTERN.test(text))
    return openInManifestEditor;
  if (isPendingToolInput(text)) return openInPendingTool;
  const isFolder =
    files.length > 1 || files.some((entry) => 'isDirectory' in entry && entry.isDirectory);
  const isApp = isFolder || isManifestText(text) || isToolSource({ name, text });
  return isApp && !SCENARIO_PATTERN.test(text) ? openAsApp : null;
}

/** Manifests need a cluster: the builder's draft, or else one that is made for them. */
function openAsApp(store: Store, { name, text, files = [] }: IncomingInput): void {
  const allFiles = files.length > 0 ? files : [new File([text], name || 'pasted.yaml')];
  changeView(store, { incoming: null, handed: { name, text, files: allFiles } });
  const state = store.getState();
  if (state.place.page !== 'build' && getHomePicture(state) !== OWN_APP)
    window.location.hash = OWN_APP_PAGE.link;
}

function openInManifestEditor(store: Store, input: IncomingInput): void {
  changeView(store, { incoming: null, manifests: { kind: 'apply', arrived: input } });
}

/** A node dump, a description or scheduling events outside a scenario go to the Pending tool. */
function isPendingToolInput(text: string): boolean {
  return !SCENARIO_PATTERN.test(text) && PENDING_INPUT_PATTERN.test(text);
}

const PENDING_INPUT_PATTERN =
  /\bkind"?: *"?Node(List)?\b|nodes are (un)?available|FailedScheduling|trigger scale-up|^(Allocatable|Node-Selectors):/m;

function openInPendingTool(store: Store, input: IncomingInput): void {
  changeView(store, { incoming: null, manifests: null, handed: input });
  window.location.hash = PENDING_PAGE.link;
}

type Problems = Extract<OpenResult, { problems: unknown }>['problems'];

interface OpenFormProps {
  readonly incoming: IncomingInput;
  readonly opensAtOnce: boolean;
  readonly onOpened: () => void;
}

function OpenForm({ incoming, opensAtOnce, onOpened }: OpenFormProps) {
  const { store } = useOrrery();
  const labels = openDialogTexts[useOrreryState(({ view }) => view.lang)];
  const [{ name, text }, setIncoming] = useState(incoming);
  const [problems, setProblems] = useState<Problems>([]);
  const field = useRef<HTMLTextAreaElement>(null);

  async function open(input: IncomingInput): Promise<void> {
    const isNewGuide = input !== incoming && mayHoldGuides(input);
    if (isNewGuide || isProgressText(input.text)) return changeView(store, { incoming: input });
    const handler = findOtherHandler(store, input);
    if (handler !== null) return handler(store, input);
    if (input.largeFile !== undefined) {
      setIncoming({ name: input.name, text: '' });
      setProblems([createSizeProblem(input.largeFile.size)]);
      return;
    }
    setIncoming(input);
    if (input.problem !== undefined) return setProblems([input.problem]);
    const result = await parseInput(input.text);
    if ('problems' in result) {
      setProblems(result.problems);
      return;
    }
    onOpened();
    changeView(store, { source: input.text, manifests: null });
    window.location.hash = result.fragment;
  }

  function openFiles(files: File[]): void {
    const [first] = files;
    if (first !== undefined)
      void readIncomingFile(first).then((input) => open({ ...input, files }));
  }

  // Dropped or pasted input opens without further confirmation.
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a newly received file opens automatically
  useEffect(() => {
    if (opensAtOnce && (incoming.text !== '' || incoming.problem)) void open(incoming);
  }, [incoming]);

  function selectPosition(line: number, column: number): void {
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
            <b>{labels.cannotOpen(name)}</b>
          </p>
          <ul className="open-dialog-problems">
            {problems.map(({ line, column, message, fix }) => (
              <li key={`${line} ${column} ${message}`}>
                <button type="button" className="link" onClick={() => selectPosition(line, column)}>
                  {labels.position(line, column)}
                </button>{' '}
                <span lang="en">
                  {message}; {fix}
                </span>
              </li>
            ))}
          </ul>
        </div>
      )}
      <label>
        <span className="label">{labels.text}</span>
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
          {labels.open}
        </button>
        {problems.length > 0 && isDocument(text) && (
          <button
            type="button"
            className="btn"
            onClick={() => {
              changeView(store, { incoming: null, handed: { name, text } });
              window.location.hash = BUILDER_PAGE.link;
            }}
          >
            {labels.fixInEditor}
          </button>
        )}
        <FileButton label={labels.choose} multiple onChosen={openFiles} />
        {canPickFolder() && (
          <FileButton label={labels.chooseFolder} isFolder onChosen={openFiles} />
        )}
      </p>
    </form>
  );
}

const en = {
  title: 'Open a scenario or guide',
  about:
    'Choose, drop or paste a scenario, a link, a Markdown handout, or a folder or zip with handouts or Killercoda scenarios. It stays on this computer.',
  choose: 'Choose a file…',
  chooseFolder: 'Choose a folder…',
  text: 'Document or link',
  open: 'Open',
  fixInEditor: 'Fix it in the editor',
  /** `name` is the file's name, or '' for pasted text. */
  cannotOpen: (name: string) =>
    `${name === '' ? 'This' : name} cannot be opened yet. What you had open is still there.`,
  position: (line: number, column: number) => `Line ${line}, column ${column}`,
};

const ko: typeof en = {
  title: '시나리오·가이드 열기',
  about:
    '시나리오, 링크, 마크다운 교재, 또는 교재나 Killercoda 시나리오가 든 폴더나 zip을 고르거나 끌어다 놓거나 붙여 넣으세요. 이 컴퓨터 밖으로 나가지 않아요.',
  choose: '파일 고르기…',
  chooseFolder: '폴더 고르기…',
  text: '문서 또는 링크',
  open: '열기',
  fixInEditor: '편집기에서 고치기',
  cannotOpen: (name) =>
    `${name === '' ? '이 내용은' : `${name} 파일은`} 아직 열 수 없어요. 보고 있던 것은 그대로 있어요.`,
  position: (line, column) => `${line}행 ${column}열`,
};

export const openDialogTexts: Readonly<Record<Lang, typeof en>> = { en, ko };

/** The URL fragment that opens the text, or all of its problems. */
type OpenResult =
  | { readonly fragment: string }
  | { readonly problems: readonly Omit<Problem, 'path'>[] };

/** Parses a scenario document or a link. */
async function parseInput(text: string): Promise<OpenResult> {
  if (text.trim() === '')
    return createProblem('the input is empty', 'choose a scenario, such as my.yaml');
  if (text.includes('\0'))
    return createProblem(
      'this is not a text file',
      'choose a scenario document in YAML, such as my.yaml',
    );
  const kind = getFileKind(text);
  if (kind === 'assignment' || kind === 'hand-in') return parseAssignmentFile(kind, text);
  if (!isDocument(text) && containsLink(text)) return parseLinkInput(text);
  const parsed = parseScenario(text);
  if ('problems' in parsed) return parsed;
  return {
    fragment: await formatLink({ route: { kind: 'custom', document: parsed.document }, view: {} }),
  };
}

/** The page that the link opens validates the content. */
async function parseAssignmentFile(kind: string, text: string): Promise<OpenResult> {
  try {
    return { fragment: `#/${kind}/${await encodePayload(JSON.parse(text))}` };
  } catch {
    return createProblem(`this ${kind} is cut off or corrupted`, 'use the original file');
  }
}

async function parseLinkInput(text: string): Promise<OpenResult> {
  const { link, problems } = await parseLink(text);
  if (link.route.kind !== 'unknown') return { fragment: `#${repairLink(text)}` };
  return createProblem(problems[0]?.message ?? 'this link leads nowhere', 'copy the link again');
}

/** Checked first, because a document may contain links. */
function isDocument(text: string): boolean {
  return /^\s*["']?(?:apiVersion|kind|metadata)["']?\s*:|^\s*\{/m.test(text);
}

function createProblem(message: string, fix: string): OpenResult {
  return { problems: [{ line: 1, column: 1, message, fix }] };
}
