/**
 * The terminal's lines that have no output yet: those just entered, and, while a saved run is being
 * computed again (replayed), the commands that it has not reached.
 */

import { useState } from 'react';
import { useStore } from 'zustand';
import { useOrreryState } from '../../hooks/useOrrery';
import type { TranscriptEntry } from '../../player/types';
import { isSetupLine } from '../../scenario/labs/setupLine';
import type { UserAction } from '../../scenario/types';
import { withProgramName } from '../../sim/etcd/ctl/commandText';
import { isReplaying } from '../../store/playback';
import { consoleStore } from './consoleController';
import { CommandText } from './TranscriptItem';
import { useShellPrompt } from './useShellPrompt';

/** As many as the transcript holds. */
const MAX_REPLAYED_LINES = 200;

type Transcript = readonly TranscriptEntry[] | undefined;

export function PendingLines({ transcript }: { readonly transcript: Transcript }) {
  const isReplay = useOrreryState(({ playback }) => isReplaying(playback));
  // If the entered line has itself caused the replay, it is already listed among the replayed ones.
  const enteredLine = useStore(consoleStore, (state) =>
    isReplay && state.isComputing ? null : state.enteredLine,
  );
  const queuedLines = useStore(consoleStore, (state) => state.queuedLines);
  const replayed = useReplayedLines(transcript);
  const waitingLines = enteredLine ? [enteredLine, ...queuedLines] : queuedLines;
  const entered = waitingLines.map(({ command }) => command);
  const lastEntry = transcript?.at(-1);
  const shellPrompt = useShellPrompt();
  // A running command may show a prompt of its own.
  const prompt = lastEntry?.prompt || (shellPrompt && `${shellPrompt} `);
  return [...replayed, ...entered].map((line, i) => (
    <div
      // biome-ignore lint/suspicious/noArrayIndexKey: the same line can be there twice
      key={i}
      className="tty-line tty-pending"
      data-replayed={i < replayed.length || undefined}
      // A line may change the prompt of those after it.
      data-prompt={i === 0 ? prompt : undefined}
    >
      <CommandText line={line} />
    </div>
  ));
}

/** The commands between the transcript's last entry and the time to which the run is replaying. */
function useReplayedLines(transcript: Transcript): readonly string[] {
  const actions = useOrreryState(({ run }) => run?.input.actions);
  const replayTarget = useOrreryState(({ playback }) =>
    playback.state === 'seeking' && isReplaying(playback) ? playback.ahead : undefined,
  );
  // The list stays after the replay, until the transcript has caught up.
  const [lastReplay, setLastReplay] = useState({ until: replayTarget, transcript, actions });
  if (
    replayTarget !== undefined &&
    (lastReplay.until !== replayTarget || lastReplay.transcript !== transcript)
  )
    setLastReplay({ until: replayTarget, transcript, actions });
  const isTranscriptBehind = lastReplay.transcript === transcript && lastReplay.actions === actions;
  const to = replayTarget ?? (isTranscriptBehind ? lastReplay.until : undefined);
  if (to === undefined || actions === undefined) return [];
  // Without a transcript, the list includes the actions at time 0.
  const from = transcript?.at(-1)?.since ?? -1;
  return actions
    .filter(({ at }) => at > from && at <= to)
    .flatMap(listLines)
    .slice(-MAX_REPLAYED_LINES);
}

/** The action's command line. Menu actions have none, and a guide's setup stays hidden. */
function listLines({ action }: UserAction): string[] {
  if (action.do === 'etcdctl') return [withProgramName(action.command)];
  return action.do === 'kubectl' && !isSetupLine(action.command) ? [action.command] : [];
}
