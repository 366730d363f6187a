/**
 * The user's view settings and UI state. They outlive a scenario, except for the speed, the table
 * view and choices within panels.
 */

import { getOtherLang, type Lang } from '../i18n/text';
import type { PlaybackRate } from '../player/playbackRate';
import type { RunningTalk } from '../protocols/talk';
import type { Theme } from '../protocols/theme';
import type { Problem } from '../scenario/format/types';
import type { EditorRequest } from '../sim/clients/kubectl/types';
import type { Pace } from './commandSteps';

/** `why` is there only while it is open or has a question. */
export const DOCK_TABS = [
  'statechart',
  'failures',
  'terminal',
  'activity',
  'inspect',
  'why',
] as const;
export type DockTab = (typeof DOCK_TABS)[number];

export interface View {
  readonly lang: Lang;
  /** Also show a scenario's texts in the other language. */
  readonly bothLanguages: boolean;
  readonly theme: Theme;
  readonly pace: Pace;
  readonly rate: PlaybackRate;
  /** Skip quickly through long periods without events. */
  readonly compress: boolean;
  readonly reducedMotion: boolean;
  readonly tableView: boolean;
  /** The active tab of a panel that has several. An unknown value selects the first. */
  readonly tab: string;
  /**
   * The request shown in the pipeline ('' for the newest), and the API server option under which it
   * is replayed.
   */
  readonly request: string;
  readonly option: string;
  /** The controller and object that a component's tabs share, and the selection when they were chosen. */
  readonly chartChoice?: Readonly<Record<'owner' | 'chart' | 'key' | 'selection', string>> | null;
  /** What the Failures tab shows, as the link parameter `failures` has it; '' for its start. */
  readonly failures: string;
  /** Only the failure table's store has it: the open cell's outage, or null without a cell. */
  readonly outage?: { readonly at: number; readonly isAsked: boolean } | null;
  /** Only in that store too: the map does not tell which components run. */
  readonly hidesComponentStates?: boolean;
  /** The field to reveal on an API server's card: a flag's name or `tokens`; '' for none. */
  readonly setting: string;
  /** The key of the handle that a search result points at. */
  readonly pointedHandle?: string | null;
  /** The dock's tab. Null means automatic; see `getDockTab`. */
  readonly dock: DockTab | null;
  /** The open menu of the stage. */
  readonly actionMenu: 'change' | 'break' | null;
  readonly keysOpen: boolean;
  readonly paletteOpen: boolean;
  /** What was typed before the palette had its field. */
  readonly paletteKeys?: string;
  /** A file type opens the dialog at the export of that type. */
  readonly shareOpen: boolean | 'svg' | 'csv' | 'jsonl' | 'print' | 'film' | 'yaml';
  /** Whether the offline and classroom file dialog is open. */
  readonly offlineOpen: boolean;
  /** Whether the dialog that exports and imports progress is open. */
  readonly progressOpen: boolean;
  /** Whether the Find dialog is open. `lesson` opens it with the goal from the lesson's summary. */
  readonly findOpen: boolean | 'lesson';
  /** The id of the scenario in which the last search was started. */
  readonly searchedIn: string;
  /** A new version is cached in this browser, and the user has not postponed it. */
  readonly hasNewVersion: boolean;
  /** The input for the Open dialog; null if it is closed. */
  readonly incoming: IncomingInput | null;
  /** What the manifests dialog is open for; null if it is closed. */
  readonly manifests: ManifestsRequest | null;
  /**
   * Input being handed to another page: a dump or scheduler message to the Pending tool, files to
   * _Your own app_, or a scenario to the builder (empty text means a new lesson or, with the name `lab`, a new lab).
   */
  readonly handed: IncomingInput | null;
  /** The source text of the current run; '' if it did not come from text. */
  readonly source: string;
  /** The text of the draft that the builder last ran. */
  readonly built: string | null;
  /** Whether the bookmarks and breakpoints panel is open. */
  readonly marksOpen: boolean;
  /** Whether the bar shows the timeline. Null means automatic; see `showsTimeline`. */
  readonly timelineOpen: boolean | null;
  /** Whether the form for a write to etcd is open. */
  readonly proposing: boolean;
  /**
   * A line to put into the console's input, which takes the focus. '' only focuses it; null does
   * nothing.
   */
  readonly consoleLine: string | null;
  /** The dock is hidden. */
  readonly maximized: boolean;
  /** Whether single-key shortcuts are enabled. */
  readonly letterKeys: boolean;
  /** The partition being drawn in the network editor, or null. */
  readonly cutting: PartitionDraft | null;
  /** Free mode: no narration, questions or hidden future. */
  readonly free: boolean;
  /** Whether the first-visit hint is shown. */
  readonly hint: boolean;
  /** The screen is blacked out, so that the class looks at the presenter. */
  readonly isBlack: boolean;
  /**
   * The window's role: `own` is a normal window, `speaker` the speaker view, `mirror` the copy of
   * the projector inside it, `follower` a student's phone, and `embed` an iframe in another page.
   */
  readonly role: 'own' | 'speaker' | 'mirror' | 'follower' | 'embed';
  /**
   * `joined` if other windows follow this one; `speaker` or `class` while the speaker view or the
   * class dialog is requested; otherwise null.
   */
  readonly classroom: 'joined' | 'speaker' | 'class' | null;
  /** The page's URL for the class, if it differs from this window's; otherwise ''. */
  readonly pageForAll: string;
  /** A presenter controls navigation in this window. */
  readonly isLed: boolean;
  /** The page that embeds this one has stopped the run, so it does not start by itself. */
  readonly isPausedByHost: boolean;
  /** In presentation mode, the theme to restore afterward; otherwise null. */
  readonly presenting: Theme | null;
  /** Whether the full-screen QR code is shown. */
  readonly qrOpen: boolean;
  /** By scenario id, the URL hash of the page that led to it, for Back. */
  readonly ledFrom: Readonly<Record<string, string>>;
  readonly talk: RunningTalk | null;
  /** The projector shows the class's votes. */
  readonly votesOpen: boolean;
  /** The stage is opening for a comparison that has yet to begin. */
  readonly awaitsComparison: boolean;
  /**
   * The poll of any activity but a lesson, whose poll follows from its step. The messages between
   * windows and `window.orrery` fix this name and the next.
   */
  readonly levelPoll: PublishedPoll | null;
  /** On a phone that follows a class, the option of that poll that the student has voted for. */
  readonly levelVote: { readonly poll: string; readonly option: number } | null;
}

/** An activity's question as the presenter's windows share it. The speaker view has no activity. */
export interface PublishedPoll {
  /** The activity's position; '' if no question waits. */
  readonly id: string;
  /** The fragment of a link to the activity at that position. */
  readonly link: string;
  readonly question: string;
  readonly options: readonly string[];
  /** For the speaker view, the index of the right option, and a reason for each option. */
  readonly answer?: number | undefined;
  readonly reasons?: readonly string[] | undefined;
}

/** The user's settings. Only the page's store holds them, and a nested store reads them there. */
export const SETTING_KEYS = [
  'lang',
  'bothLanguages',
  'theme',
  'reducedMotion',
  'letterKeys',
  'pace',
] as const;

/** A lab also takes part in the page's presentation. */
export const LAB_PAGE_KEYS = [...SETTING_KEYS, 'talk', 'presenting', 'isBlack'] as const;

export function pickView(view: View, keys: readonly (keyof View)[]): Partial<View> {
  return Object.fromEntries(keys.map((key) => [key, view[key]]));
}

export const DIALOGS_CLOSED = {
  keysOpen: false,
  paletteOpen: false,
  shareOpen: false,
  offlineOpen: false,
  progressOpen: false,
  findOpen: false,
  qrOpen: false,
  incoming: null,
  manifests: null,
} as const;

/** A document or link that the user dropped, pasted or chose. */
export interface IncomingInput {
  /** The file's name; '' for pasted text or no input yet. */
  readonly name: string;
  readonly text: string;
  /** All files and folders of one drop. `name` and `text` are those of the first. */
  readonly files?: readonly (File | FileSystemEntry)[];
  /** Set if the first file is too large to be anything but a dump. `text` is then only its start. */
  readonly largeFile?: File;
  /** Why the first file cannot be read as text. */
  readonly problem?: Problem;
}

export type ManifestsRequest =
  | { readonly kind: 'apply'; readonly arrived?: IncomingInput }
  | { readonly kind: 'edit'; readonly line: string }
  | {
      readonly kind: 'file';
      /** The dialog's title. */
      readonly line: string;
      readonly file: EditorRequest;
      /** `saved` is null if nothing was written. */
      readonly onClose: (saved: string | null) => void;
    }
  /** The objects and files that differ between two moments. */
  | { readonly kind: 'changes' }
  /** One object's YAML, with the write that set each field. */
  | { readonly kind: 'export'; readonly id: string };

export const DEFAULT_VIEW: View = {
  lang: 'en',
  bothLanguages: false,
  theme: 'light',
  pace: 'steps',
  rate: 1,
  compress: true,
  reducedMotion: false,
  tableView: false,
  tab: '',
  request: '',
  option: '',
  failures: '',
  setting: '',
  dock: null,
  actionMenu: null,
  keysOpen: false,
  paletteOpen: false,
  shareOpen: false,
  offlineOpen: false,
  progressOpen: false,
  findOpen: false,
  hasNewVersion: false,
  incoming: null,
  manifests: null,
  handed: null,
  source: '',
  built: null,
  marksOpen: false,
  timelineOpen: null,
  proposing: false,
  consoleLine: null,
  maximized: false,
  letterKeys: true,
  cutting: null,
  free: false,
  hint: false,
  isBlack: false,
  role: 'own',
  classroom: null,
  pageForAll: '',
  isLed: false,
  isPausedByHost: false,
  presenting: null,
  qrOpen: false,
  ledFrom: {},
  talk: null,
  votesOpen: false,
  awaitsComparison: false,
  levelPoll: null,
  levelVote: null,
  searchedIn: '',
};

/** A network partition being drawn by line, by lasso, or member by member. */
export interface PartitionDraft {
  /** The short names of the members to separate from the rest. */
  readonly group: readonly string[];
  /** The sides of earlier cuts that take effect together with this one. */
  readonly sides?: readonly (readonly string[])[];
  /** The last stroke separated no members. */
  readonly missed?: boolean;
  /** Cut only the messages that the group sends. */
  readonly oneWay?: boolean;
}

export const THEMES: readonly Theme[] = ['light', 'dark', 'projector'];

/** Starts presentation mode with the projector theme, or ends it. */
export function togglePresenting({ presenting, theme }: View): Partial<View> {
  return presenting === null
    ? { presenting: theme, theme: 'projector' }
    : { presenting: null, theme: presenting };
}

/** Whether a class looks at the page. A talk that a student plays alone looks as usual. */
export function isPresented({ talk, presenting }: View): boolean {
  return presenting !== null || (talk !== null && talk.alone === undefined);
}

/**
 * Whether the window shows a presenter's talk or follows a presenter. It then neither uses nor
 * changes the work and progress that this browser has saved.
 */
export function ignoresSavedWork({ talk, role, isLed }: View): boolean {
  return talk ? !talk.alone : isLed || role === 'speaker' || role === 'mirror';
}

/**
 * Returns the second language to show a text in, or null if that is off or both texts are the same.
 */
export function getSecondLang(
  { lang, bothLanguages }: Pick<View, 'lang' | 'bothLanguages'>,
  text: Readonly<Record<Lang, string>> | null | undefined,
): Lang | null {
  return bothLanguages && text?.en !== text?.ko ? getOtherLang(lang) : null;
}
