import type { Lang } from '../../i18n/text';
import { panelOf } from '../../scenario/panels';
import { later } from '../../ui/later';
import type { Orrery } from '../../ui/orrery';
import { NUMBERS_LOADERS } from '../../views/figureLoaders';
import { watchingIn } from '../lesson/watching';
import { sharedLink } from '../sharing/sharedLink';
import { fileOf, handoutOf, print } from './handout';
import { type Script, Slide } from './lessonSlides';
import { csvOf, frames, jsonOf, type Rows, rowsOfMarks, rowsOfTable, TABLES } from './sheetRows';
import { pngOf, type Still, stillOf } from './stillPicture';
import { type Job, openStudio } from './studio';
import { texts } from './texts';

/** One line of the list: something of the run, and the files that it can become, by their endings. */
export interface Ware {
  readonly title: string;
  /** Of its files. */
  readonly name: string;
  /** It belongs to the line above. */
  readonly isPart?: true;
  /** It is the same at every moment. */
  readonly isWhole?: true;
  readonly files: Readonly<Record<string, Make>>;
}

/** null = it went to the printer. `fineness` is a PNG's; `open` is aborted when the list goes, or makes another file. */
export type Make = (
  job: Job & { readonly fineness: number; readonly open: AbortSignal },
) => Promise<string | Blob | null>;

// It needs Explore, which a lesson has not fetched.
export const explored = later(() => import('./exploredSlides'));

function pictures(still: (job: Job) => Promise<Still>): Ware['files'] {
  return {
    svg: async (job) => (await still(job)).svg,
    png: async (job) => pngOf(await still(job), job.fineness),
  };
}

function tables(rows: (job: Job) => Promise<Rows>): Ware['files'] {
  return {
    csv: async (job) => csvOf(await rows(job)),
    json: async (job) => jsonOf(await rows(job)),
  };
}

interface Lesson {
  readonly script: () => Promise<Script>;
  readonly lang: Lang;
  /** Counted from 0. */
  readonly step: number;
  /** The figure has numbers, and they would answer no open question. */
  readonly hasNumbers: boolean;
}

/** The handout, and the step as a slide: where its film was paused, else as it ends. */
export function lessonWares(
  { store, address }: Orrery,
  { script, lang, step, hasNumbers }: Lesson,
): Ware[] {
  const words = texts[lang];
  function millis(): number {
    const screen = watchingIn(store).getState()?.screening.screen.getState();
    return screen?.state === 'paused' ? screen.millis : Number.POSITIVE_INFINITY;
  }
  async function slide({ signal }: Job): Promise<HTMLElement> {
    const own = <Slide script={await script()} index={step} millis={millis()} isAlone={true} />;
    return openStudio(signal, lang)(own);
  }
  async function handout(job: Job) {
    const wishes = { what: 'run', changes: false, lang, theme: null } as const;
    const url = await address.urlOf(sharedLink(await address.linkOfMoment(), wishes));
    return handoutOf(await script(), url, job);
  }
  async function numbers(): Promise<Rows> {
    const { figure, steps, scenario } = await script();
    const instant = steps[step]?.film?.shot(millis());
    const show = new Set(scenario.lesson[step]?.scene?.show);
    const table = instant && (await NUMBERS_LOADERS[figure.name]?.())?.({ instant, show, lang });
    return table ? [table.columns, ...table.rows] : [];
  }
  return [
    {
      title: words.handout,
      name: 'handout',
      isWhole: true,
      files: {
        print: async (job) => print(await handout(job), job.open).then(() => null),
        html: async (job) => fileOf(await handout(job)),
      },
    },
    {
      title: words.step,
      name: 'picture',
      files: {
        ...pictures(async (job) =>
          stillOf(await slide(job), (await script()).scenario.title[lang]),
        ),
        ...tables(async (job) => rowsOfMarks(await slide(job))),
      },
    },
    ...(hasNumbers
      ? [{ title: words.numbers, name: 'numbers', isPart: true, files: tables(numbers) } as const]
      : []),
  ];
}

/** A panel on the stage, and the tables in it. `heading` says which run, and when. */
export function panelWares(part: HTMLElement, lang: Lang, heading: string): Ware[] {
  const words = texts[lang];
  const { panel, foot, side } = part.dataset;
  const record = foot === undefined ? panelOf(panel ?? '') : panelOf(foot)?.foot;
  const isBeside = side === 'other';
  const title = `${record?.title[lang] ?? words.picture}${isBeside ? ` (${words.beside})` : ''}`;
  const name = `${foot ? `${foot}-below` : panel}${isBeside ? '-beside' : ''}`;
  const inside = [...part.querySelectorAll(TABLES)].filter((table) => table.checkVisibility());
  const isSlide = panel !== undefined && panelOf(panel)?.area === 'main' && !panelOf(panel)?.isLong;
  const files = {
    ...pictures(() => posed(part, isSlide, () => stillOf(part, title, heading))),
    ...(inside.length === 0 && tables(async () => rowsOfMarks(part))),
  };
  return [
    { title, name, files },
    ...inside.map(
      (table, i): Ware => ({
        title: nameOf(table) || words.table(i + 1),
        name: `${name}-${i + 1}`,
        isPart: true,
        files: tables(() => rowsOfTable(table)),
      }),
    ),
  ];
}

/** What Kubernetes has at this moment, whichever panel is open. */
export function clusterWares(orrery: Orrery, lang: Lang): Ware[] {
  const words = texts[lang];
  async function verdicts(job: Job): Promise<Rows> {
    const rows = await (await explored()).verdictsOf(orrery, job);
    if (rows === null) throw new Error(words.noVerdicts);
    return rows;
  }
  return [
    ...(['pods', 'nodes', 'events'] as const).map((name) => ({
      title: words[name],
      name,
      files: tables(async () => (await orrery.session.query('schedulingSheets', {}))[name]),
    })),
    { title: words.verdicts, name: 'verdicts', files: tables(verdicts) },
  ];
}

/** What every run has. */
export function runWares({ store, session }: Orrery, lang: Lang): Ware[] {
  const words = texts[lang];
  async function timeline(): Promise<Rows> {
    await session.computed();
    const rows = (store.getState().run?.timeline.events ?? [])
      .filter(({ visible }) => visible)
      .map(({ at, lane, entities: [object], label }) => [
        String(at / 1e6),
        lane ?? '',
        object ?? '',
        label,
      ]);
    return [['seconds', 'lane', 'object', 'what'], ...rows];
  }
  /** In portions: a worker that is silent for seconds counts as gone. */
  async function trace({ signal, tell }: Job): Promise<Blob> {
    const input = store.getState().run?.input;
    const portions: Blob[] = [];
    for (let from = 0; ; ) {
      const { lines, next, events } = await session.query('trace', { from });
      signal.throwIfAborted();
      if (store.getState().run?.input !== input) throw new Error(words.changed);
      portions.push(new Blob([lines]));
      if (next >= events) return new Blob(portions);
      tell(next, events);
      from = next;
    }
  }
  return [
    { title: words.timeline, name: 'timeline', isWhole: true, files: tables(timeline) },
    { title: words.trace, name: 'trace', isWhole: true, files: { jsonl: trace } },
  ];
}

/** A panel is taken without what one presses; one that fills its room is drawn anew as a slide of 1280×720, whatever the window. */
async function posed<T>(part: HTMLElement, isSlide: boolean, take: () => Promise<T>): Promise<T> {
  part.dataset.posed = isSlide ? 'slide' : '';
  try {
    // A panel says the width that it was drawn for.
    const isDrawn = () => !isSlide || Number(part.dataset.width) === part.clientWidth;
    for (let waited = 0; !isDrawn() && waited < 300; waited += 1) await frames(1);
    await frames(2);
    await Promise.allSettled(
      part
        .getAnimations({ subtree: true })
        .flatMap((one) => (one instanceof CSSTransition ? one.finished : [])),
    );
    return await take();
  } finally {
    delete part.dataset.posed;
  }
}

function nameOf(table: Element): string {
  return table.getAttribute('aria-label') ?? table.querySelector('caption')?.textContent ?? '';
}
