import '../ui/dialog.css';
import { type MouseEvent, type ReactNode, useCallback } from 'react';
import { changeView } from '../store/store';
import { nothingOpen } from '../store/view';
import { useSay } from '../ui/i18n';
import {
  anywhereCommandFor,
  type Command,
  commandFor,
  type Finder,
  lessonCommandFor,
  useKeyboard,
} from '../ui/keymap';
import { part, Reload } from '../ui/later';
import { Modal } from '../ui/Modal';
import { type Orrery, OrreryContext, useOrrery, useOrreryState } from '../ui/orrery';
import { hasInspectorColumn, useLayout } from '../ui/pageLayout';
import { runCommand } from './playback/runCommand';
import { reloadHere } from './sharing/comeBack';
import { CrashBoundary } from './shell/Crash';

// Whoever opens a scenario's link does not wait for home, nor the other way round.
const Home = part(async () => ({ default: (await import('./gallery/Home')).Home }), {
  isPage: true,
});
const Stage = part(async () => ({ default: (await import('./stage/Stage')).Stage }), {
  isPage: true,
});

const Lesson = part(async () => ({ default: (await import('./lesson/LessonPage')).LessonPage }), {
  isPage: true,
});

const Pending = part(() => import('./pending/PendingPage'), { isPage: true });
const Builder = part(() => import('./building/BuilderPage'), { isPage: true });

const Embed = part(() => import('./embed/Embed'), { isPage: true });
const Classroom = part(() => import('./classroom/Classroom'));

// There is nothing to say before something has changed.
const Announcer = part(() => import('./shell/Announcer'));

// Each dialog is fetched when it is opened for the first time.
const Keys = part(() => import('./shell/Keys'), { Frame });
const Palette = part(() => import('./palette/Palette'), { Frame });
const Open = part(() => import('./sharing/OpenDialog'), { Frame });
const Manifests = part(() => import('./manifests/ManifestsDialog'), { Frame });
const Share = part(() => import('./sharing/ShareDialog'), { Frame });
const MomentCode = part(() => import('./sharing/MomentCode'), { Frame });
const Offline = part(() => import('./offline/OfflineDialog'), { Frame });
const Find = part(() => import('./finding/FindDialog'), { Frame });
const Presenting = part(() => import('./shell/Presenting'));

export function App({ orrery }: { orrery: Orrery }) {
  const { store, address } = orrery;
  const reload = useCallback(() => void reloadHere(store, address), [store, address]);
  return (
    <OrreryContext value={orrery}>
      <Reload value={reload}>
        <CrashBoundary orrery={orrery}>
          {store.getState().view.role === 'embed' ? <Embed /> : <Page />}
        </CrashBoundary>
      </Reload>
    </OrreryContext>
  );
}

function Page() {
  const { store, session } = useOrrery();
  const page = useOrreryState(({ place }) => place.page);
  const theme = useOrreryState(({ view }) => view.theme);
  const layout = useLayout(theme);
  const onStage = page === 'stage';
  const hasCompany = useOrreryState(({ view }) => view.classroom !== null);
  const isSpeaker = useOrreryState(({ view }) => view.role === 'speaker');
  const run = useCallback(
    (command: Command) =>
      runCommand(command, {
        store,
        session,
        focusPanel,
        hasInspectorColumn: () => hasInspectorColumn(layout, store.getState()),
      }),
    [store, session, layout],
  );
  useKeyboard(
    onStage ? commandFor : anywhereCommandFor,
    run,
    useOrreryState(({ view }) => view.letterKeys),
  );
  if (isSpeaker)
    return (
      <>
        <Classroom />
        <Dialogs onCommand={run} />
      </>
    );
  return (
    <>
      <SkipLinks onStage={onStage} />
      {page === 'gallery' && <Home />}
      {page === 'pending' && <Pending />}
      {page === 'build' && <Builder />}
      {page === 'lesson' && <Lesson />}
      {onStage && <Stage layout={layout} />}
      {hasCompany && <Classroom />}
      <Dialogs onCommand={run} />
      {/* A lesson's sentence speaks for itself. */}
      {page !== 'lesson' && <Announcer />}
    </>
  );
}

/** The panel's own Tab stop where it has one, else the region around it. */
function focusPanel(number: number): void {
  const stage = document.getElementById('stage');
  const panel = stage?.querySelectorAll('[data-panel]')[number - 1];
  const stop = panel?.querySelector<HTMLElement | SVGElement>('[tabindex="0"]');
  (stop ?? stage)?.focus();
}

/** The first Tab stops of the page. They move the focus and leave the address alone: it is our router. */
function SkipLinks({ onStage }: { onStage: boolean }) {
  const say = useSay();
  return (
    <>
      {onStage && <Skip to="narration" text={say('skip.narration')} />}
      <Skip to="stage" text={say('skip.stage')} />
      {onStage && <Skip to="timeline" text={say('skip.timeline')} />}
    </>
  );
}

function Skip({ to, text }: { to: string; text: string }) {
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

/** Where a dialog stands that could not be fetched. */
function Frame({ children }: { readonly children: ReactNode }) {
  const { store } = useOrrery();
  const close = () => changeView(store, nothingOpen);
  return (
    <Modal className="part-dialog" label="Orrery" onClose={close}>
      {() => children}
    </Modal>
  );
}

/** What opens over the page; at most one at a time is asked for. */
function Dialogs({ onCommand }: { onCommand: (command: Command) => void }) {
  const hasRun = useOrreryState(({ run }) => run !== null);
  const { keysOpen, paletteOpen, shareOpen, incoming, manifests, isBlack, qrOpen, presenting } =
    useOrreryState(({ view }) => view);
  const offlineOpen = useOrreryState(({ view }) => view.offlineOpen);
  const findOpen = useOrreryState(({ view }) => view.findOpen);
  return (
    <>
      {keysOpen && <Keys />}
      {paletteOpen && <Palette onCommand={onCommand} />}
      {incoming !== null && <Open incoming={incoming} />}
      {manifests !== null && hasRun && <Manifests wish={manifests} />}
      {shareOpen && hasRun && <Share />}
      {qrOpen && hasRun && <MomentCode />}
      {offlineOpen && <Offline />}
      {findOpen && <Find />}
      {presenting !== null && <Presenting />}
      {isBlack && <Black />}
    </>
  );
}

const anyCommandFor: Finder<string> = (typed) => lessonCommandFor(typed) ?? commandFor(typed);

/** Whatever is pressed brings the light back, and nothing else happens in the dark. */
function Black() {
  const say = useSay();
  const { store } = useOrrery();
  const light = () => changeView(store, { isBlack: false });
  useKeyboard(anyCommandFor, light, true, 'first');
  return <button type="button" className="black" aria-label={say('page.black')} onClick={light} />;
}
