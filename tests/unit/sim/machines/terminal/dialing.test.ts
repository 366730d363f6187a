import { expect, test } from 'vitest';
import { SECOND } from '../../../../../src/sim/base/kernel/time';
import { openConnection } from '../../../../../src/sim/machines/tool/dialing';
import { ToolBench } from '../../../../support/toolBench';

// Linux sends its first packet again after 1, 3, 7 and 15 s.
test.each([
  { reason: 'notListening', healsAt: 2, endsAt: 0, opens: false },
  { reason: 'cut', healsAt: 2, endsAt: 3, opens: true },
  { reason: 'cut', healsAt: 60, endsAt: 10, opens: false },
])(
  'a dial of at most 10 s that meets $reason for $healsAt s ends after $endsAt s',
  ({ reason, healsAt, endsAt, opens }) => {
    const bench = new ToolBench();
    bench.answer = () => ({ body: { failure: bench.now < healsAt * SECOND ? { reason } : null } });
    const { failure } = bench.run(openConnection('cp-2', 22, 10 * SECOND));
    expect(failure === null).toBe(opens);
    expect(bench.now).toBe(endsAt * SECOND);
  },
);
