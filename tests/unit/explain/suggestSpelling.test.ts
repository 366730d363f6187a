import { expect, test } from 'vitest';
import { suggestSpelling } from '../../../src/explain/suggestSpelling';

test.each([
  ['sh: kubctl: command not found; there is kubectl', 'Did you mean kubectl?'],
  [`error: the server doesn't have a resource type "pdos"`, 'Did you mean pods?'],
  ['sh: docker: command not found', ''],
  ['sh: etcdctl: command not found', ''],
])('%s', (output, suggestion) => expect(suggestSpelling(output, 'en')).toBe(suggestion));
