import { formatLink } from '../../link/link';
import type { Address } from '../../store/services/address';
import type { State, Store } from '../../store/store';
import { linkOf } from './address';
import { LEFT, type Left } from './comeBack';

/**
 * Who leaves while the run plays, or before the address has followed, comes back to the same instant and branch also
 * where the browser has not kept the page. A page that goes has no time to pack a link, so all of it but the time
 * lies ready.
 */
export function keepWhenLeft(store: Store, address: Address): void {
  let ready = '';
  let ticket = 0;
  async function prepare(state: State): Promise<void> {
    const own = ++ticket;
    // What goes on elsewhere has no instant to come back to.
    const hasMoment = 'route' in state.place && state.place.route.kind !== 'live' && state.run;
    const link = hasMoment ? await linkOf(state).then(formatLink, () => '') : '';
    if (own === ticket) ready = link.slice(1);
  }
  const partsOf = ({ place, run, branches, beside, selection, marks, view }: State) => [
    ...[place, run?.input, branches.current, branches.list, beside?.name],
    ...[selection, marks.bookmarks, view],
  ];
  void prepare(store.getState());
  store.subscribe((now, before) => {
    const old = partsOf(before);
    if (partsOf(now).some((part, i) => part !== old[i])) void prepare(now);
  });
  for (const type of ['pagehide', 'pageshow'])
    window.addEventListener(type, () => {
      const to = ready
        .replace(/&k=\d+/, '')
        .replace(/([?&]t=)[^&]*/, `$1${(store.getState().instant.at / 1e6).toFixed(6)}s`);
      const left: Left = { hash: window.location.hash, to };
      try {
        if (type === 'pageshow' || to === '' || address.isWritten())
          sessionStorage.removeItem(LEFT);
        else sessionStorage.setItem(LEFT, JSON.stringify(left));
      } catch {
        // The address still says where the run stood last.
      }
    });
}
