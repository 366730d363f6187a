import { test } from 'vitest';
import { layoutRevisionAxis } from '../../../../../src/views/etcd/keyspace/axisLayout';
import { storeTexts } from '../../../../../src/views/etcd/keyspace/storeTexts';
import { expectReference } from '../../reference';
import { renderMarks } from '../marks';
import { ETCD_VIEW, findStore, LAGGING_VIEW } from './worlds';

// @vitest-environment happy-dom

/** UPDATE=1 rewrites the reference pictures; look at them before committing. */
const WORLDS = { compacted: { ...ETCD_VIEW, revision: 8 }, behind: LAGGING_VIEW };

test.each(Object.entries(WORLDS))('the axis %s matches its reference', (name, view) => {
  const store = findStore(view, view.member);
  const axis = layoutRevisionAxis({
    view,
    store,
    width: 660,
    selection: 'event/380',
    texts: storeTexts.en,
  });
  expectReference(`tests/unit/views/etcd/keyspace/reference/${name}.svg`, renderMarks(axis));
});
