import { useState } from 'react';
import { lazyComponent } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { packActions } from '../../scenario/packBranches';
import { getWork, LabAnchor } from './AttemptLink';
import { hasUnstoredValues, useStorageVersion } from './labStorage';
import { useLabTexts } from './labTexts';
import { type Attempt, buildLabLink, type OpenedLab, readSavedAttempt } from './openLab';
import { readWork, updateWork } from './savedWork';

const RunFailure = lazyComponent(() => import('../workspace/RunFailure'));
const RunNotices = lazyComponent(() => import('../workspace/RunNotices'));

interface Props {
  readonly opened: OpenedLab;
  readonly replayed: Attempt | null;
  readonly isPreview: boolean;
}

/** Says that an attempt is being replayed, that work is not stored, or that the run has failed. */
export function LabNotices({ opened, replayed, isPreview }: Props) {
  const texts = useLabTexts();
  useStorageVersion();
  const [{ droppedCount }] = useState(() => replayed ?? readSavedAttempt(opened));
  const hasFailed = useOrreryState(
    ({ playback, instant }) => playback.state === 'broken' || instant.failure?.excess === null,
  );
  const hasRunNotice = useOrreryState(
    ({ instant, restartedAt }) => instant.failure?.excess != null || restartedAt !== null,
  );
  return (
    <div className="labs-notices">
      {replayed !== null && !isPreview && <ReplayNotice opened={opened} />}
      {droppedCount > 0 && <p role="status">{texts.dropped(droppedCount)}</p>}
      {replayed === null && !isPreview && hasUnstoredValues() && (
        <p role="alert">{texts.notStored}</p>
      )}
      {hasFailed && <RunFailure />}
      {hasRunNotice && <RunNotices />}
    </div>
  );
}

function ReplayNotice({ opened }: Pick<Props, 'opened'>) {
  const { store, session } = useOrrery();
  const texts = useLabTexts();
  const { key, seed } = opened;
  const ownLink = buildLabLink(opened);
  const hasOwnWork = readWork(key, seed).actions.length > 0;
  async function replay(): Promise<void> {
    const { actions, at = 0 } = getWork(store.getState());
    session.step('start');
    await session.waitUntilSettled();
    session.playTo(Math.max(at, (actions.at(-1)?.at ?? 0) + opened.lab.settle));
  }
  function keep(): void {
    const { actions, at = 0 } = getWork(store.getState());
    updateWork(key, seed, { actions: packActions(actions), at });
  }
  return (
    <p data-replaying>
      <b>{texts.replaying}</b>
      <button type="button" className="link" onClick={() => void replay()}>
        {texts.replay}
      </button>
      <LabAnchor className="link" link={ownLink} onClick={keep} hidden={hasOwnWork}>
        {texts.keep}
      </LabAnchor>
      <LabAnchor className="link" link={hasOwnWork ? ownLink : { ...ownLink, view: {} }}>
        {texts.ownWork}
      </LabAnchor>
    </p>
  );
}
