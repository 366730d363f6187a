/**
 * Makes the buttons of the header, Share, the stage's bar and the instructors' page searchable by
 * their labels, from any page.
 */

import { LECTURE_CUTS } from '../../../content/first-hour/firstHour';
import type { Command } from '../../../hooks/keymap';
import { en } from '../../../i18n/en';
import { ko } from '../../../i18n/ko';
import type { Lang, LocalizedText } from '../../../i18n/text';
import { PANELS } from '../../../scenario/format/panels';
import { FIND_DIALOG, INSTRUCTORS_PAGE } from '../../../store/appLocation';
import { changeView } from '../../../store/store';
import type { View } from '../../../store/view';
import { licenseTitles } from '../../session/licenses/useLicenses';
import { offlineTexts } from '../../session/offline/offlineTexts';
import { headerTexts } from '../../stage/headerTexts';
import { workspaceTexts } from '../../stage/texts';
import { talkTexts } from '../../teaching/talk/talkTexts';
import { releaseTexts } from '../../tools/releases/texts';
import { shareTexts } from '../../tools/share/texts';
import { timelineTexts } from '../../tools/timeline/texts';
import { instructorTexts } from '../instructors/instructorTexts';
import { openClusterRun, openShare, openStage, showOnStage, showPicture } from './openRun';
import type { PaletteEntry } from './paletteEntry';

interface Button {
  /** If the page has an entry of this id, the labels lead to that one. */
  readonly id: string;
  /** The first is the title. Several buttons can do the same. */
  readonly labels: readonly [LocalizedText, ...LocalizedText[]];
  /** The default says where the button is. */
  readonly detail?: LocalizedText;
  /** Absent if every page has the entry. */
  readonly run?: PaletteEntry['run'];
}

type StartId = keyof typeof releaseTexts.en.starts;

function readLabels<Tables extends Readonly<Record<Lang, unknown>>>(tables: Tables) {
  return (read: (texts: Tables[Lang]) => string): LocalizedText => ({
    en: read(tables.en),
    ko: read(tables.ko),
  });
}

const app = readLabels({ en, ko });
const menu = readLabels(headerTexts);
const stage = readLabels(workspaceTexts);
const share = readLabels(shareTexts);
const bar = readLabels(timelineTexts);
const instructors = readLabels(instructorTexts);
const chip = readLabels(releaseTexts);
const offline = readLabels(offlineTexts);
const talk = readLabels(talkTexts);

const show =
  (changes: Partial<View>): PaletteEntry['run'] =>
  (context) =>
    void showOnStage(context, changes);
const showShare =
  (page: View['shareOpen']): PaletteEntry['run'] =>
  (context) =>
    void openShare(context, page);
const press =
  (command: Command): PaletteEntry['run'] =>
  (context) =>
    void openStage(context).then(() => context.runCommand(command));
/** For a control that search cannot operate, or that has nothing to act on yet. */
const focusBar: PaletteEntry['run'] = (context) =>
  void openStage(context).then(() => document.getElementById('timeline')?.focus());

const AT_THE_VERSION: LocalizedText = {
  en: 'Press the Kubernetes version in the header',
  ko: '상단의 쿠버네티스 버전을 누르세요',
};
const START_LABELS = (Object.keys(releaseTexts.en.starts) as StartId[]).map((id) =>
  chip((it) => it.starts[id]),
);
const AFTER_A_CHANGE: LocalizedText = {
  en: 'In the bar under the picture, once you have changed something',
  ko: '클러스터를 바꾼 뒤에 그림 아래 막대에서 쓸 수 있어요',
};

// biome-ignore format: a table, one line for each button
const HEADER_BUTTONS: readonly Button[] = [
  { id: 'classroom-file', labels: [menu((it) => it.classroom), share((it) => it.classroom), instructors((it) => it.offline), offline((it) => it.readiness.not)] },
  { id: 'licenses', labels: [readLabels(licenseTitles)((it) => it.title)], detail: menu((it) => it.keys), run: ({ store }) => changeView(store, { keysOpen: true }) },
  { id: 'cluster', labels: [chip((it) => it.cluster), chip((it) => it.startOn), chip((it) => it.compare), ...START_LABELS], detail: AT_THE_VERSION, run: (context) => void openClusterRun(context) },
  { id: 'find-run', labels: [FIND_DIALOG.title] },
  { id: 'command/present', labels: [stage((it) => it.present), stage((it) => it.stopPresenting)] },
  { id: 'command/speaker', labels: [stage((it) => it.speaker)], run: press('speaker') },
  { id: 'command/class', labels: [stage((it) => it.class)], run: show({ classroom: 'class' }) },
  { id: 'command/qr', labels: [stage((it) => it.qr)], run: show({ qrOpen: true }) },
  { id: 'save/print', labels: [stage((it) => it.handout)] },
  { id: 'command/marks', labels: [app((it) => it['keys.marks'])], run: show({ marksOpen: true }) },
  { id: 'command/table', labels: [stage((it) => it.tableView)], run: show({ tableView: true }) },
  { id: 'command/maximize', labels: [stage((it) => it.maximized)], run: show({ maximized: true }) },
  { id: 'dock', labels: [stage((it) => it.showDock)], run: show({ dock: 'activity', maximized: false }) },
  { id: 'objects', labels: [stage((it) => it.objects)], run: show({ dock: 'inspect', maximized: false }) },
];

// biome-ignore format: a table, one line for each button
const SHARE_BUTTONS: readonly Button[] = [
  { id: 'command/share', labels: [share((it) => it.button)], run: showShare(true) },
  { id: 'link', labels: [share((it) => it.copy), share((it) => it.markdown), share((it) => it.options)], run: showShare(true) },
  { id: 'embed', labels: [share((it) => it.pages.embed), share((it) => it.iframe), share((it) => it.copyAddress)], run: showShare(true) },
  { id: 'talk', labels: [talk((it) => it.addToTalk)], run: showShare(true) },
  { id: 'files', labels: [share((it) => it.pages.files), stage((it) => it.export)], run: showShare('svg') },
  { id: 'scenario', labels: [share((it) => it.scenarioFile), share((it) => it.download)], run: showShare('svg') },
  { id: 'save/film', labels: [share((it) => it.pages.video)] },
  { id: 'fork', labels: [share((it) => it.fork)], run: showShare('svg') },
];

// biome-ignore format: a table, one line for each button
const BAR_BUTTONS: readonly Button[] = [
  { id: 'command/playPause', labels: [bar((it) => it.play), bar((it) => it.pause)], run: press('playPause') },
  { id: 'command/stepBack', labels: [bar((it) => it.previous)], run: press('stepBack') },
  { id: 'command/stepForward', labels: [bar((it) => it.next)], run: press('stepForward') },
  { id: 'speed', labels: [bar((it) => it.rate)], run: focusBar },
  { id: 'command/split', labels: [stage((it) => it.compare)], detail: AFTER_A_CHANGE, run: focusBar },
  { id: 'command/undo', labels: [stage((it) => it.undo)], detail: AFTER_A_CHANGE, run: focusBar },
  { id: 'steps', labels: [bar((it) => it.allSteps)], detail: AFTER_A_CHANGE, run: focusBar },
  { id: 'restart', labels: [stage((it) => it.startAgain)], run: (context) => void openStage(context).then(() => context.session.returnToOriginalRun()) },
  { id: 'command/console', labels: [stage((it) => it.openTerminal)], run: show({ dock: 'terminal', maximized: false }) },
  { id: 'timeline', labels: [bar((it) => it.timeline)], run: show({ timelineOpen: true }) },
  { id: 'change', labels: [stage((it) => it.actionMenus.change)], run: show({ actionMenu: 'change' }) },
  { id: 'break', labels: [stage((it) => it.actionMenus.break)], run: show({ actionMenu: 'break' }) },
  { id: 'steps-pace', labels: [bar((it) => it.paces.steps)], run: show({ pace: 'steps' }) },
  { id: 'real-pace', labels: [bar((it) => it.paces.real)], run: show({ pace: 'real' }) },
];

/** The bar's menu leads to these pictures of a cluster. */
const PICTURE_BUTTONS = PANELS.filter(({ name }) =>
  ['cluster', 'machines', 'placement', 'charts', 'network'].includes(name),
).map(
  ({ name, title }): Button => ({
    id: `view/panel/${name}`,
    labels: [title],
    run: (context) => void showPicture(context, name),
  }),
);

const INSTRUCTOR_BUTTONS: readonly Button[] = [
  { id: 'open', labels: [instructors((it) => it.handout)] },
  ...LECTURE_CUTS.map(
    ({ minutes, link }): Button => ({
      id: `lecture-${minutes}`,
      labels: [instructors((it) => it.lectureLength(minutes))],
      run: ({ navigate }) => navigate(link),
    }),
  ),
];

const BUTTONS = [
  { where: stage((it) => it.more), buttons: HEADER_BUTTONS },
  { where: share((it) => it.button), buttons: SHARE_BUTTONS },
  {
    where: { en: 'The bar under the picture', ko: '그림 아래 막대' },
    buttons: [...BAR_BUTTONS, ...PICTURE_BUTTONS],
  },
  { where: INSTRUCTORS_PAGE.title, buttons: INSTRUCTOR_BUTTONS },
].flatMap(({ where, buttons }) => buttons.map((button) => ({ detail: where, ...button })));

/** Gives each button's labels to its entry, and adds an entry for each button that has none. */
export function withButtons(entries: readonly PaletteEntry[]): PaletteEntry[] {
  const labeled = entries.map((entry) => {
    const button = BUTTONS.find(({ id }) => id === entry.id);
    return button
      ? { ...entry, firstFor: [...(entry.firstFor ?? []), ...listWords(button)] }
      : entry;
  });
  const added = BUTTONS.flatMap(({ run, ...button }): PaletteEntry | [] => {
    const { id, labels, detail } = button;
    if (run === undefined || entries.some((entry) => entry.id === id)) return [];
    return {
      id: `button/${id}`,
      group: 'buttons',
      title: labels[0],
      detail,
      firstFor: listWords(button),
      run,
    };
  });
  return [...labeled, ...added];
}

function listWords({ labels }: Button): string[] {
  return labels.flatMap((label) => [label.en, label.ko]);
}
