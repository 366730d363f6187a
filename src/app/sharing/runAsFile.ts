import { writtenDuration } from '../../components/values';
import type { Lang } from '../../i18n/text';
import { endOf } from '../../scenario/runEnd';
import type { RunInput } from '../../scenario/types';
import { BUILDER } from '../../store/place';
import type { Library } from '../../store/services/library';
import { changeView, type Store } from '../../store/store';
import { later } from '../../ui/later';
import { texts } from './texts';

const writer = later(() => import('../../scenario/savedFile'));
const reader = later(() => import('../../scenario/yaml'));

/** The scenario on the stage as a document; `withChanges` = with what was done in its branch. */
export async function fileOfRun(
  store: Store,
  library: Library,
  withChanges: boolean,
): Promise<string> {
  const { place, run, view } = store.getState();
  if (!('route' in place) || run === null) throw new Error('there is no run');
  const { route } = place;
  const source =
    route.kind === 'scenario'
      ? await library.text(route.id)
      : await asWritten(route.document as object, view.source);
  if (source === null) throw new Error(`there is no scenario ${run.input.scenario.id}`);
  return fileWith(source, { ...run.input, ...(!withChanges && { actions: [] }) }, view.lang);
}

/** `source` = the text or the document that the run was made of. */
export async function fileWith(
  source: string | object,
  { scenario, seed, actions }: RunInput,
  lang: Lang,
): Promise<string> {
  const { withActions } = await writer();
  const comment = texts[lang].comment(actions.length);
  // Lines of the console have made the run longer.
  const end = endOf(scenario, actions);
  const fields = end > scenario.until ? { until: writtenDuration(Math.ceil(end / 1e6) * 1e6) } : {};
  return withActions(source, { seed, actions, comment, fields });
}

/** A link has no comments; the text that it was made from has, if that is still here. */
async function asWritten(document: object, text: string): Promise<string | object> {
  if (text === '') return document;
  const parsed = (await reader()).parseScenario(text);
  const isSame =
    'document' in parsed && JSON.stringify(parsed.document) === JSON.stringify(document);
  return isSame ? text : document;
}

/** The same document as a new draft in the builder. */
export async function fork(store: Store, library: Library, withChanges: boolean): Promise<void> {
  const text = await fileOfRun(store, library, withChanges);
  changeView(store, { handed: { name: '', text } });
  window.location.hash = BUILDER.link;
}
