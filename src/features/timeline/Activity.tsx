import { useOrrery } from '../../hooks/useOrrery';
import { select } from '../../store/store';
import { Feed } from './Feed';

export default function Activity() {
  const { store } = useOrrery();
  return <Feed hasRoutine={false} onShowEvents={(id) => select(store, { kind: 'event', id })} />;
}
