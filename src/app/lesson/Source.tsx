import './source.css';
import { useCallback, useEffect, useState } from 'react';
import { withActions } from '../../scenario/savedFile';
import { texts as laterTexts } from '../../ui/later';
import { Modal } from '../../ui/Modal';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { useCopy } from '../../ui/useCopy';
import { texts as sharingTexts } from '../sharing/texts';
import { texts } from './lessonTexts';

/** The document that the lesson is made of, to read and to take away: whoever wants another lesson begins with one. */
export default function Source({ onClose }: { onClose(): void }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const id = useOrreryState(({ run }) => run?.input.scenario.id ?? '');
  const [source, fetchIt] = useSource();
  const [state, copy] = useCopy();
  const words = texts[lang];
  const said = sharingTexts[lang];
  return (
    <Modal className="source" labelledBy="source-title" onClose={onClose}>
      {(close) => (
        <>
          <header>
            <h2 id="source-title" className="mono">
              {id}.yaml
            </h2>
            <button type="button" className="quiet" aria-label={said.close} onClick={close}>
              <span aria-hidden="true">✕</span>
            </button>
          </header>
          {source === 'missing' ? (
            <p role="alert">
              {laterTexts[lang].notFetched}{' '}
              <button type="button" className="btn" onClick={fetchIt}>
                {laterTexts[lang].again}
              </button>
            </p>
          ) : (
            <>
              <textarea
                readOnly
                className="mono"
                aria-label={words.source}
                aria-busy={source === 'coming'}
                spellCheck={false}
                value={source === 'coming' ? '' : source.text}
              />
              <p className="buttons">
                <button
                  type="button"
                  className="btn primary"
                  data-first-focus
                  onClick={() => source !== 'coming' && copy(source.text)}
                >
                  {state === 'idle' ? words.copy : said[state]}
                  <span className="unseen" role="status">
                    {state === 'idle' ? '' : said[state]}
                  </span>
                </button>
              </p>
            </>
          )}
        </>
      )}
    </Modal>
  );
}

type Fetched = 'coming' | 'missing' | { readonly text: string };

/** As it was written; what travelled in a link is written anew. And how to ask for it again. */
function useSource(): readonly [Fetched, () => void] {
  const { library } = useOrrery();
  const route = useOrreryState(({ place }) => (place.page === 'lesson' ? place.route : null));
  const seed = useOrreryState(({ run }) => run?.input.scenario.seed ?? 0);
  const [source, setSource] = useState<Fetched>('coming');
  const fetchIt = useCallback(() => {
    if (route !== null && route.kind !== 'scenario') {
      const document = route.document as object;
      setSource({ text: withActions(document, { seed, actions: [], comment: '' }) });
    } else if (route !== null) {
      setSource('coming');
      library.text(route.id).then(
        (text) => setSource(text === null ? 'missing' : { text }),
        () => setSource('missing'),
      );
    }
  }, [library, route, seed]);
  useEffect(fetchIt, [fetchIt]);
  return [source, fetchIt];
}
