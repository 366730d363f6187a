import { FLAG_NAMES } from '../../components/apiserver/commandLine';
import { WORKLOAD } from '../../components/apiserver/names';
import { MANAGER_FLAGS } from '../../components/controllers/flagNames';
import { extending } from '../../components/scheduler/profileConfig';
import { STRATEGIES } from '../../components/scheduler/schedulerConfig';
import type { Lang } from '../../i18n/text';
import { RATES } from '../../player/pace';
import type { Panel } from '../../scenario/panel';
import { PANELS, type PanelName } from '../../scenario/panels';
import type { Bilingual } from '../../scenario/types';
import { hasConsole, obstacleToActing } from '../../store/acting';
import { currentBranch } from '../../store/branches';
import { PENDING } from '../../store/place';
import { sceneOf } from '../../store/selectors';
import type { CatalogueEntry } from '../../store/services/library';
import { namedPanels, sharePlace } from '../../store/shownPanels';
import { hasScenes } from '../../store/steps';
import { changeView, horizonOf, ownDeeds, type State, type Store } from '../../store/store';
import type { Theme, View } from '../../store/view';
import { TERMS } from '../../ui/glossary';
import { capsOf } from '../../ui/keyCaps';
import type { Command } from '../../ui/keymap';
import { chooseVariant, plainText, printTime, renderNarration } from '../../ui/narration';
import { shownChain } from '../inspector/walking';
import { placeOf } from '../lesson/segments';
import { type Entry, same, search } from './entry';
import { findable } from './findable';
import { makingEntries } from './makingEntries';
import { deedEntries } from './paletteDeeds';
import { type Example, texts } from './paletteTexts';
import { typedEntries } from './typed';

/** Everything that the palette offers at a moment, in the order in which it is listed before one types. */

export function entriesOf(state: State, catalogue: readonly CatalogueEntry[]): readonly Entry[] {
  const { place, run, instant } = state;
  const current = place.page === 'stage' && place.route.kind === 'scenario' ? place.route.id : null;
  const scenarios = scenarioEntries(catalogue, current);
  const tools = [
    ...(place.page === 'pending' ? [] : [pendingEntry]),
    ...makingEntries(state),
    ...boardEntries(state, catalogue),
    ...sightEntries(catalogue),
  ];
  if (place.page !== 'stage' || run === null)
    return [
      ...scenarios,
      ...viewEntries(state),
      ...commandEntries(state),
      ...wordEntries(catalogue),
      ...tools,
    ];
  return [
    ...entityEntries(state),
    ...whyEntries(state),
    ...(mayAct(state) ? deedEntries(sceneOf(instant.objects)) : []),
    ...lessonEntries(state),
    ...branchEntries(state),
    ...commandEntries(state),
    ...panelEntries(state),
    ...PROGRAMS.flatMap((program) => flagEntries(state, program)),
    ...viewEntries(state),
    ...scenarios,
    ...wordEntries(catalogue),
    ...tools,
  ];
}

const pendingEntry: Entry = {
  id: 'pending',
  group: 'commands',
  title: PENDING.title,
  words:
    'FailedScheduling Unschedulable Insufficient cpu memory nodes are available dump explain 덤프 펜딩 대기',
  run: ({ follow }) => follow(PENDING.link),
};

/** Tabs of the scheduler's board, each with a moment of a lesson at which it has something to show. */
const BOARD_TABS = [
  {
    tab: 'matrix',
    title: { en: 'Scheduler: what each plugin says', ko: '스케줄러: 플러그인별 판정' },
    words: `plugins filtering matrix 필터 ${extending('filter').join(' ')}`,
    lesson: 'feasible',
    at: '10s',
  },
  {
    tab: 'scoring',
    title: {
      en: 'Scheduler: scoring, and a rule of your own',
      ko: '스케줄러: 점수 설정과 직접 쓰는 규칙',
    },
    words: `CEL scores plugins weights strategy profiles 가중치 전략 표현식 스코어링 플러그인 ${[...extending('score'), ...STRATEGIES].join(' ')}`,
    lesson: 'score',
    at: '10s',
  },
  {
    tab: 'queue',
    title: { en: 'Scheduler: the queue', ko: '스케줄러: 큐' },
    words: `back-off backoffQ activeQ gated 백오프 대기열 ${[...extending('preEnqueue'), ...extending('queueSort')].join(' ')}`,
    lesson: 'two-of-six',
    at: '15s',
  },
] as const;

/** In the run on the stage if it has a scheduler, else in that lesson's. */
function boardEntries({ place, run }: State, catalogue: readonly CatalogueEntry[]): Entry[] {
  const isHere = place.page === 'stage' && run?.input.scenario.cluster.kube != null;
  return BOARD_TABS.filter(({ lesson }) => isHere || catalogue.some(({ id }) => id === lesson)).map(
    ({ tab, title, words, lesson, at }) => ({
      id: `view/board/${tab}`,
      group: 'view',
      title,
      words,
      run: ({ store, follow }) => {
        if (!isHere) return follow(`/s/${lesson}?t=${at}&free=1&tab=${tab}`);
        showPanel(store, 'scheduler', true);
        changeView(store, { tab });
      },
    }),
  );
}

/** What no title of a scenario names, each at a moment of an example at which it has something to show. */
const SIGHTS = [
  {
    name: 'autoscaler',
    title: {
      en: 'Autoscaler (HPA): pods follow the load',
      ko: '오토스케일러(HPA): 부하를 따라가는 파드 수',
    },
    words:
      'HorizontalPodAutoscaler horizontal pod autoscaling scale metrics cpu 오토스케일링 자동 확장 스케일',
    example: 'workloads',
    view: 'of=deployment/default/api&f=deployment/default/api',
  },
  {
    name: 'disks',
    title: { en: 'Storage: claims, volumes and disks', ko: '스토리지: 클레임, 볼륨, 디스크' },
    words: 'PersistentVolumeClaim PVC PV StorageClass CSI attachment 저장소 퍼시스턴트',
    example: 'provider',
    view: 'p=disks',
  },
  {
    name: 'drain',
    title: { en: 'Drain a node', ko: '노드 비우기(drain)' },
    words: 'kubectl cordon evict eviction disruption budget PodDisruptionBudget PDB 축출 중단 예산',
    example: 'services',
    view: 'p=cluster&f=node/node-a',
  },
] as const;

function sightEntries(catalogue: readonly CatalogueEntry[]): Entry[] {
  return SIGHTS.flatMap(({ name, title, words, example, view }): Entry | [] => {
    const found = catalogue.find(({ id }) => id === example);
    if (found === undefined) return [];
    return {
      id: `sight/${name}`,
      group: 'scenarios',
      title,
      detail: found.title,
      words,
      run: ({ follow }) => follow(`/s/${example}?${view}`),
    };
  });
}

/** What is typed out comes first, then what is found. */
export function matching(entries: readonly Entry[], query: string, state: State): readonly Entry[] {
  // The glossary is looked up, not leafed through.
  if (query.trim() === '') return entries.filter(({ group }) => group !== 'words');
  if (/\d nodes are available|node\(s\) /.test(query)) {
    const run: Entry['run'] = (hands) => {
      changeView(hands.store, { handed: { name: '', text: query } });
      pendingEntry.run(hands);
    };
    return [{ ...pendingEntry, run }];
  }
  return [...typedEntries(query, state, mayAct(state)), ...search(entries, query)];
}

/** Only what would be understood here and now is suggested. */
export function examplesOf(entries: readonly Entry[], state: State): readonly Example[] {
  const { examples, examplesHome } = texts[state.view.lang];
  const fitting = examples.filter(({ type }) =>
    matching(entries, type, state).some(({ group }) => group === 'typed' || group === 'deeds'),
  );
  return state.place.page === 'stage' ? fitting : [...fitting, ...examplesHome];
}

function mayAct(state: State): boolean {
  return state.run !== null && obstacleToActing(state) === 'none';
}

/** Every command of the keyboard by its own name, with its keys; what cannot be done now is absent. */
// biome-ignore format: a table, one line for each command
const titles: Readonly<Record<Command, Bilingual>> = {
  playPause: { en: 'Play or pause', ko: '재생, 일시 정지' },
  stepBack: { en: 'Step back to the previous event', ko: '이전 이벤트로' },
  stepForward: { en: 'Step to the next event', ko: '다음 이벤트로' },
  rawBack: { en: 'Step back one event of any kind', ko: '모든 종류에서 이전 이벤트로' },
  rawForward: { en: 'Step one event of any kind', ko: '모든 종류에서 다음 이벤트로' },
  lessonBack: { en: 'Previous lesson step', ko: '이전 단계' },
  lessonForward: { en: 'Next lesson step', ko: '다음 단계' },
  start: { en: 'Go to the start of the run', ko: '실행의 처음으로' },
  end: { en: 'Go to the end of the run', ko: '실행의 끝으로' },
  slower: { en: 'Slower', ko: '느리게' },
  faster: { en: 'Faster', ko: '빠르게' },
  inspector: { en: 'Show or hide the inspector', ko: '인스펙터 열기, 닫기' },
  table: { en: 'Panel as a table', ko: '패널을 표로 보기' },
  motion: { en: 'Reduce motion', ko: '움직임 줄이기' },
  compress: { en: 'Pass idle time quickly', ko: '빈 시간 빨리 지나가기' },
  panel1: { en: 'Go to the first panel', ko: '첫째 패널로' },
  panel2: { en: 'Go to the second panel', ko: '둘째 패널로' },
  maximize: { en: 'First panel alone', ko: '첫째 패널만 보기' },
  cause: { en: 'Go to the cause', ko: '원인으로' },
  effect: { en: 'Go to the effect', ko: '결과로' },
  why: { en: 'Why, in a sentence', ko: '이유 한 문장으로 보기' },
  undo: { en: 'Undo what you did', ko: '되돌리기' },
  redo: { en: 'Redo what you did', ko: '다시 하기' },
  bookmark: { en: 'Bookmark this moment', ko: '이 순간에 책갈피' },
  marks: { en: 'Bookmarks and breakpoints', ko: '책갈피와 중단점' },
  split: { en: 'Two branches side by side', ko: '두 갈래 나란히 보기' },
  cutMode: { en: 'Cut the network', ko: '네트워크 끊기' },
  propose: { en: 'Write to etcd', ko: 'etcd에 쓰기' },
  console: { en: 'Console: kubectl and etcdctl', ko: '콘솔: kubectl과 etcdctl' },
  palette: { en: 'Find', ko: '찾기' },
  share: { en: 'Share this moment', ko: '이 순간 공유' },
  present: { en: 'Present in full screen, or stop', ko: '전체 화면으로 발표, 끝내기' },
  qr: { en: 'QR code of this moment', ko: '이 순간의 QR 코드' },
  depth: { en: 'Back to the lesson', ko: '레슨으로 돌아가기' },
  black: { en: 'Black screen', ko: '검은 화면' },
  speaker: { en: 'Speaker view, with notes and votes', ko: '발표자 화면: 노트와 투표' },
  class: { en: 'Let a class follow on its phones', ko: '학생들이 휴대폰으로 함께 보기' },
  escape: { en: 'Let go of the selection', ko: '선택 해제' },
  help: { en: 'Keyboard shortcuts', ko: '단축키' },
};

/** Where there is something for a command to do. What is not here can always be done on the stage. */
const possible: Readonly<Partial<Record<Command, (state: State) => boolean>>> = {
  // It is open.
  palette: () => false,
  console: hasConsole,
  stepBack: ({ instant }) => instant.step > 0,
  rawBack: ({ instant }) => instant.step > 0,
  start: ({ instant }) => instant.at > 0,
  stepForward: ({ instant }) => instant.at < instant.end.at,
  rawForward: ({ instant }) => instant.at < instant.end.at,
  end: ({ instant }) => instant.at < instant.end.at,
  lessonBack: hasLesson,
  lessonForward: hasLesson,
  panel2: ({ run }) => (run?.input.scenario.panels.length ?? 0) > 1,
  maximize: ({ run }) => (run?.input.scenario.panels.length ?? 0) > 1,
  cutMode: ({ run }) => run?.input.scenario.panels.includes('network') ?? false,
  cause: (state) => (shownChain(state)?.path.length ?? 0) > 1,
  effect: (state) => (shownChain(state)?.downstream.length ?? 0) > 0,
  why: (state) => shownChain(state) !== null,
  undo: ({ branches }) => branches.past.length > 0,
  redo: ({ branches }) => branches.future.length > 0,
  split: ({ branches }) => branches.list.length > 1,
  escape: ({ selection }) => selection !== null,
  depth: ({ run }) => run !== null && hasScenes(run.input.scenario),
};

/** Off the stage there is no run to command. */
const anywhere: ReadonlySet<string> = new Set<Command>(['help', 'motion', 'present']);

function commandEntries(state: State): Entry[] {
  const onStage = state.place.page === 'stage' && state.run !== null;
  return (Object.keys(titles) as Command[])
    .filter((command) => (onStage ? (possible[command]?.(state) ?? true) : anywhere.has(command)))
    .map((command) => ({
      id: `command/${command}`,
      group: 'commands',
      title: titles[command],
      caps: capsOf(command),
      run: (hands) => hands.command(command),
    }));
}

function hasLesson({ run }: State): boolean {
  return (run?.lesson.steps.length ?? 0) > 0;
}

/** Panels that a run can have whether its scenario names them or not. */
function panelEntries(state: State): Entry[] {
  const cluster = state.run?.input.scenario.cluster;
  if (cluster === undefined) return [];
  const named = namedPanels(state);
  return PANELS.flatMap(({ name, asked, offered }: Panel<PanelName>): Entry[] => {
    if (asked === undefined || !offered(cluster)) return [];
    const isShown = named.includes(name);
    return [
      {
        id: `view/panel/${name}`,
        group: 'view',
        title: isShown ? asked.close : asked.open,
        words: asked.words,
        run: ({ store }) => showPanel(store, name, !isShown),
      },
    ];
  });
}

/** What a link would say: the panels are part of the place. When nothing else is left, the first one there is stays. */
function showPanel(store: Store, name: PanelName, isShown: boolean): void {
  store.setState((state) => {
    const { place, run } = state;
    if (place.page !== 'stage' || run === null) return state;
    const others = namedPanels(state).filter((other) => other !== name);
    const { cluster } = run.input.scenario;
    const first = PANELS.filter((panel) => panel.offered(cluster)).slice(0, 1);
    const rest = others.length > 0 ? others : first.map((panel) => panel.name);
    const kept = rest.filter((other) => !sharePlace(other, name));
    return { place: { ...place, panels: isShown ? [...kept, name] : rest } };
  });
}

/** What the components have in view at this moment. */
function entityEntries({ instant }: State): Entry[] {
  return findable([...instant.objects.values()], sceneOf(instant.objects)).map(
    ({ id, ...words }) => ({
      id: `entity/${id}`,
      group: 'entities',
      ...words,
      run: ({ pick }) => pick({ kind: 'entity', id }),
    }),
  );
}

/** "Why 0/3?" of each workload that lacks something: its card begins with the answer. */
function whyEntries({ instant }: State): Entry[] {
  return [...instant.objects.values()].flatMap((one): Entry | [] => {
    if ((one.kind !== 'workload' && one.kind !== 'listed') || !WORKLOAD.test(one.id)) return [];
    if (one.kind === 'listed' ? !one.isInTheWay : one.ready >= one.wanted) return [];
    const gist = one.kind === 'listed' ? one.gist : `${one.ready}/${one.wanted}`;
    return {
      id: `why/${one.id}`,
      group: 'commands',
      title: { en: `Why ${gist}?`, ko: `왜 ${gist}일까요?` },
      detail: same(`${one.type} ${one.name}`),
      words: 'not ready stuck 이유 원인',
      run: ({ pick }) => pick({ kind: 'entity', id: one.id }),
    };
  });
}

const PROGRAMS = [
  {
    kind: 'apiserver',
    flags: FLAG_NAMES,
    detail: { en: 'Option of the API server', ko: 'API 서버의 옵션' },
  },
  {
    kind: 'controllers',
    flags: MANAGER_FLAGS,
    detail: { en: 'Option of the controller-manager', ko: 'controller-manager의 옵션' },
  },
] as const;

/** Each leads to its field on the card of the copy that is selected, else of the first. */
function flagEntries(
  { run, selection }: State,
  { kind, flags, detail }: (typeof PROGRAMS)[number],
): Entry[] {
  const ids = run?.input.scenario.cluster.kube?.[kind].names.map((name) => `${kind}/${name}`);
  const id = ids?.find((one) => selection?.kind === 'entity' && selection.id === one) ?? ids?.[0];
  if (id === undefined) return [];
  return flags.map((setting) => ({
    id: `view/flag/${setting}`,
    group: 'view',
    title: same(`--${setting}`),
    detail,
    words: `${kind} flags options switches 플래그 스위치`,
    run: ({ store, pick }) => {
      changeView(store, { setting, inspectorOpen: true });
      pick({ kind: 'entity', id });
    },
  }));
}

/** Steps up to an open question; what lies behind it is not told. */
function lessonEntries(state: State): Entry[] {
  const { run } = state;
  if (run === null || ownDeeds(state).length > 0) return [];
  const horizon = horizonOf(state) ?? Number.POSITIVE_INFINITY;
  return run.input.scenario.lesson.flatMap((step, index) => {
    const resolved = run.lesson.steps[index];
    if (resolved === undefined || resolved.at === null || resolved.at > horizon) return [];
    const text = chooseVariant(step, resolved.facts)?.text ?? { en: '', ko: '' };
    const { number } = placeOf(run.input.scenario, index);
    return {
      id: `lesson/${index}`,
      group: 'lesson' as const,
      title: { en: `Step ${number}`, ko: `${number}단계` },
      detail: {
        en: plainText(renderNarration(text.en, resolved.facts, 'en')),
        ko: plainText(renderNarration(text.ko, resolved.facts, 'ko')),
      },
      words: `${printTime(resolved.at)} lesson 레슨`,
      run: ({ session }) => session.goToLessonStep(index),
    } satisfies Entry;
  });
}

function branchEntries({ branches, run }: State): Entry[] {
  if (run === null) return [];
  const current = currentBranch(branches);
  return branches.list
    .filter((branch) => branch !== current)
    .map(({ name, label }) => ({
      id: `branch/${name}`,
      group: 'branches',
      title: { en: `Switch to branch ${name}`, ko: `갈래 ${name} 보기` },
      ...(label !== '' && { detail: same(label) }),
      words: 'branch 갈래',
      run: ({ session }) => void session.switchBranch(name),
    }));
}

/** The one on the stage is where the viewer is already. */
function scenarioEntries(entries: readonly CatalogueEntry[], current: string | null): Entry[] {
  return entries
    .filter(({ id }) => id !== current)
    .map(({ id, title, summary, question, notes, isExample }) => ({
      id: `scenario/${id}`,
      group: 'scenarios',
      title,
      detail: summary,
      words: `${id} ${question?.en ?? ''} ${question?.ko ?? ''} ${Object.keys(notes).join(' ')} scenario 시나리오${isExample ? ' example playground 예제' : ''}`,
      run: ({ follow }) => follow(`/s/${id}`),
    }));
}

/** A word has its meaning beside it, and leads to the lesson that shows it where there is one. */
function wordEntries(catalogue: readonly CatalogueEntry[]): Entry[] {
  return TERMS.map(({ name, does, lesson, also = [] }) => ({
    id: `word/${name.en}`,
    group: 'words',
    title: name,
    detail: does,
    words: also.join(' '),
    run: ({ follow }) => {
      if (catalogue.some(({ id }) => id === lesson)) follow(`/s/${lesson}`);
    },
  }));
}

/** How it looks and how fast it goes: themes, languages, rates. What is already so is absent. */
const themes: Readonly<Record<Theme, Bilingual>> = {
  light: { en: 'Theme: light', ko: '테마: 밝게' },
  dark: { en: 'Theme: dark', ko: '테마: 어둡게' },
  projector: { en: 'Theme: projector', ko: '테마: 프로젝터' },
};
const languages: Readonly<Record<Lang, string>> = {
  en: 'Language: English',
  ko: '언어: 한국어',
};

function viewEntries({ view, run }: State): Entry[] {
  const entry = (id: string, title: Bilingual, words: string, changes: Partial<View>): Entry => ({
    id: `view/${id}`,
    group: 'view',
    title,
    words,
    run: ({ store }) => changeView(store, changes),
  });
  const open: Entry = {
    id: 'open',
    group: 'commands',
    title: { en: 'Open file…', ko: '파일 열기…' },
    words: 'scenario yaml link paste 시나리오 링크 붙여 넣기',
    run: ({ store }) => changeView(store, { incoming: { name: '', text: '' } }),
  };
  return [
    open,
    ...(Object.keys(themes) as Theme[])
      .filter((theme) => theme !== view.theme)
      .map((theme) => entry(`theme/${theme}`, themes[theme], 'theme', { theme })),
    ...(Object.keys(languages) as Lang[])
      .filter((lang) => lang !== view.lang)
      .map((lang) =>
        entry(`lang/${lang}`, same(languages[lang]), 'language 언어 Korean 영어', { lang }),
      ),
    entry(
      'both',
      view.bothLanguages
        ? { en: 'One language', ko: '한 언어만' }
        : { en: 'Both languages', ko: '두 언어 함께' },
      '',
      { bothLanguages: !view.bothLanguages },
    ),
    ...((run?.input.scenario.lesson.length ?? 0) === 0
      ? []
      : view.free
        ? [
            entry('lesson', { en: 'Follow the lesson', ko: '레슨 따라가기' }, 'lesson mode', {
              free: false,
            }),
          ]
        : [
            entry(
              'free',
              { en: 'Explore freely, without the lesson', ko: '레슨 없이 자유롭게 보기' },
              'free mode 자유',
              { free: true },
            ),
          ]),
    ...RATES.filter((rate) => run !== null && rate !== view.rate).map((rate) => {
      const title =
        rate === 'events'
          ? { en: 'Rate: event by event', ko: '속도: 이벤트별' }
          : { en: `Rate ${rate}×`, ko: `속도 ${rate}×` };
      return entry(`rate/${rate}`, title, `rate speed pace ${rate}x`, { rate });
    }),
  ];
}
