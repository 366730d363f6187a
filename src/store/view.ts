/** How the viewer wants to see it. Outlives a scenario; only rate, table view and choices within panels start anew. */

import type { Lang } from '../i18n/text';
import type { Rate } from '../player/pace';

export type Theme = 'light' | 'dark' | 'projector';

export interface View {
  readonly lang: Lang;
  /** What a scenario says stands there in the other language as well. */
  readonly bothLanguages: boolean;
  readonly theme: Theme;
  readonly rate: Rate;
  /** Long stretches without events pass quickly. */
  readonly compress: boolean;
  readonly reducedMotion: boolean;
  readonly tableView: boolean;
  /** The view in front, of a panel that has several; one that it does not have stands for its first. */
  readonly tab: string;
  /** The request in the pipeline ('' = the newest), and the option under which it is shown a second time. */
  readonly request: string;
  readonly option: string;
  /** What was asked for on an API server's card: a flag's name, or `tokens`; '' = nothing. */
  readonly setting: string;
  /** null = what the width of the window suggests: a column when it fits, else closed. */
  readonly inspectorOpen: boolean | null;
  readonly keysOpen: boolean;
  readonly paletteOpen: boolean;
  /** A kind of file = it opens where that can be taken along. */
  readonly shareOpen: boolean | 'svg' | 'csv' | 'jsonl' | 'print' | 'film';
  /** The dialog with the classroom file is open. */
  readonly offlineOpen: boolean;
  /** The dialog that searches for a run is open; `lesson` = with the question of the lesson's closing. */
  readonly findOpen: boolean | 'lesson';
  /** Id of the scenario from which a search was begun last. */
  readonly searchedIn: string;
  /** One is stored in this browser, and the viewer has not put it off. */
  readonly hasNewVersion: boolean;
  /** The dialog that opens files is open, with what arrived; null = it is closed. */
  readonly incoming: Incoming | null;
  /** The dialog for manifests is open, and what for. */
  readonly manifests: ManifestsWish | null;
  /** A dump or a scheduler's message on its way to the tool that explains it, or a scenario to the builder (no text = a new lesson). */
  readonly handed: Incoming | null;
  /** The file or text that the run on the stage was read from; '' = it came in another way. */
  readonly source: string;
  /** The draft that the builder has run last. */
  readonly built: string | null;
  /** The why sentence stands under the chain. */
  readonly whyOpen: boolean;
  /** The list of bookmarks and conditions to pause at is open. */
  readonly marksOpen: boolean;
  /** The field for a write to etcd is open. */
  readonly proposing: boolean;
  /** null = where the run asks for it (`isConsoleOpen`). */
  readonly consoleOpen: boolean | null;
  /** On its way into the console's field, which takes the focus; '' = only that, null = nothing. */
  readonly consoleLine: string | null;
  /** The row of branches is asked for, even if there is only one. */
  readonly branchesOpen: boolean;
  /** The first panel has the stage to itself. */
  readonly maximized: boolean;
  /** Keys that print something do something. */
  readonly letterKeys: boolean;
  /** The network panel is on the stage; null = where the scenario names it. */
  readonly networkOpen: boolean | null;
  /** What a drag, a tap or an arrow does in the network editor. */
  readonly cutting: Cutting | null;
  /** Without the lesson: nothing is told, asked or sealed. */
  readonly free: boolean;
  /** The first-visit line is still of use. */
  readonly hint: boolean;
  /** The screen is black, so that the class looks at whoever speaks. */
  readonly isBlack: boolean;
  /** What this window is in a class: the presenter's `speaker` view, the `mirror` of the wall in it, or a `follower`'s phone. `embed` = a frame in somebody's page. */
  readonly role: 'own' | 'speaker' | 'mirror' | 'follower' | 'embed';
  /** Others look at what it shows, or are asked for just now: the `speaker` view, or a `class`. null = nobody. */
  readonly classroom: 'joined' | 'speaker' | 'class' | null;
  /** Where the class finds this page, if not where this window does; '' = there. */
  readonly pageForAll: string;
  /** A presenter turns the pages. */
  readonly isLed: boolean;
  /** While one presents: the theme to which one returns afterwards; else null. */
  readonly presenting: Theme | null;
  /** The code of this moment's link fills the screen. */
  readonly qrOpen: boolean;
  /** By lesson: the address of the end from which Next has led into it. */
  readonly ledFrom: Readonly<Record<string, string>>;
}

/** No dialog. */
export const nothingOpen = {
  keysOpen: false,
  paletteOpen: false,
  shareOpen: false,
  offlineOpen: false,
  findOpen: false,
  qrOpen: false,
  incoming: null,
  manifests: null,
} as const;

/** Somebody's document or link. */
export interface Incoming {
  /** The file's; '' = it was pasted or is yet to come. */
  readonly name: string;
  readonly text: string;
  /** All files and folders that came together; name and text are those of the first. */
  readonly files?: readonly (File | FileSystemEntry)[];
}

export type ManifestsWish =
  | { readonly kind: 'apply'; readonly arrived?: Incoming }
  | { readonly kind: 'edit'; readonly line: string }
  /** Without an object's `id` it is the cluster. */
  | { readonly kind: 'export'; readonly id?: string };

export const defaultView: View = {
  lang: 'en',
  bothLanguages: false,
  theme: 'light',
  rate: 1,
  compress: true,
  reducedMotion: false,
  tableView: false,
  tab: '',
  request: '',
  option: '',
  setting: '',
  inspectorOpen: null,
  keysOpen: false,
  paletteOpen: false,
  shareOpen: false,
  offlineOpen: false,
  findOpen: false,
  hasNewVersion: false,
  incoming: null,
  manifests: null,
  handed: null,
  source: '',
  built: null,
  whyOpen: false,
  marksOpen: false,
  proposing: false,
  consoleOpen: null,
  consoleLine: null,
  branchesOpen: false,
  maximized: false,
  letterKeys: true,
  networkOpen: null,
  cutting: null,
  free: false,
  hint: false,
  isBlack: false,
  role: 'own',
  classroom: null,
  pageForAll: '',
  isLed: false,
  presenting: null,
  qrOpen: false,
  ledFrom: {},
  searchedIn: '',
};

/** How a cut is being made: by a line, by a lasso, or member by member. */
export interface Cutting {
  readonly tool: 'line' | 'lasso' | 'tap';
  /** Short names of the members that shall be parted from the others. */
  readonly group: readonly string[];
  /** The last stroke parted nobody. */
  readonly missed?: boolean;
  /** Only what the group sends is to be cut. */
  readonly oneWay?: boolean;
}

const themes: readonly Theme[] = ['light', 'dark', 'projector'];
export function nextTheme(theme: Theme): Theme {
  return themes[(themes.indexOf(theme) + 1) % themes.length] ?? 'light';
}

/** Begins to present, in the projector's look, or ends it. */
export function togglePresenting({ presenting, theme }: View): Partial<View> {
  return presenting === null
    ? { presenting: theme, theme: 'projector' }
    : { presenting: null, theme: presenting };
}

export function otherLang(lang: Lang): Lang {
  return lang === 'en' ? 'ko' : 'en';
}

/** The language in which a text stands a second time; null = nobody asked for that, or it would be the same words. */
export function secondLang(
  { lang, bothLanguages }: Pick<View, 'lang' | 'bothLanguages'>,
  text: Readonly<Record<Lang, string>> | null | undefined,
): Lang | null {
  return bothLanguages && text?.en !== text?.ko ? otherLang(lang) : null;
}
