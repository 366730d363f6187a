/** The root component: picks the page for the current route and renders the dialogs above it. */

import '../components/dialog.css';
import {
  type MouseEvent,
  type ReactNode,
  useCallback,
  useState,
  useSyncExternalStore,
} from 'react';
import { useStore } from 'zustand';
import { Modal } from '../components/Modal';
import { useKeysForPalette } from '../features/pages/palette/useKeysForPalette';
import { reloadAtCurrentMoment } from '../features/session/links/restoreAfterReload';
import { GLOBAL_HANDLERS, runHandler } from '../features/stage/globalCommands';
import { type HeaderParts, HeaderPartsContext } from '../features/stage/headerParts';
import { EditButton } from '../features/teaching/builder/EditButton';
import { ChapterBarContext } from '../features/tools/activity/chapterBarContext';
import {
  type CommandFinder,
  findCommand,
  findGlobalCommand,
  findLessonCommand,
  type GlobalCommand,
  useKeyboard,
} from '../hooks/keymap';
import { lazyComponent, ReloadContext } from '../hooks/lazyModule';
import { type Orrery, OrreryContext, useOrrery, useOrreryState } from '../hooks/useOrrery';
import { useTranslate } from '../hooks/useTexts';
import { getHomePicture } from '../store/homePictures';
import { hasNewCopies, subscribeToStorage } from '../store/storage/storage';
import { unstoredKeysStore } from '../store/storage/unstored';
import { changeView } from '../store/store';
import { DIALOGS_CLOSED } from '../store/view';
import { getWhatIf } from '../store/whatIf';
import { CrashBoundary } from './shell/CrashBoundary';

// Pages load lazily, so a scenario link does not wait for the home page's code, or vice versa.
const Home = lazyComponent(
  async () => ({ default: (await import('../features/pages/home/Home')).Home }),
  {
    isPage: true,
  },
);
const CoursePage = lazyComponent(() => import('../features/pages/course/CoursePage'), {
  isPage: true,
});
const InstructorsPage = lazyComponent(
  () => import('../features/pages/instructors/InstructorsPage'),
  {
    isPage: true,
  },
);
const RunPage = lazyComponent(() => import('../features/pages/explore/RunPage'), { isPage: true });

const LessonPage = lazyComponent(
  async () => ({ default: (await import('../features/activities/lesson/LessonPage')).LessonPage }),
  {
    isPage: true,
  },
);

const PendingPage = lazyComponent(() => import('../features/pages/pending/PendingPage'), {
  isPage: true,
});
const BuilderPage = lazyComponent(() => import('../features/teaching/builder/BuilderPage'), {
  isPage: true,
});
const NotesPage = lazyComponent(() => import('../features/pages/notes/NotesPage'), {
  isPage: true,
});
const ReviewPage = lazyComponent(() => import('../features/pages/review/ReviewPage'), {
  isPage: true,
});
const SelfTestPage = lazyComponent(() => import('../features/pages/review/SelfTestPage'), {
  isPage: true,
});

const PracticePage = lazyComponent(() => import('../features/pages/course/PracticePage'), {
  isPage: true,
});
const LabPages = lazyComponent(() => import('../features/teaching/lab-pages/LabPages'), {
  isPage: true,
});

const AssignmentPages = lazyComponent(
  () => import('../features/teaching/assignments/AssignmentPages'),
  {
    isPage: true,
  },
);

const TalkPage = lazyComponent(() => import('../features/teaching/talk/TalkPage'), {
  isPage: true,
});
const Clicker = lazyComponent(() => import('../features/teaching/talk/Clicker'));

const Embed = lazyComponent(() => import('../features/teaching/embed/Embed'), { isPage: true });
const Classroom = lazyComponent(() => import('../features/teaching/classroom/Classroom'));

// Loaded lazily, because there is nothing to announce until something changes.
const Announcer = lazyComponent(() => import('./shell/Announcer'));

// Each dialog is fetched when it is opened for the first time.
const KeysDialog = lazyComponent(() => import('./shell/KeysDialog'), { Frame: DialogErrorFrame });
const PaletteDialog = lazyComponent(() => import('../features/pages/palette/PaletteDialog'), {
  Frame: DialogErrorFrame,
});
const OpenDialog = lazyComponent(() => import('../features/pages/open/OpenDialog'), {
  Frame: DialogErrorFrame,
});
const ManifestsDialog = lazyComponent(() => import('../features/tools/manifests/ManifestsDialog'), {
  Frame: DialogErrorFrame,
});
const ShareDialog = lazyComponent(() => import('../features/tools/share/ShareDialog'), {
  Frame: DialogErrorFrame,
});
const ExportList = lazyComponent(() => import('../features/teaching/export/ExportList'));
const StoryExport = lazyComponent(() => import('../features/teaching/export/StoryExport'));
const MomentQrCode = lazyComponent(() => import('../features/tools/share/MomentQrCode'), {
  Frame: DialogErrorFrame,
});
const ProgressDialog = lazyComponent(
  () => import('../features/tools/progress-file/ProgressDialog'),
  { Frame: DialogErrorFrame },
);
const OfflineDialog = lazyComponent(() => import('../features/tools/share/OfflineDialog'), {
  Frame: DialogErrorFrame,
});
const FindDialog = lazyComponent(() => import('../features/tools/find/FindDialog'), {
  Frame: DialogErrorFrame,
});
const StorageNotice = lazyComponent(() => import('../features/session/notices/StorageNotice'));
const PresentationMode = lazyComponent(() => import('./shell/PresentationMode'));

const ChapterBar = lazyComponent(() => import('../features/teaching/talk/ChapterBar'));
const AddToTalk = lazyComponent(() => import('../features/teaching/talk/AddToTalk'));
const HEADER_PARTS: HeaderParts = {
  TalkMenu: lazyComponent(() => import('../features/teaching/talk/TalkMenu')),
  TalkTitle: lazyComponent(() => import('../features/teaching/talk/TalkTitle')),
  AddToTalk,
  EditButton,
};

const SHARE_PARTS = { ExportList, StoryExport, AddToTalk };

const SKELETON = <div className="skeleton" />;
/** The entry point shows the skeleton if the link opens a run. */
const startsWithSkeleton = document.querySelector('.skeleton') !== null;

export function App({ orrery }: { orrery: Orrery }) {
  const { store, address } = orrery;
  const reload = useCallback(() => void reloadAtCurrentMoment(store, address), [store, address]);
  return (
    <OrreryContext value={orrery}>
      <ReloadContext value={reload}>
        <CrashBoundary orrery={orrery}>
          <HeaderPartsContext value={HEADER_PARTS}>
            <ChapterBarContext value={ChapterBar}>
              {store.getState().view.role === 'embed' ? <Embed /> : <Page />}
            </ChapterBarContext>
          </HeaderPartsContext>
        </CrashBoundary>
      </ReloadContext>
    </OrreryContext>
  );
}

function Page() {
  const { store, session } = useOrrery();
  const page = useOrreryState(({ place }) => place.page);
  const homePicture = useOrreryState(getHomePicture);
  const homeTab = page === 'stories' ? page : homePicture;
  const isExplore = page === 'stage' && homePicture === undefined;
  const isWhatIf = useOrreryState((state) => getWhatIf(state) !== null);
  const isInClassroom = useOrreryState(({ view }) => view.classroom !== null);
  const isSpeaker = useOrreryState(({ view }) => view.role === 'speaker');
  const handleCommand = useCallback(
    (command: GlobalCommand) => runHandler(GLOBAL_HANDLERS[command], { store, session }),
    [store, session],
  );
  useKeyboard(
    findGlobalCommand,
    handleCommand,
    useOrreryState(({ view }) => view.letterKeys),
  );
  if (isSpeaker)
    return (
      <>
        <Classroom />
        <Dialogs />
      </>
    );
  return (
    <>
      <SkipLinks isExplore={isExplore} />
      {homeTab && <Home tab={homeTab} />}
      {page === 'course' && <CoursePage />}
      {page === 'instructors' && <InstructorsPage />}
      {page === 'pending' && <PendingPage />}
      {page === 'build' && <BuilderPage />}
      {page === 'talk' && <TalkPage />}
      {(page === 'lesson' || isWhatIf) && <LessonPage />}
      {page === 'notes' && <NotesPage />}
      {page === 'review' && <ReviewPage />}
      {page === 'self-test' && <SelfTestPage />}
      {['labs', 'levels'].includes(page) && <PracticePage />}
      {['lab', 'exam', 'hard-way'].includes(page) && <LabPages />}
      {page === 'assignment' && <AssignmentPages />}
      {page === 'opening' && startsWithSkeleton && SKELETON}
      {isExplore && !isWhatIf && <RunPage fallback={SKELETON} />}
      {isInClassroom && <Classroom />}
      <Dialogs />
      {/* A lesson announces its own narration, and the home page's first picture has no run yet. */}
      {!['lesson', 'notes', 'review', 'self-test', 'home', 'own-app'].includes(page) && (
        <Announcer />
      )}
    </>
  );
}

/**
 * The page's first Tab stops. They move focus without changing the URL hash, which is used for
 * routing.
 */
function SkipLinks({ isExplore }: { isExplore: boolean }) {
  const translate = useTranslate();
  return (
    <>
      <SkipLink to="stage" text={translate('skip.stage')} />
      {isExplore && <SkipLink to="timeline" text={translate('skip.timeline')} />}
      {isExplore && <SkipLink to="dock" text={translate('skip.dock')} />}
    </>
  );
}

function SkipLink({ to, text }: { to: string; text: string }) {
  return (
    <a
      className="skip"
      href={`#${to}`}
      onClick={(event: MouseEvent) => {
        event.preventDefault();
        document.getElementById(to)?.focus();
      }}
    >
      {text}
    </a>
  );
}

/** Holds the error message for a dialog whose code failed to load. */
function DialogErrorFrame({ children }: { readonly children: ReactNode }) {
  const { store } = useOrrery();
  const close = () => changeView(store, DIALOGS_CLOSED);
  return (
    <Modal className="part-dialog" label="Orrery" onClose={close}>
      {() => children}
    </Modal>
  );
}

/** The dialogs and overlays. At most one is requested at a time. */
function Dialogs() {
  const hasRun = useOrreryState(({ run }) => run !== null);
  const isInTalk = useOrreryState(({ view }) => view.talk !== null);
  const { keysOpen, paletteOpen, shareOpen, incoming, manifests, isBlack, qrOpen, presenting } =
    useOrreryState(({ view }) => view);
  useKeysForPalette(useOrrery().store, paletteOpen);
  const offlineOpen = useOrreryState(({ view }) => view.offlineOpen);
  const hasClicker = useOrreryState(
    ({ view, place }) =>
      (view.talk ?? getWhatIf({ place }) ?? view.presenting ?? view.classroom) !== null,
  );
  const progressOpen = useOrreryState(({ view }) => view.progressOpen);
  const findOpen = useOrreryState(({ view }) => view.findOpen);
  const hasUnstoredKeys = useStore(unstoredKeysStore, (keys) => Object.keys(keys).length > 0);
  const hasCopies = useSyncExternalStore(subscribeToStorage, hasNewCopies);
  // The notice's dialog stays open when its last copy is restored or deleted.
  const [hadCopies, setHadCopies] = useState(false);
  if (hasCopies && !hadCopies) setHadCopies(true);
  return (
    <>
      {(hasUnstoredKeys || hadCopies) && <StorageNotice />}
      {keysOpen && <KeysDialog />}
      {paletteOpen && <PaletteDialog />}
      {incoming !== null && <OpenDialog incoming={incoming} />}
      {manifests !== null && hasRun && <ManifestsDialog request={manifests} />}
      {shareOpen && hasRun && <ShareDialog parts={SHARE_PARTS} />}
      {qrOpen && (hasRun || isInTalk) && <MomentQrCode />}
      {offlineOpen && <OfflineDialog />}
      {progressOpen && <ProgressDialog />}
      {findOpen && <FindDialog />}
      {presenting !== null && <PresentationMode />}
      {hasClicker && <Clicker />}
      {isBlack && <Blackout />}
    </>
  );
}

const findAnyCommand: CommandFinder<string> = (keystroke) =>
  findLessonCommand(keystroke) ?? findCommand(keystroke);

/** Blacks out the screen. Any key or click ends the blackout and has no other effect. */
function Blackout() {
  const translate = useTranslate();
  const { store } = useOrrery();
  const endBlackout = () => changeView(store, { isBlack: false });
  useKeyboard(findAnyCommand, endBlackout, true, 'first');
  return (
    <button
      type="button"
      className="blackout"
      aria-label={translate('page.black')}
      onClick={endBlackout}
    />
  );
}
