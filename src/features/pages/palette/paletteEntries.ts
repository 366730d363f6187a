/** Builds and filters the command palette's entries. */

import { adaptKeyCap, getCommandKeyCaps } from '../../../hooks/keyCaps';
import type { Command } from '../../../hooks/keymap';
import { inBothLanguages, type Lang, type LocalizedText } from '../../../i18n/text';
import { PLAYBACK_RATES } from '../../../player/playbackRate';
import type { Theme } from '../../../protocols/theme';
import type { LabEntry } from '../../../scenario/format/labTypes';
import type { Panel } from '../../../scenario/format/panel';
import { PANELS, type PanelName } from '../../../scenario/format/panels';
import { WORKLOAD_ID_PATTERN } from '../../../sim/control-plane/apiserver/metadata';
import { getPluginNamesForPoint } from '../../../sim/control-plane/scheduler/profileConfig';
import { SCORING_STRATEGIES } from '../../../sim/control-plane/scheduler/schedulerConfig';
import { FLAG_NAMES } from '../../../sim/kube/config/commandLine';
import { MANAGER_FLAGS } from '../../../sim/kube/config/managerFlagNames';
import {
  findComparisonTarget,
  getActionObstacle,
  hasConsole,
} from '../../../store/actionSelectors';
import { askWhy } from '../../../store/actions/diagnosis';
import { PENDING_PAGE } from '../../../store/appLocation';
import { getCurrentBranch } from '../../../store/branches';
import { hasScenes } from '../../../store/lessonSteps';
import { getHomePanelName, getStagePanel, showMainPanel } from '../../../store/panelSelectors';
import { buildActionScene } from '../../../store/selectors';
import type { CatalogEntry, LessonDigest } from '../../../store/services/library';
import { changeView, getQuestionHorizon, getUserActions, type State } from '../../../store/store';
import type { View } from '../../../store/view';
import {
  chooseVariant,
  formatRunTime,
  renderNarration,
  toPlainText,
} from '../../../worker/lessons/narration';
import { selectVisibleChain } from '../../session/playback/chainNavigation';
import { getStepPosition } from '../../session/playback/trackSegments';
import { canShowVotes } from '../../tools/activity/poll';
import { getActionEntries } from './actionEntries';
import { getAuthoringEntries } from './authoringEntries';
import { withButtons } from './buttonEntries';
import {
  getGlossaryEntries,
  getLabEntries,
  getReviewEntries,
  getScenarioEntries,
  getStatechartEntries,
} from './courseEntries';
import { FEATURE_ENTRIES } from './featureEntries';
import { listObjectEntries } from './objectEntries';
import { type PaletteEntry, searchEntries } from './paletteEntry';
import { type ExampleQuery, paletteTexts } from './paletteTexts';
import { PANEL_ENTRIES } from './panelEntries';
import { getTypedEntries } from './typedCommands';

/** Returns all current entries, in the order shown for an empty query. */
export function buildPaletteEntries(
  state: State,
  catalog: readonly CatalogEntry[],
  digests: readonly LessonDigest[] = [],
  labs: readonly LabEntry[] = [],
): readonly PaletteEntry[] {
  const { place, run, instant } = state;
  const current = place.page === 'stage' && place.route.kind === 'scenario' ? place.route.id : null;
  const scenarios = getScenarioEntries(catalog, digests, current);
  const tools = [
    ...(place.page === 'pending' ? [] : [PENDING_ENTRY]),
    ...FEATURE_ENTRIES,
    ...getAuthoringEntries(state),
    ...getBoardEntries(state, catalog),
    ...getFeaturedEntries(catalog),
    ...getStatechartEntries(),
    ...getReviewEntries(catalog),
    ...getLabEntries(labs),
  ];
  if (place.page !== 'stage' || run === null)
    return withButtons([
      ...scenarios,
      ...getViewEntries(state),
      ...getCommandEntries(state),
      ...getGlossaryEntries(catalog),
      ...tools,
    ]);
  return withButtons([
    ...getEntityEntries(state),
    ...getWhyEntries(state),
    ...getChangesEntries(state),
    ...(canAct(state) ? getActionEntries(buildActionScene(instant.objects)) : []),
    ...getLessonEntries(state),
    ...getBranchEntries(state),
    ...getCommandEntries(state),
    ...getPanelEntries(state),
    ...PROGRAMS.flatMap((program) => getFlagEntries(state, program)),
    ...getViewEntries(state),
    ...scenarios,
    ...getGlossaryEntries(catalog),
    ...tools,
  ]);
}

const PENDING_ENTRY: PaletteEntry = {
  id: 'pending',
  group: 'commands',
  title: PENDING_PAGE.title,
  keywords:
    'FailedScheduling Unschedulable Insufficient cpu memory nodes are available dump explain 덤프 펜딩 대기',
  run: ({ navigate }) => navigate(PENDING_PAGE.link),
};

/** The scheduler board's tabs, each with a lesson moment at which it has something to show. */
const BOARD_TABS = [
  {
    tab: 'matrix',
    title: { en: 'Scheduler: what each plugin says', ko: '스케줄러: 플러그인별 판정' },
    keywords: `plugins filtering matrix 필터 ${getPluginNamesForPoint('filter').join(' ')}`,
    lesson: 'feasible',
    at: '10s',
  },
  {
    tab: 'scoring',
    title: {
      en: 'Scheduler: scoring, and a rule of your own',
      ko: '스케줄러: 점수 설정과 직접 쓰는 규칙',
    },
    keywords: `CEL scores plugins weights strategy profiles 가중치 전략 표현식 스코어링 플러그인 ${[...getPluginNamesForPoint('score'), ...SCORING_STRATEGIES].join(' ')}`,
    lesson: 'score',
    at: '10s',
  },
  {
    tab: 'queue',
    title: { en: 'Scheduler: the queue', ko: '스케줄러: 큐' },
    keywords: `back-off backoffQ activeQ gated 백오프 대기열 ${[...getPluginNamesForPoint('preEnqueue'), ...getPluginNamesForPoint('queueSort')].join(' ')}`,
    lesson: 'two-of-six',
    at: '15s',
  },
] as const;

/** Opens the tab in the current run if it has a scheduler, otherwise in the lesson. */
function getBoardEntries({ place, run }: State, catalog: readonly CatalogEntry[]): PaletteEntry[] {
  const hasScheduler = place.page === 'stage' && run?.input.scenario.cluster.kube != null;
  return BOARD_TABS.filter(
    ({ lesson }) => hasScheduler || catalog.some(({ id }) => id === lesson),
  ).map(({ tab, title, keywords, lesson, at }) => ({
    id: `view/board/${tab}`,
    group: 'view',
    title,
    keywords,
    run: ({ store, navigate }) => {
      if (!hasScheduler) return navigate(`/s/${lesson}?t=${at}&free=1&tab=${tab}`);
      showMainPanel(store, 'scheduler');
      changeView(store, { tab });
    },
  }));
}

/** Features that no scenario title mentions, each linked to an example that shows it. */
const FEATURED_VIEWS = [
  {
    name: 'autoscaler',
    title: {
      en: 'Autoscaler (HPA): pods follow the load',
      ko: '오토스케일러(HPA): 부하를 따라가는 파드 수',
    },
    keywords:
      'HorizontalPodAutoscaler horizontal pod autoscaling scale metrics cpu 오토스케일링 자동 확장 스케일',
    example: 'workloads',
    view: 'of=deployment/default/api&f=deployment/default/api',
  },
  {
    name: 'disks',
    title: { en: 'Storage: claims, volumes and disks', ko: '스토리지: 클레임, 볼륨, 디스크' },
    keywords: 'PersistentVolumeClaim PVC PV StorageClass CSI attachment 저장소 퍼시스턴트',
    example: 'provider',
    view: 'p=disks',
  },
  {
    name: 'drain',
    title: { en: 'Drain a node', ko: '노드 비우기(drain)' },
    keywords:
      'kubectl cordon evict eviction disruption budget PodDisruptionBudget PDB 축출 중단 예산',
    example: 'services',
    view: 'p=cluster&f=node/node-a',
  },
] as const;

function getFeaturedEntries(catalog: readonly CatalogEntry[]): PaletteEntry[] {
  return FEATURED_VIEWS.flatMap(({ name, title, keywords, example, view }): PaletteEntry | [] => {
    const exampleEntry = catalog.find(({ id }) => id === example);
    if (exampleEntry === undefined) return [];
    return {
      id: `sight/${name}`,
      group: 'scenarios',
      title,
      detail: exampleEntry.title,
      keywords,
      run: ({ navigate }) => navigate(`/s/${example}?${view}`),
    };
  });
}

/** Typed commands come before search results. */
export function filterPaletteEntries(
  entries: readonly PaletteEntry[],
  query: string,
  state: State,
): readonly PaletteEntry[] {
  // Glossary terms and buttons appear only in search results.
  if (query.trim() === '')
    return entries.filter(({ group }) => group !== 'words' && group !== 'buttons');
  if (/nodes are (?:un)?available|node\(s\) |FailedScheduling .|trigger scale-up/.test(query)) {
    const run: PaletteEntry['run'] = (ctx) => {
      changeView(ctx.store, { handed: { name: '', text: query } });
      PENDING_ENTRY.run(ctx);
    };
    return [{ ...PENDING_ENTRY, run }];
  }
  return [...getTypedEntries(query, state, canAct(state)), ...searchEntries(entries, query)];
}

/** Suggests only queries that would work in the current state. */
export function getExampleQueries(
  entries: readonly PaletteEntry[],
  state: State,
): readonly ExampleQuery[] {
  const { examples, examplesHome } = paletteTexts[state.view.lang];
  const applicable = examples.filter(({ query }) =>
    filterPaletteEntries(entries, query, state).some(
      ({ group }) => group === 'typed' || group === 'actions',
    ),
  );
  return state.place.page === 'stage' ? applicable : [...applicable, ...examplesHome];
}

function canAct(state: State): boolean {
  return state.run !== null && getActionObstacle(state) === 'none';
}

/** The palette title of every keyboard command. */
// biome-ignore format: a table, one line for each command
const COMMAND_TITLES: Readonly<Record<Command, LocalizedText>> = {
  playPause: { en: 'Play or pause', ko: '재생, 일시 정지' },
  stepBack: { en: 'Step back to the previous event', ko: '이전 이벤트로' },
  stepForward: { en: 'Step to the next event', ko: '다음 이벤트로' },
  votes: { en: 'Show or hide the votes', ko: '투표 결과 보이기, 숨기기' },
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
  panel1: { en: 'Go to the picture', ko: '그림으로' },
  maximize: { en: 'Picture only', ko: '그림만 보기' },
  cause: { en: 'Go to the cause', ko: '원인으로' },
  effect: { en: 'Go to the effect', ko: '결과로' },
  why: { en: 'Why did this happen?', ko: '이 이벤트의 원인 보기' },
  undo: { en: 'Undo what you did', ko: '실행 취소' },
  redo: { en: 'Redo what you did', ko: '다시 실행' },
  bookmark: { en: 'Bookmark this moment', ko: '이 순간에 책갈피' },
  marks: { en: 'Bookmarks and breakpoints', ko: '책갈피와 중단점' },
  split: { en: 'Compare: with and without your latest action', ko: '비교: 마지막 동작을 했을 때와 안 했을 때' },
  cutMode: { en: 'Cut the network', ko: '네트워크 끊기' },
  propose: { en: 'Write to etcd', ko: 'etcd에 쓰기' },
  console: { en: 'Terminal: kubectl and etcdctl', ko: '터미널: kubectl과 etcdctl' },
  palette: { en: 'Find', ko: '찾기' },
  share: { en: 'Share this moment', ko: '이 순간 공유' },
  present: { en: 'Present in full screen, or stop', ko: '전체 화면으로 발표, 끝내기' },
  qr: { en: 'QR code of this moment', ko: '이 순간의 QR 코드' },
  depth: { en: 'Back to the lesson', ko: '레슨으로 돌아가기' },
  black: { en: 'Black screen', ko: '검은 화면' },
  speaker: { en: 'Speaker view, with notes and votes', ko: '발표자 화면: 노트와 투표' },
  class: { en: 'Let a class follow on its phones', ko: '학생들이 휴대폰으로 함께 보기' },
  escape: { en: 'Clear the selection', ko: '선택 해제' },
  help: { en: 'Keyboard shortcuts', ko: '단축키' },
};

/** When each command is available in Explore. Unlisted commands always are. */
const COMMAND_CONDITIONS: Readonly<Partial<Record<Command, (state: State) => boolean>>> = {
  // The palette is already open.
  palette: () => false,
  console: hasConsole,
  votes: canShowVotes,
  stepBack: ({ instant }) => instant.eventCount > 0,
  rawBack: ({ instant }) => instant.eventCount > 0,
  start: ({ instant }) => instant.at > 0,
  stepForward: ({ instant }) => instant.at < instant.end.at,
  rawForward: ({ instant }) => instant.at < instant.end.at,
  end: ({ instant }) => instant.at < instant.end.at,
  lessonBack: hasLesson,
  lessonForward: hasLesson,
  cause: (state) => (selectVisibleChain(state)?.path.length ?? 0) > 1,
  effect: (state) => (selectVisibleChain(state)?.downstream.length ?? 0) > 0,
  why: (state) => selectVisibleChain(state) !== null,
  undo: ({ branches }) => branches.past.length > 0,
  redo: ({ branches }) => branches.future.length > 0,
  split: (state) => findComparisonTarget(state) !== null,
  escape: ({ selection }) => selection !== null,
  depth: ({ run }) => run !== null && hasScenes(run.input.scenario),
};

/** The commands that work without a run. */
const GLOBAL_COMMANDS: ReadonlySet<string> = new Set<Command>(['help', 'motion', 'present']);

function getCommandEntries(state: State): PaletteEntry[] {
  const isExplore = state.place.page === 'stage' && state.run !== null;
  return (Object.keys(COMMAND_TITLES) as Command[])
    .filter((command) =>
      isExplore ? (COMMAND_CONDITIONS[command]?.(state) ?? true) : GLOBAL_COMMANDS.has(command),
    )
    .map((command) => ({
      id: `command/${command}`,
      group: 'commands',
      title: COMMAND_TITLES[command],
      shortcutKeys: getCommandKeyCaps(command).map((cap) => adaptKeyCap(cap, state.place.page)),
      run: (ctx) => ctx.runCommand(command),
    }));
}

function hasLesson({ run }: State): boolean {
  return (run?.lesson.steps.length ?? 0) > 0;
}

/** Toggles the optional panels that the run supports. */
function getPanelEntries(state: State): PaletteEntry[] {
  const cluster = state.run?.input.scenario.cluster;
  if (cluster === undefined) return [];
  return PANELS.flatMap(({ name, isAvailable }: Panel<PanelName>): PaletteEntry[] => {
    const paletteEntry = PANEL_ENTRIES[name];
    if (paletteEntry === undefined || !isAvailable(cluster)) return [];
    const isShown = getStagePanel(state)?.name === name;
    if (isShown && name === 'cluster') return [];
    return [
      {
        id: `view/panel/${name}`,
        group: 'view',
        title: isShown ? paletteEntry.close : paletteEntry.open,
        keywords: paletteEntry.keywords,
        run: ({ store }) => showMainPanel(store, isShown ? getHomePanelName(cluster) : name),
      },
    ];
  });
}

/** The entities that exist at the current instant. */
function getEntityEntries({ instant }: State): PaletteEntry[] {
  return listObjectEntries([...instant.objects.values()], buildActionScene(instant.objects)).map(
    ({ id, ...searchFields }) => ({
      id: `entity/${id}`,
      group: 'entities',
      ...searchFields,
      run: ({ select }) => select({ kind: 'entity', id }),
    }),
  );
}

function getChangesEntries({ run }: State): PaletteEntry[] {
  if (!run?.input.scenario.cluster.kube) return [];
  return [
    {
      id: 'changes',
      group: 'commands',
      title: { en: 'What changed?', ko: '무엇이 바뀌었나요?' },
      keywords: 'diff compare moments objects files 차이 비교',
      run: ({ store }) => changeView(store, { manifests: { kind: 'changes' } }),
    },
  ];
}

/** A "Why 0/3?" entry for each workload that is not ready. */
function getWhyEntries({ instant }: State): PaletteEntry[] {
  return [...instant.objects.values()].flatMap((object): PaletteEntry | [] => {
    if (
      (object.kind !== 'workload' && object.kind !== 'listed') ||
      !WORKLOAD_ID_PATTERN.test(object.id)
    )
      return [];
    if (object.kind === 'listed' ? !object.isInTheWay : object.ready >= object.wanted) return [];
    const summary = object.kind === 'listed' ? object.gist : `${object.ready}/${object.wanted}`;
    return {
      id: `why/${object.id}`,
      group: 'commands',
      title: { en: `Why ${summary}?`, ko: `왜 ${summary}일까요?` },
      detail: inBothLanguages(`${object.type} ${object.name}`),
      keywords: 'not ready stuck 이유 원인',
      run({ store, select }) {
        select({ kind: 'entity', id: object.id });
        askWhy(store, object.id);
      },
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
    detail: { en: 'Option of the controller-manager', ko: '컨트롤러 매니저의 옵션' },
  },
] as const;

/** Each entry opens the flag's field on the selected replica's card, or on the first replica's. */
function getFlagEntries(
  { run, selection }: State,
  { kind, flags, detail }: (typeof PROGRAMS)[number],
): PaletteEntry[] {
  const ids = run?.input.scenario.cluster.kube?.[kind].names.map((name) => `${kind}/${name}`);
  const id =
    ids?.find((candidate) => selection?.kind === 'entity' && selection.id === candidate) ??
    ids?.[0];
  if (id === undefined) return [];
  return flags.map((setting) => ({
    id: `view/flag/${setting}`,
    group: 'view',
    title: inBothLanguages(`--${setting}`),
    detail,
    keywords: `${kind} flags options switches 플래그 스위치`,
    run: ({ store, select }) => {
      changeView(store, { setting, dock: 'inspect' });
      select({ kind: 'entity', id });
    },
  }));
}

/** Lists steps only up to an open question. */
function getLessonEntries(state: State): PaletteEntry[] {
  const { run } = state;
  if (run === null || getUserActions(state).length > 0) return [];
  const horizon = getQuestionHorizon(state) ?? Number.POSITIVE_INFINITY;
  return run.input.scenario.lesson.flatMap((step, index) => {
    const resolved = run.lesson.steps[index];
    if (resolved === undefined || resolved.at === null || resolved.at > horizon) return [];
    const text = chooseVariant(step, resolved.facts)?.text ?? { en: '', ko: '' };
    const { number } = getStepPosition(run.input.scenario, index);
    return {
      id: `lesson/${index}`,
      group: 'lesson' as const,
      title: { en: `Step ${number}`, ko: `${number}단계` },
      detail: {
        en: toPlainText(renderNarration(text.en, resolved.facts, 'en')),
        ko: toPlainText(renderNarration(text.ko, resolved.facts, 'ko')),
      },
      keywords: `${formatRunTime(resolved.at)} lesson 레슨`,
      run: ({ session }) => session.goToLessonStep(index),
    } satisfies PaletteEntry;
  });
}

function getBranchEntries({ branches, run }: State): PaletteEntry[] {
  if (run === null) return [];
  const current = getCurrentBranch(branches);
  return branches.list
    .filter((branch) => branch !== current)
    .map(({ name, label }) => ({
      id: `branch/${name}`,
      group: 'branches',
      title: { en: `Switch to branch ${name}`, ko: `분기 ${name} 보기` },
      ...(label !== '' && { detail: inBothLanguages(label) }),
      keywords: 'branch 분기 갈래',
      run: ({ session }) => void session.switchBranch(name),
    }));
}

const THEME_TITLES: Readonly<Record<Theme, LocalizedText>> = {
  light: { en: 'Theme: light', ko: '테마: 밝게' },
  dark: { en: 'Theme: dark', ko: '테마: 어둡게' },
  projector: { en: 'Theme: projector', ko: '테마: 프로젝터' },
};
const LANGUAGE_TITLES: Readonly<Record<Lang, string>> = {
  en: 'Language: English',
  ko: '언어: 한국어',
};

/** Theme, language and speed entries. The current values are omitted. */
function getViewEntries({ view, run }: State): PaletteEntry[] {
  const createEntry = (
    id: string,
    title: LocalizedText,
    keywords: string,
    changes: Partial<View>,
  ): PaletteEntry => ({
    id: `view/${id}`,
    group: 'view',
    title,
    keywords,
    run: ({ store }) => changeView(store, changes),
  });
  const openFileEntry: PaletteEntry = {
    id: 'open',
    group: 'commands',
    title: { en: 'Open a file…', ko: '파일 열기…' },
    keywords: 'scenario yaml link paste 시나리오 링크 붙여 넣기',
    run: ({ store }) => changeView(store, { incoming: { name: '', text: '' } }),
  };
  return [
    openFileEntry,
    ...(Object.keys(THEME_TITLES) as Theme[])
      .filter((theme) => theme !== view.theme)
      .map((theme) => createEntry(`theme/${theme}`, THEME_TITLES[theme], 'theme', { theme })),
    ...(Object.keys(LANGUAGE_TITLES) as Lang[])
      .filter((lang) => lang !== view.lang)
      .map((lang) =>
        createEntry(
          `lang/${lang}`,
          inBothLanguages(LANGUAGE_TITLES[lang]),
          'language 언어 Korean 영어',
          { lang },
        ),
      ),
    createEntry(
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
            createEntry('lesson', { en: 'Follow the lesson', ko: '레슨 따라가기' }, 'lesson mode', {
              free: false,
            }),
          ]
        : [
            createEntry(
              'free',
              { en: 'Explore freely, without the lesson', ko: '레슨 없이 자유롭게 보기' },
              'free mode 자유',
              { free: true },
            ),
          ]),
    ...PLAYBACK_RATES.filter((rate) => run !== null && rate !== view.rate).map((rate) => {
      const title =
        rate === 'events'
          ? { en: 'Rate: event by event', ko: '속도: 이벤트별' }
          : { en: `Rate ${rate}×`, ko: `속도 ${rate}×` };
      return createEntry(`rate/${rate}`, title, `rate speed pace ${rate}x`, { rate });
    }),
  ];
}
