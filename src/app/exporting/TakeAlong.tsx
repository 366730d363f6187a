import './takeAlong.css';
import { Fragment, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { changeView, horizonOf } from '../../store/store';
import { later } from '../../ui/later';
import { printTime } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { save } from '../../ui/save';
import { placeOf } from '../lesson/segments';
import { texts as shareTexts } from '../sharing/texts';
import { lessonReel, type Script, scriptOf } from './lessonSlides';
import { GIF, type Reel } from './studio';
import { texts } from './texts';
import {
  clusterWares,
  explored,
  lessonWares,
  type Make,
  panelWares,
  runWares,
  type Ware,
} from './wares';

const encoders = later(() => import('./filmFiles'));

const TYPES: Readonly<Record<string, string>> = {
  svg: 'image/svg+xml',
  png: 'image/png',
  csv: 'text/csv',
  json: 'application/json',
  jsonl: 'application/jsonl',
  html: 'text/html',
  webm: 'video/webm',
  gif: 'image/gif',
};

/** What stands on the stage, its lesson and its run, as files. */
export default function TakeAlong() {
  const orrery = useOrrery();
  const { store } = orrery;
  const { lang, tab, tableView, shareOpen } = useOrreryState(({ view }) => view);
  const input = useOrreryState(({ run }) => run?.input);
  const at = useOrreryState(({ instant }) => instant.at);
  // A lesson plays a film, and the run stands still elsewhere meanwhile.
  const step = useOrreryState(({ place }) => (place.page === 'lesson' ? place.step : null));
  const words = texts[lang];
  // biome-ignore lint/correctness/useExhaustiveDependencies: `input` stands for the run that is asked.
  const script = useMemo(() => once(() => scriptOf(orrery, lang)), [orrery, lang, input]);
  const { parts, hasTwins, hasNumbers } = useStage();
  const video = useVideo(script, step);
  const [fineness, setFineness] = useState(2);
  const { making, said, take, cancel } = useMaking(fineness);
  const list = useRef<HTMLUListElement>(null);
  // Whoever came from the palette has asked for a kind of file.
  useEffect(() => {
    list.current?.querySelector<HTMLElement>(`[data-file="${shareOpen}"]`)?.focus();
  }, [shareOpen]);
  if (input === undefined) return null;

  const { id, title, cluster } = input.scenario;
  const moment =
    step === null ? [tab, `${at / 1e6}s`] : [`step${placeOf(input.scenario, step).number}`];
  const heading = `${title[lang]} · ${printTime(at)}`;
  const all: readonly Ware[] = [
    ...(step === null
      ? parts.flatMap((part) => panelWares(part, lang, heading))
      : lessonWares(orrery, { script, lang, step, hasNumbers })),
    video.ware,
    ...(step === null && cluster.kube != null ? clusterWares(orrery, lang) : []),
    ...runWares(orrery, lang),
  ];
  const labelOf = (ending: string) =>
    ({ print: words.print, webm: 'WebM' })[ending] ?? ending.toUpperCase();
  return (
    <>
      <ul className="share-wares" ref={list} aria-busy={making !== null}>
        {all.map((ware) => (
          <Fragment key={ware === video.ware ? 'video' : ware.name}>
            <li className={ware.isPart && 'part'}>
              <span>
                {ware.title} {ware === video.ware && video.choice}
              </span>
              {Object.entries(ware.files).map(([ending, make]) => {
                const name = [id, ware.name, ...(ware.isWhole ? [] : moment)]
                  .filter(Boolean)
                  .join('-');
                return (
                  <button
                    key={ending}
                    type="button"
                    className="btn"
                    data-file={ending}
                    aria-label={`${ware.title}: ${labelOf(ending)}`}
                    onClick={() =>
                      void take(ending in TYPES ? `${name}.${ending}` : name, ending, make)
                    }
                  >
                    {labelOf(ending)}
                  </button>
                );
              })}
            </li>
            {ware === video.ware && video.note !== '' && <li className="note">{video.note}</li>}
          </Fragment>
        ))}
      </ul>
      <div className="share-include share-wares">
        <label>
          {words.fineness}
          <select
            value={fineness}
            onChange={(event) => setFineness(Number(event.currentTarget.value))}
          >
            {[1, 2, 3].map((one) => (
              <option key={one} value={one}>{`${one}×`}</option>
            ))}
          </select>
        </label>
        {hasTwins && (
          <label>
            <input
              type="checkbox"
              checked={tableView}
              onChange={() => changeView(store, { tableView: !tableView })}
            />
            {words.twins}
          </label>
        )}
      </div>
      <div className="share-making">
        <p className="look" role="status">
          {said}
        </p>
        {making !== null && (
          <>
            <progress aria-label={said} value={making.share} />
            <button type="button" className="btn" onClick={cancel}>
              {words.cancel}
            </button>
          </>
        )}
      </div>
    </>
  );
}

/** What has failed is tried anew. */
function once<T>(make: () => Promise<T>): () => Promise<T> {
  let made: Promise<T> | null = null;
  return () => {
    made ??= make().catch((error: unknown) => {
      made = null;
      throw error;
    });
    return made;
  };
}

/** One file at a time. Whoever leaves the list cancels it. */
function useMaking(fineness: number) {
  const lang = useOrreryState(({ view }) => view.lang);
  const [making, setMaking] = useState<{ readonly share?: number } | null>(null);
  const [said, setSaid] = useState('');
  const newest = useRef<AbortController | null>(null);
  useEffect(() => () => newest.current?.abort(), []);

  async function take(name: string, ending: string, make: Make): Promise<void> {
    if (making !== null) return;
    newest.current?.abort();
    newest.current = new AbortController();
    const open = newest.current.signal;
    const work = new AbortController();
    const { signal } = work;
    // Cancel answers at once, also while the run or the network is waited for.
    const cancelled = new Promise<never>((_, reject) =>
      open.addEventListener('abort', () => reject(open.reason)),
    );
    const tell = (done: number, all: number) => signal.aborted || setMaking({ share: done / all });
    const asker = document.activeElement;
    setMaking({});
    setSaid(texts[lang].making(name));
    try {
      const file = await Promise.race([make({ signal, tell, fineness, open }), cancelled]);
      if (file !== null) save(name, file, TYPES[ending] ?? '');
      setSaid(file === null ? texts[lang].printed : shareTexts[lang].saved(name));
    } catch (error) {
      const why = error instanceof Error ? error.message : '';
      setSaid(open.aborted ? texts[lang].cancelled : `${shareTexts[lang].fileFailed} ${why}`);
    }
    work.abort();
    // The button that has the focus is about to go.
    if (document.activeElement?.closest('.share-making') && asker instanceof HTMLElement)
      asker.focus();
    setMaking(null);
  }
  return { making, said, take, cancel: () => newest.current?.abort() };
}

/** Seconds of Explore that can be chosen. */
const STRETCHES = [5, 10, 30, 60];

/** The line of the video: what it shows, and what is to be said of that choice in this browser. */
function useVideo(
  script: () => Promise<Script>,
  step: number | null,
): { ware: Ware; choice: ReactNode; note: string } {
  const orrery = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  // It stops at an open question, as Play does. Where nothing lies ahead, it shows how it came to this.
  const until = useOrreryState((state) => horizonOf(state) ?? Number.POSITIVE_INFINITY);
  const from = useOrreryState(({ instant: { at, end } }) =>
    at < Math.min(until, end.at) ? at : 0,
  );
  const [chosen, setChosen] = useState(0);
  const [known, setKnown] = useState<Script | null>(null);
  useEffect(() => {
    // What went wrong is said to whoever asks for a file.
    if (step !== null) script().then(setKnown, () => undefined);
  }, [script, step]);
  const choices =
    step === null
      ? STRETCHES.map((seconds) => ({
          label: words.from(printTime(from)),
          seconds,
          reel: async (): Promise<Reel> =>
            (await explored()).exploredReel(orrery, from, until, seconds),
        }))
      : [step, null].map((one) => ({
          label: one === null ? words.ofLesson : words.ofStep,
          seconds: known === null ? 0 : lessonReel(known, one).seconds,
          reel: async () => lessonReel(await script(), one),
        }));
  const { seconds = 0, reel } = choices[chosen] ?? {};
  const canEncode = 'VideoEncoder' in window;
  const webm: Make = async (job) => {
    const file = reel && (await (await encoders()).webmOf(await reel(), job));
    if (!file) throw new Error(words.noEncoder);
    return file;
  };
  const gif: Make = async (job) => (reel ? (await encoders()).gifOf(await reel(), job) : null);
  const notes = [
    !canEncode && (isSecureContext ? words.noEncoder : words.insecure),
    seconds > GIF.seconds && words.gifIsCut(GIF.seconds),
  ];
  return {
    ware: {
      title: words.video,
      name: 'video',
      ...(step !== null && chosen === 1 && { isWhole: true }),
      files: { ...(canEncode && { webm }), gif },
    },
    note: notes.filter(Boolean).join(' '),
    choice: (
      <select
        aria-label={words.stretch}
        data-file="film"
        value={chosen}
        onChange={(event) => setChosen(Number(event.currentTarget.value))}
      >
        {choices.map(({ label, seconds: own }, i) => (
          <option key={step === null ? own : label} value={i}>
            {own === 0 ? label : `${label}, ${(step === null ? words.atMost : words.seconds)(own)}`}
          </option>
        ))}
      </select>
    ),
  };
}

/** Panels and their tables come when their code does, also behind the dialog. */
function useStage() {
  const [, setChanges] = useState(0);
  useEffect(() => {
    const observer = new MutationObserver(() => setChanges((count) => count + 1));
    const stage = document.getElementById('stage');
    if (stage !== null) observer.observe(stage, { childList: true, subtree: true });
    return () => observer.disconnect();
  }, []);
  return {
    parts: [...document.querySelectorAll<HTMLElement>('#root .panel-space')],
    hasTwins: document.querySelector('#root .panel-space [data-turns-table]') !== null,
    // The lesson alone knows when they would give an answer away.
    hasNumbers: document.querySelector('.lesson-stage > .numbers') !== null,
  };
}
