import '../notices/notices.css';
import { Component, type ReactNode, useContext } from 'react';
import { changeView } from '../../store/store';
import { nothingOpen } from '../../store/view';
import { report } from '../../ui/crashReport';
import { useSay } from '../../ui/i18n';
import { Reload } from '../../ui/later';
import { printTime } from '../../ui/narration';
import { type Orrery, useOrreryState } from '../../ui/orrery';
import { useCopy } from '../../ui/useCopy';

interface Props {
  readonly orrery: Orrery;
  readonly children: ReactNode;
}

/** Whatever a component throws ends here, as a page that still knows where the viewer was. */
export class CrashBoundary extends Component<Props, { readonly error: Error | null }> {
  override state = { error: null };
  private hasBroken = false;

  static getDerivedStateFromError(error: unknown): { error: Error } {
    return { error: error instanceof Error ? error : new Error(String(error)) };
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (error === null) return this.props.children;
    return (
      <CrashPage
        error={error}
        orrery={this.props.orrery}
        hasBrokenBefore={this.hasBroken}
        onRestored={() => {
          this.hasBroken = true;
          this.setState({ error: null });
        }}
      />
    );
  }
}

function CrashPage(props: {
  error: Error;
  orrery: Orrery;
  hasBrokenBefore: boolean;
  onRestored: () => void;
}) {
  const { error, orrery, hasBrokenBefore, onRestored } = props;
  const reload = useContext(Reload);
  const say = useSay();
  const [copied, copy] = useCopy();
  const state = orrery.store.getState();
  // The run may stand only after the page has failed to show it.
  const hasRun = useOrreryState(({ run }) => run !== null);
  const cause = error.cause === undefined ? '' : String(error.cause);
  const stack = error.stack ?? '';

  /** What was open over the stage may be what broke it. A page that breaks again starts anew, at the same instant. */
  async function restore(): Promise<void> {
    if (hasBrokenBefore) {
      reload();
      return;
    }
    changeView(orrery.store, { ...nothingOpen, inspectorOpen: null, tableView: false });
    await orrery.session.restore();
    onRestored();
  }

  /** Only when the gallery is what the page would show: else it would show what broke once more. */
  function toGallery(): void {
    const unsubscribe = orrery.store.subscribe(({ place }) => {
      if (place.page !== 'gallery') return;
      unsubscribe();
      onRestored();
    });
    if (state.place.page === 'gallery') reload();
    else window.location.hash = '/';
  }
  return (
    <main className="crash" role="alert">
      <h1>{say('crash.title')}</h1>
      <p>{say('crash.text')}</p>
      <pre>{error.message}</pre>
      {cause !== '' && (
        <p>
          {say('crash.cause')}: <code>{cause}</code>
        </p>
      )}
      <p className="buttons">
        {hasRun && (
          <button type="button" className="btn primary" onClick={() => void restore()}>
            {say('failure.restore', { time: printTime(state.instant.at) })}
          </button>
        )}
        <button type="button" className="btn" onClick={toGallery}>
          {say('bar.gallery')}
        </button>
        <button
          type="button"
          className="btn"
          onClick={() => copy(report({ message: error.message, cause, stack }, state))}
        >
          {say(copied === 'copied' ? 'failure.reported' : 'failure.report')}
        </button>
      </p>
    </main>
  );
}
