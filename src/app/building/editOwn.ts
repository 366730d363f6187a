import { withActions } from '../../scenario/savedFile';
import { parseScenario } from '../../scenario/yaml';
import { BUILDER } from '../../store/place';
import { changeView, type Store } from '../../store/store';
import { readShelf, useDrafts } from './drafts';

/**
 * Opens the document on the stage in the builder. A link has no comments, so it is the file or the draft that says the
 * same, where there is one; what was done in the run is offered there.
 */
export function editOwn(store: Store): void {
  const { place, run, view } = store.getState();
  if (!('route' in place) || place.route.kind !== 'custom') return;
  const document = place.route.document as { readonly seed?: number };
  const said = inOneOrder(document);
  readShelf();
  const text =
    [view.source, ...useDrafts.getState().all.values()].find((one) => {
      const parsed = parseScenario(one);
      return 'document' in parsed && inOneOrder(parsed.document) === said;
    }) ?? withActions(document, { seed: document.seed ?? 1, actions: [], comment: '' });
  useDrafts.setState({ ran: run && { text, input: run.input } });
  changeView(store, { handed: { name: '', text } });
  window.location.hash = BUILDER.link;
}

/** A link sorts the keys. */
function inOneOrder(document: object): string {
  return JSON.stringify(document, (_key, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
}
