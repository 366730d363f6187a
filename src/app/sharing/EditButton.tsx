import { changeView } from '../../store/store';
import { useSay } from '../../ui/i18n';
import { later } from '../../ui/later';
import { useOrrery, useOrreryState } from '../../ui/orrery';

const editing = later(() => import('../building/editOwn'));

/** From the run of somebody's own document into the builder; a shipped one has none. */
export function EditButton({ className }: { readonly className: string }) {
  const say = useSay();
  const { store } = useOrrery();
  const isOwn = useOrreryState(({ place }) => 'route' in place && place.route.kind === 'custom');
  if (!isOwn) return null;
  const edit = () =>
    editing().then(
      ({ editOwn }) => editOwn(store),
      // The dialog has a fork as well, and a place to say what went wrong.
      () => changeView(store, { shareOpen: true }),
    );
  return (
    <button type="button" className={className} onClick={() => void edit()}>
      {say('bar.edit')}
    </button>
  );
}
