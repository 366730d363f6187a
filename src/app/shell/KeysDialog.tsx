import './keysDialog.css';
import { Modal } from '../../components/Modal';
import { useLicenses } from '../../features/session/licenses/useLicenses';
import { adaptKeyCap, groupKeyRows, isCharacterKey } from '../../hooks/keyCaps';
import { GLOBAL_KEY_ROWS, type KeyRow, LESSON_KEY_ROWS } from '../../hooks/keymap';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { Lang } from '../../i18n/text';
import { changeView, type State } from '../../store/store';
import { isPresented } from '../../store/view';

type ListedRow = Pick<KeyRow, 'descriptionId' | 'shortcutKeys'>;

const SLIDE_ROWS: readonly ListedRow[] = [
  { descriptionId: 'next', shortcutKeys: ['→'] },
  { descriptionId: 'back', shortcutKeys: ['←'] },
  { descriptionId: 'answer', shortcutKeys: ['1', '…', '9'] },
];
const PRESENTED_SLIDE_ROWS: readonly ListedRow[] = [
  { descriptionId: 'next', shortcutKeys: ['→', 'PageDown'] },
  { descriptionId: 'back', shortcutKeys: ['←', 'PageUp'] },
  { descriptionId: 'answer', shortcutKeys: ['1', '…', '9'] },
  { descriptionId: 'votes', shortcutKeys: ['H'] },
  { descriptionId: 'black', shortcutKeys: ['.'] },
];

/** The keys of a lesson or a slide, where those of the workspace do nothing. */
function getStepRows({ place, view }: State): readonly ListedRow[] | null {
  if (place.page === 'lesson') return LESSON_KEY_ROWS;
  if (place.page !== 'talk' || view.talk === null) return null;
  return isPresented(view) ? PRESENTED_SLIDE_ROWS : SLIDE_ROWS;
}

/** Lists the keyboard shortcuts, generated from the key map. */
export default function KeysDialog() {
  const { store } = useOrrery();
  const labels = keysTexts[useOrreryState(({ view }) => view.lang)];
  const stepRows = useOrreryState(getStepRows);
  const licenses = useLicenses();
  const groups = stepRows
    ? ([
        ['lesson', stepRows],
        ['page', GLOBAL_KEY_ROWS],
      ] as const)
    : groupKeyRows();
  return (
    <Modal
      className="keys-dialog"
      labelledBy="keys-title"
      onClose={() => changeView(store, { keysOpen: false })}
    >
      {(close) => (
        <>
          {/* Focus the heading, so that the list starts at the top even if it scrolls. */}
          <h2 id="keys-title" tabIndex={-1} data-first-focus="">
            {labels.keys.title}
          </h2>
          <div className="key-groups">
            {groups.map(([group, rows]) => (
              <section key={group}>
                <h3 className="label">{labels.groups[group]}</h3>
                <dl className="keys">
                  {rows.map((row) => (
                    <ShortcutRow key={row.descriptionId} row={row} />
                  ))}
                </dl>
              </section>
            ))}
          </div>
          <SingleKeySwitch />
          <footer>
            <span className="hint-text">{labels.keys.hint}</span>
            <button type="button" className="link" aria-haspopup="dialog" onClick={licenses.open}>
              {licenses.title}
            </button>
            <button type="button" className="btn" onClick={close}>
              {labels.keys.close}
            </button>
          </footer>
          {licenses.dialog}
        </>
      )}
    </Modal>
  );
}

function ShortcutRow({ row }: { row: ListedRow }) {
  const { lang, letterKeys } = useOrreryState(({ view }) => view);
  const page = useOrreryState(({ place }) => place.page);
  const caps = row.shortcutKeys.map((cap) => adaptKeyCap(cap, page));
  return (
    <div>
      <dt>
        {caps.map((cap) =>
          letterKeys || !isCharacterKey(cap) ? (
            <kbd key={cap}>{cap}</kbd>
          ) : (
            <del key={cap}>
              <kbd>{cap}</kbd>
              <span className="sr-only">{keysTexts[lang].off}</span>
            </del>
          ),
        )}
      </dt>
      <dd>{keysTexts[lang].keys[row.descriptionId]}</dd>
    </div>
  );
}

/**
 * WCAG 2.1.4: single-key shortcuts can be turned off, so that dictation or a resting hand triggers
 * nothing.
 */
function SingleKeySwitch() {
  const { store } = useOrrery();
  const { lang, letterKeys } = useOrreryState(({ view }) => view);
  const labels = keysTexts[lang];
  return (
    <label className="switch">
      <input
        type="checkbox"
        role="switch"
        checked={letterKeys}
        aria-checked={letterKeys}
        onChange={(event) => changeView(store, { letterKeys: event.currentTarget.checked })}
      />
      <span>
        <b>{labels.singleKeyShortcuts}</b>
        <span className="hint-text">{labels.singleKeyHint}</span>
      </span>
    </label>
  );
}

const en = {
  /** The description of each shortcut. */
  keys: {
    title: 'Keyboard',
    close: 'Close',
    hint: 'In a run, letters go to the terminal. Esc leaves its prompt.',
    playPause: 'Play, pause',
    step: 'Previous, next event',
    raw: 'Previous, next event of any kind',
    lesson: 'Previous, next lesson step',
    ends: 'Start, end of the run',
    rate: 'Slower, faster',
    inspector: 'Inspector',
    table: 'Picture as a table',
    motion: 'Reduce motion',
    compress: 'Pass idle time quickly',
    panel: 'Go to the picture; at a question, answer',
    cause: 'To the cause, to the effect',
    why: 'List the problems, or explain the selected event',
    undo: 'Undo, redo',
    split: 'Compare: with and without your latest action',
    bookmark: 'Bookmark this moment',
    marks: 'Bookmarks and breakpoints',
    cut: 'Cut the network',
    propose: 'Write to etcd',
    console: 'Terminal: kubectl and etcdctl',
    maximize: 'Picture only',
    palette: 'Search actions, entities and scenarios',
    share: 'Share this moment',
    present: 'Present in full screen, and back',
    qr: 'QR code of this moment',
    escape: 'Close, or clear the selection',
    help: 'This list',
    depth: 'Explore this instant, and back to the lesson',
    next: 'Next',
    back: 'Back',
    again: 'Play again',
    answer: 'Answer',
    card: 'Explain the selection',
    votes: 'Show the class’s votes',
    unfold: 'Show the numbers',
    language: 'Korean',
    black: 'Black screen on, off',
    speaker: 'Speaker view, in a second window',
    class: 'Let a class follow on phones',
  },
  groups: {
    lesson: 'Lesson',
    time: 'Time',
    causes: 'Why',
    acting: 'Actions',
    view: 'View',
    page: 'Page',
  },
  singleKeyShortcuts: 'Single-key shortcuts',
  /** Explains the switch and which keys always work. */
  singleKeyHint:
    'Off: only Space, arrows, Page keys, Home, End, Esc and Ctrl combinations do something.',
  off: 'off',
};

const ko: typeof en = {
  keys: {
    title: '단축키',
    close: '닫기',
    hint: '실행 화면에서 글자는 터미널에 입력돼요. Esc를 누르면 입력란에서 나와요.',
    playPause: '재생, 일시 정지',
    step: '이전, 다음 이벤트',
    raw: '모든 종류의 이전, 다음 이벤트',
    lesson: '이전, 다음 해설 단계',
    ends: '실행의 처음, 끝',
    rate: '느리게, 빠르게',
    inspector: '인스펙터',
    table: '그림을 표로',
    motion: '움직임 줄이기',
    compress: '빈 시간 빠르게 넘기기',
    panel: '그림으로 이동, 질문에서는 답하기',
    cause: '원인으로, 결과로',
    why: '문제 목록 보기, 선택한 이벤트의 이유 보기',
    undo: '실행 취소, 다시 실행',
    split: '비교: 마지막 동작을 했을 때와 안 했을 때',
    bookmark: '이 순간에 책갈피',
    marks: '책갈피와 중단점',
    cut: '네트워크 끊기',
    propose: 'etcd에 쓰기',
    console: '터미널: kubectl과 etcdctl',
    maximize: '그림만 보기',
    palette: '모든 동작, 개체, 시나리오',
    share: '이 순간 공유',
    present: '전체 화면으로 발표, 끝내기',
    qr: '이 순간의 QR 코드',
    escape: '닫기, 선택 해제',
    help: '이 목록',
    depth: '이 순간 탐색하기, 레슨으로 돌아가기',
    next: '다음',
    back: '뒤로',
    again: '다시 보기',
    answer: '답하기',
    card: '왜 그런지 보기',
    votes: '투표 결과 보이기',
    unfold: '숫자 펼치기',
    language: '영어',
    black: '검은 화면 켜기, 끄기',
    speaker: '발표자 화면을 새 창에 열기',
    class: '학생들이 휴대폰으로 함께 보기',
  },
  groups: {
    lesson: '레슨',
    time: '시간',
    causes: '이유',
    acting: '조작',
    view: '보기',
    page: '페이지',
  },
  singleKeyShortcuts: '한 글자 단축키',
  singleKeyHint: '끄면 스페이스, 화살표, Page 키, Home, End, Esc와 Ctrl 조합만 동작해요.',
  off: '꺼짐',
};

export const keysTexts: Readonly<Record<Lang, typeof en>> = { en, ko };
