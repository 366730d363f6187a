/** Says above the prompt that a line is being worked on, once that takes long enough to notice. */

import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useOrreryState } from '../../hooks/useOrrery';
import { isReplaying } from '../../store/playback';
import { consoleStore, findRunning } from './consoleController';
import { consoleTexts } from './consoleTexts';

const DELAY_MS = 500;

interface Props {
  readonly onStop: () => void;
}

export function WorkProgress({ onStop }: Props) {
  const isWorking = useStore(
    consoleStore,
    (state) => state.isComputing || state.enteredLine !== null,
  );
  // A line that has opened an editor waits for the user.
  const isEditing = useOrreryState(({ view }) => view.manifests !== null);
  return isWorking && !isEditing && <Progress onStop={onStop} />;
}

function Progress({ onStop }: Props) {
  const labels = consoleTexts[useOrreryState(({ view }) => view.lang)];
  const isReplay = useOrreryState(({ playback }) => isReplaying(playback));
  const from = useOrreryState(({ run }) => run?.input.actions.at(-1)?.at ?? 0);
  const done = useOrreryState(({ run }) => run?.computedUntil ?? 0) - from;
  const total = useOrreryState(({ instant }) => instant.end.at) - from;
  // What follows a command that has ended is the cluster's work, which no key stops.
  const canStop = useStore(
    consoleStore,
    ({ enteredLine, transcript }) => enteredLine !== null || findRunning(transcript) !== undefined,
  );
  const [isShown, setShown] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setShown(true), DELAY_MS);
    return () => clearTimeout(timer);
  }, []);
  if (!isShown) return null;
  const isMeasured = done >= 1e6 && done < total;
  const text = isMeasured ? labels.computingSeconds(Math.floor(done / 1e6)) : labels.computing;
  return (
    <div className="tty-progress">
      <span>{isReplay ? labels.waitsForReplay : text}</span>
      {!isReplay && (
        <progress value={isMeasured ? done / total : undefined} aria-label={labels.computing} />
      )}
      {canStop && (
        <button type="button" className="tty-note link" onClick={onStop}>
          {labels.stop} (Ctrl+C)
        </button>
      )}
    </div>
  );
}
