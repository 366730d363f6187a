import './manifests.css';
import { useLayoutEffect, useRef, useState } from 'react';
import { CloseButton } from '../../../components/CloseButton';
import { Modal } from '../../../components/Modal';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useCopy } from '../../../hooks/useCopy';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useRunQuery } from '../../../hooks/useRunQuery';
import { removeSecrets } from '../../../scenario/own-app/removeSecrets';
import { getPresentTime, isCatchingUp } from '../../../store/commandSteps';
import { isPlaying } from '../../../store/playback';
import { changeView } from '../../../store/store';
import type { ManifestsRequest } from '../../../store/view';
import { FileEditor } from './FileEditor';
import { ApplyEditor, KubectlEditEditor } from './ManifestEditor';
import { manifestTexts } from './manifestTexts';
import { useIsOwnApp } from './useDrafts';

const FieldWritesView = lazyComponent(() => import('../object-history/FieldWritesView'));
const ChangesView = lazyComponent(() => import('../object-history/ChangesView'));

/**
 * The dialog for applying, editing, reading and comparing manifests. It pauses the run, because it
 * works on the present.
 */
export default function ManifestsDialog({ request }: { readonly request: ManifestsRequest }) {
  const { store, session } = useOrrery();
  const labels = manifestTexts[useOrreryState(({ view }) => view.lang)];
  const wasPlaying = useRef(false);
  // An earlier command may still be on its way to the present.
  const [isAtPresent, setAtPresent] = useState(false);
  useLayoutEffect(() => {
    void session.enqueue((turn) => {
      const state = store.getState();
      wasPlaying.current ||= isPlaying(state.playback) && !isCatchingUp(state);
      if (isCatchingUp(state)) turn.look({ at: getPresentTime(state) });
      else turn.pause();
      void turn.enqueue(() => setAtPresent(true));
    });
  }, [store, session]);
  const saved = useRef<string | null>(null);
  /** The moment that the user has chosen to go to. */
  const destination = useRef<number | null>(null);
  const isOwnApp = useIsOwnApp();
  function onClose(): void {
    const text = saved.current;
    const hasSecret = isOwnApp && text !== null && /\bSecret\b/.test(text);
    if (request.kind === 'file') request.onClose(hasSecret ? removeSecrets(text) : text);
    changeView(store, { manifests: null });
    if (destination.current !== null) session.pauseAndSeek({ eventCount: destination.current });
    else void session.enqueue((turn) => wasPlaying.current && turn.play());
  }
  return (
    <Modal className="manifests" labelledBy="manifests-title" onClose={onClose}>
      {(close) => (
        <>
          <header>
            <h2 id="manifests-title" className={'line' in request ? 'mono' : ''}>
              {'line' in request ? request.line : getTitle(request, labels)}
            </h2>
            <CloseButton onClick={close} />
          </header>
          {request.kind === 'file' && (
            <FileEditor file={request.file} saved={saved} onDone={close} />
          )}
          {request.kind === 'export' && isAtPresent && (
            <ObjectYaml
              id={request.id}
              onGoTo={(eventCount) => {
                destination.current = eventCount;
                close();
              }}
            />
          )}
          {request.kind === 'changes' && isAtPresent && <ChangesView />}
          {request.kind === 'edit' && isAtPresent && (
            <KubectlEditEditor line={request.line} onDone={close} />
          )}
          {request.kind === 'apply' && <ApplyEditor arrived={request.arrived} onDone={close} />}
        </>
      )}
    </Modal>
  );
}

function getTitle(
  request: Exclude<ManifestsRequest, { readonly line: string }>,
  labels: (typeof manifestTexts)['en'],
): string {
  return request.kind === 'export' ? `YAML · ${request.id}` : labels[`${request.kind}Title`];
}

interface ObjectYamlProps {
  readonly id: string;
  onGoTo(eventCount: number): void;
}

function ObjectYaml({ id, onGoTo }: ObjectYamlProps) {
  const labels = manifestTexts[useOrreryState(({ view }) => view.lang)];
  const [copyStatus, copy] = useCopy();
  const text = useRunQuery('exportedObjects', { id, isPortable: false }).data?.text ?? '';
  return (
    <>
      <FieldWritesView id={id} onGoTo={onGoTo} />
      <footer>
        <button type="button" className="btn" disabled={text === ''} onClick={() => copy(text)}>
          {labels.copy[copyStatus]}
        </button>
      </footer>
    </>
  );
}
