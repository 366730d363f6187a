import './manifests.css';
import { useEffect, useState } from 'react';
import { isPlaying } from '../../store/playback';
import { changeView } from '../../store/store';
import type { ManifestsWish } from '../../store/view';
import { useAnswer, useMoment } from '../../ui/asking';
import { Modal } from '../../ui/Modal';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { save } from '../../ui/save';
import { useCopy } from '../../ui/useCopy';
import { texts } from './manifestTexts';
import { ApplyBench, EditBench } from './Workbench';

/** Manifests in and out. The run stands still meanwhile: everything here is about the instant on screen. */
export default function ManifestsDialog({ wish }: { readonly wish: ManifestsWish }) {
  const { store, session } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const [wasPlaying] = useState(() => isPlaying(store.getState().playback));
  useEffect(() => session.pause(), [session]);
  function onClose(): void {
    changeView(store, { manifests: null });
    if (wasPlaying) void session.done().then(() => session.play());
  }
  return (
    <Modal className="manifests" labelledBy="manifests-title" onClose={onClose}>
      {(close) => (
        <>
          <header>
            <h2 id="manifests-title" className={wish.kind === 'edit' ? 'mono' : ''}>
              {wish.kind === 'edit' ? wish.line : words[`${wish.kind}Title`]}
            </h2>
            <button type="button" className="quiet" aria-label={words.close} onClick={close}>
              <span aria-hidden="true">✕</span>
            </button>
          </header>
          {wish.kind === 'export' && <Export id={wish.id} />}
          {wish.kind === 'edit' && <EditBench line={wish.line} onDone={close} />}
          {wish.kind === 'apply' && <ApplyBench arrived={wish.arrived} onDone={close} />}
        </>
      )}
    </Modal>
  );
}

/** Characters of an export that are shown. */
const SHOWN = 60_000;

function Export({ id }: { readonly id: string | undefined }) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const [scope, setScope] = useState<keyof typeof words.scopes>(
    id === undefined ? 'cluster' : 'object',
  );
  const [filter, setFilter] = useState({ kind: '', namespace: '' });
  const [isPortable, setPortable] = useState(false);
  const [copied, copy] = useCopy();
  const isOfCluster = scope === 'cluster' || id === undefined;
  const ask = { isPortable, ...(isOfCluster ? filter : { id, withOwned: scope === 'owned' }) };
  const answer = useAnswer('exported', ask, `${useMoment()} ${JSON.stringify(ask)}`);
  // The one before stands until the next is there, so that the lists keep their choices.
  const [shown, setShown] = useState(answer);
  if (answer !== undefined && answer !== shown) setShown(answer);
  const { text = '', kinds = [], namespaces = [] } = shown ?? {};
  const name = isOfCluster
    ? [filter.namespace, filter.kind.toLowerCase()].filter(Boolean).join('-') || 'cluster'
    : id.replaceAll('/', '-');
  const choice = (field: 'kind' | 'namespace', values: readonly string[]) => (
    <label>
      {words[field]}
      <select
        value={filter[field]}
        onChange={({ target }) => setFilter({ ...filter, [field]: target.value })}
      >
        <option value="">{words.all}</option>
        {values.map((one) => (
          <option key={one}>{one}</option>
        ))}
      </select>
    </label>
  );
  return (
    <>
      <div className="bench-tools">
        {id !== undefined &&
          (['object', 'owned', 'cluster'] as const).map((one) => (
            <label key={one}>
              <input
                type="radio"
                name="scope"
                checked={scope === one}
                onChange={() => setScope(one)}
              />
              {words.scopes[one]}
            </label>
          ))}
        {isOfCluster && choice('kind', kinds)}
        {isOfCluster && choice('namespace', namespaces)}
      </div>
      <div className="bench-tools">
        <label>
          <input
            type="checkbox"
            checked={isPortable}
            onChange={({ target }) => setPortable(target.checked)}
          />
          {words.portable}
        </label>
      </div>
      <textarea
        className="mono exported"
        readOnly
        wrap="off"
        aria-label="YAML"
        aria-busy={answer === undefined}
        value={text.slice(0, SHOWN)}
      />
      <footer>
        <p role="status">
          {shown && words.counted(shown.count, shown.leftOut)}
          {text.length > SHOWN && <span className="look"> · {words.shortened}</span>}
        </p>
        <button type="button" className="btn" disabled={!answer?.count} onClick={() => copy(text)}>
          {words.copy[copied]}
        </button>
        <button
          type="button"
          className="btn primary"
          disabled={!answer?.count}
          onClick={() => save(`${name}.yaml`, text, 'application/yaml')}
        >
          {words.download}
        </button>
      </footer>
    </>
  );
}
