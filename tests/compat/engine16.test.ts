/** Links of engine 16: each shipped guide solved, and work in two starting clusters. */

import { expect, test } from 'vitest';
import { runScript } from './commandLine';
import { readRecorded } from './recorded';

test.each(readRecorded<{ name: string; link: string }[]>('engine-16-links.json'))(
  'a link keeps its commands, pods and met goals: $name',
  async ({ name: _, link, ...recorded }) => {
    const { outcome, checklist } = JSON.parse((await runScript('sim', [link, '--json'])).stdout);
    expect({
      failed: outcome?.kubectl.commands.map(({ failed }: { failed: boolean }) => failed),
      pods: outcome?.pods.active,
      goals: checklist?.goals.map(({ status }: { status: string }) => status),
    }).toEqual(recorded);
  },
);
