import './notices.css';
import { useEffect, useState } from 'react';
import type { Finding } from '../../scenario/findings';
import { pathText } from '../../scenario/read';
import { later } from '../../ui/later';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { doubtsOfRun } from './runDoubts';

/** What somebody's own document says and its run does not do: told to whoever can change it. */

export const texts = {
  en: {
    title: 'Not everything in this document happens.',
    places: (count: number) => `Where (${count})`,
    assumed: (count: number) => `What this run assumes (${count})`,
    dismiss: 'Hide this message',
  },
  ko: {
    title: '이 문서에 적힌 일이 모두 일어나지는 않아요.',
    places: (count: number) => `${count}곳 보기`,
    assumed: (count: number) => `이 실행이 가정하는 것 ${count}가지`,
    dismiss: '이 메시지 숨기기',
  },
} as const;

const reader = later(() => import('../../scenario/yaml'));

export default function Doubts() {
  const { session } = useOrrery();
  const run = useOrreryState((state) => state.run);
  const isUntouched = useOrreryState(({ branches }) => branches.current === 'A');
  const source = useOrreryState(({ view }) => view.source);
  const lang = useOrreryState(({ view }) => view.lang);
  const words = texts[lang];
  const [said, setSaid] = useState<readonly string[]>([]);
  const [isQuiet, setQuiet] = useState(false);
  const [hidden, setHidden] = useState<unknown>(null);
  const scenario = run?.input.scenario;

  useEffect(() => {
    if (run === null || !isUntouched) return;
    let isCurrent = true;
    void doubtsOfRun(run, session.query, lang).then(async (all) => {
      const found = all.filter(({ isMeant }) => !isMeant);
      const lines = await placed(found, source);
      if (!isCurrent) return;
      setSaid(lines);
      setQuiet(found.every((one) => 'isAssumed' in one));
    });
    return () => {
      isCurrent = false;
    };
  }, [run, session, isUntouched, source, lang]);

  if (said.length === 0 || !isUntouched || hidden === scenario) return null;
  const dismiss = (
    <p className="buttons">
      <button type="button" className="btn" onClick={() => setHidden(scenario)}>
        {words.dismiss}
      </button>
    </p>
  );
  return (
    <section className={isQuiet ? 'notice assumed' : 'notice'} role="status" data-notice="doubts">
      {!isQuiet && (
        <p>
          <b>{words.title}</b>
        </p>
      )}
      {/* On a phone the list would leave no room for the run. */}
      <details open={!isQuiet && window.innerWidth >= 640}>
        <summary>{words[isQuiet ? 'assumed' : 'places'](said.length)}</summary>
        <ul>
          {said.map((one) => (
            <li key={one} lang={/[가-힣]/.test(one) ? 'ko' : 'en'}>
              {one}
            </li>
          ))}
        </ul>
        {isQuiet && dismiss}
      </details>
      {!isQuiet && dismiss}
    </section>
  );
}

/** With line and column where the text is at hand; a link carries only its values. */
async function placed(found: readonly Finding[], source: string): Promise<string[]> {
  if (found.length === 0) return [];
  if (source === '')
    return found.map(({ path, message, remedy }) => `${pathText(path)}: ${message}; ${remedy}`);
  const { placeFindings } = await reader();
  return placeFindings(source, found).map(
    ({ line, column, path, message, remedy }) => `${line}:${column} ${path}: ${message}; ${remedy}`,
  );
}
