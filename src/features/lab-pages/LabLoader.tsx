import { type ReactNode, useEffect, useState } from 'react';
import { formatPath } from '../../scenario/read';
import { LABS_PAGE, type LabSource } from '../../store/appLocation';
import { CourseError, isUnlinked } from '../catalog/courses';
import { GuideProblems } from '../guides/GuideProblems';
import { useGuideTexts } from '../guides/guideTexts';
import { subscribeToStorage } from '../labs/labStorage';
import { useLabTexts } from '../labs/labTexts';
import { needsReopening, type OpenedLab, type OpenLabResult, openLab } from '../labs/openLab';

export type LabLoad =
  | OpenLabResult
  | { readonly status: 'loading' }
  | { readonly status: 'unfetched'; readonly retry: () => void; readonly error: unknown };

const LOADING: LabLoad = { status: 'loading' };

/** Opens the lab again whenever `source` is another object, or stored work needs that. */
export function useLab(source: LabSource, seed: number | undefined): LabLoad {
  const [last, setLast] = useState({ source, seed, load: LOADING });
  useEffect(() => {
    let isCurrent = true;
    let shown = LOADING;
    function show(load: LabLoad): void {
      shown = load;
      if (isCurrent) setLast({ source, seed, load });
    }
    function open(chosenSeed: number | undefined): void {
      const retry = () => open(chosenSeed);
      void openLab(source, chosenSeed).then(show, (error) =>
        show({ status: 'unfetched', retry, error }),
      );
    }
    open(seed);
    const unsubscribe = subscribeToStorage(() => {
      if (shown.status !== 'opened' || !needsReopening(shown.opened)) return;
      open(shown.opened.seed);
      show(LOADING);
    });
    return () => {
      isCurrent = false;
      unsubscribe();
    };
  }, [source, seed]);
  return last.source === source && last.seed === seed ? last.load : LOADING;
}

interface Props {
  readonly source: LabSource;
  readonly load: LabLoad;
  readonly children: (opened: OpenedLab) => ReactNode;
}

/** Renders its children once the lab is open, and until then says why it is not. */
export function LabLoader({ source, load, children }: Props) {
  const [texts, guideTexts] = [useLabTexts(), useGuideTexts()];
  if (load.status === 'opened') return children(load.opened);
  if (load.status === 'loading') return <main id="stage" tabIndex={-1} data-busy="true" />;
  return (
    <main id="stage" tabIndex={-1} className="labs-sheet">
      <div role="alert" className="labs-problem">
        {load.status === 'missing' && (
          <h1>
            {isUnlinked(source)
              ? guideTexts.openAgain
              : texts.missing('id' in source ? source.id : '')}
          </h1>
        )}
        {load.status === 'unfetched' && (
          <>
            {load.error instanceof CourseError ? (
              <>
                <h1>{texts.invalid}</h1>
                <GuideProblems title={guideTexts.notOpened} problems={load.error.problems} />
              </>
            ) : (
              <h1>{texts.unfetched}</h1>
            )}
            <button type="button" className="btn" onClick={load.retry}>
              {texts.retry}
            </button>
          </>
        )}
        {load.status === 'invalid' && (
          <>
            <h1>{texts.invalid}</h1>
            <ul lang="en">
              {load.findings.map(({ path, message, fix }) => (
                <li key={formatPath(path) + message}>
                  <code>{formatPath(path)}</code> {message}; {fix}
                </li>
              ))}
            </ul>
          </>
        )}
        <a className="link" href={LABS_PAGE.link}>
          {texts.allLabs}
        </a>
      </div>
    </main>
  );
}
