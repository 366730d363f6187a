/**
 * Decides which of the presenter's windows is in control, and shows its state in the others.
 *
 * The state with the highest `cue` wins. Only a change raises it, so a window that joins cannot
 * undo a page that is being turned.
 */

import type { RoomContext, RoomState } from './roomState';
import { publishSharedState, type SharedWindowState, type StatePublisher } from './stateSync';
import type { WindowMessage } from './windowMessages';

type ShownMessage = Extract<WindowMessage, { type: 'shown' }>;

interface WindowStateSync {
  /** Makes this the window whose state the others show. */
  takeControl(): void;
  /** Shows another window's state and leaves the control to it, unless the state is outdated. */
  receive(message: ShownMessage): void;
  applyLatestMessage(): void;
  /** Sends the latest state again, for a window that has joined. */
  repeatLatestMessage(): void;
  setRound(nextRound: RoomState['voteRound']): void;
}

export function createWindowStateSync(
  { orrery, roomStore, mirror, role }: RoomContext,
  post: (message: WindowMessage) => void,
): WindowStateSync {
  const { store } = orrery;
  const round = () => roomStore.getState().voteRound;
  /** Only the window used last publishes its state; otherwise windows would echo each other. */
  let windowPublisher: StatePublisher | null = null;
  let latestMessage: ShownMessage | null = null;

  function takeControl(): void {
    if (windowPublisher !== null || (latestMessage === null && role !== 'own')) return;
    mirror.cancel();
    // The initial state came from the other windows and may be stale, so do not send it back.
    let isEcho = latestMessage !== null;
    const lastCue = latestMessage?.shown.cue ?? 0;
    windowPublisher = publishSharedState(orrery, { round, lastCue }, (shown) => {
      if (isEcho && isSameState(shown, latestMessage?.shown)) return;
      isEcho = false;
      const isOtherQuestion =
        latestMessage !== null && shown.poll.slice(1) !== latestMessage.shown.poll.slice(1);
      if (isOtherQuestion && round() === 2) return setRound(1);
      latestMessage = { type: 'shown', shown, lang: store.getState().view.lang, round: round() };
      post(latestMessage);
    });
  }

  function applyLatestMessage(): void {
    if (latestMessage === null) return;
    const { lang, theme } = store.getState().view;
    const targetTheme =
      role === 'mirror' ? (roomStore.getState().projector?.theme ?? theme) : theme;
    void mirror.show(latestMessage.shown, {
      ...(latestMessage.lang !== lang && { lang: latestMessage.lang }),
      ...(targetTheme !== theme && { theme: targetTheme }),
    });
  }

  /**
   * Every window repeats the latest state for one that joins. To the window in control that is no
   * news, and must not take the control from it.
   */
  function isOutdated({ cue }: SharedWindowState): boolean {
    const latestCue = latestMessage?.shown.cue ?? 0;
    return cue < latestCue || (cue === latestCue && windowPublisher !== null);
  }

  function receive(message: ShownMessage): void {
    if (isOutdated(message.shown)) return;
    windowPublisher?.stop();
    windowPublisher = null;
    latestMessage = message;
    roomStore.setState({ voteRound: message.round });
    applyLatestMessage();
  }

  function repeatLatestMessage(): void {
    // The answer keeps its cue. A new one would outrank a page that is being turned elsewhere.
    if (latestMessage !== null) post(latestMessage);
  }

  function setRound(nextRound: RoomState['voteRound']): void {
    roomStore.setState({ voteRound: nextRound });
    windowPublisher?.republish();
  }

  return { takeControl, receive, applyLatestMessage, repeatLatestMessage, setRound };
}

function isSameState(a: SharedWindowState, b: SharedWindowState | undefined): boolean {
  const toKey = ({ cue: _cue, millis, ...rest }: SharedWindowState) =>
    JSON.stringify([rest, rest.isPlaying || millis]);
  return b !== undefined && toKey(a) === toKey(b);
}
