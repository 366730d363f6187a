/** Lessons of one step, written for 1.7.0. Each still shows what its layers ask for. */

import { expect, test } from 'vitest';
import { findingTexts } from '../../../../src/explain/request/findingTexts';
import { playDocument } from './lessonRuns';
import { drawStop, listKind, type Picture, readPods, SCREENS } from './picture';

const count = ({ text }: Picture, words: string) => text.split(words).length - 1;

function expectShown(picture: Picture, kinds: Record<string, number>, ...words: string[]): void {
  for (const [kind, number] of Object.entries(kinds))
    expect.soft(listKind(picture, kind), kind).toHaveLength(number);
  for (const word of words) expect.soft(picture.text).toContain(word);
}

const CHECKS: Record<string, (picture: Picture, isPhone: boolean) => void> = {
  replicas(picture) {
    expectShown(picture, { node: 5, pod: 14 }, 'wants 14, has 14', 'queue', 'node-e');
    expect(count(picture, 'app=web') === 15 || picture.text.includes('app=web: 14 pods')).toBe(
      true,
    );
    expect(picture.text).not.toContain('…');
  },
  'own-sts'(picture) {
    expectShown(picture, { node: 3 }, 'StatefulSet db', 'SuccessfulCreate');
    expect(readPods(picture)).toEqual(['db-0', 'db-1', 'db-2', 'db-3']);
  },
  'own-ds': (picture) =>
    expectShown(picture, { node: 4, pod: 4 }, 'DaemonSet agent', 'selector: app=agent', 'nginx'),
  // The first minute's Job still runs one of the pods.
  'own-cron': (picture) =>
    expectShown(
      picture,
      { node: 2, pod: 2 },
      'CronJob backup',
      'Job backup-',
      'Not shown: 1 owner',
    ),
  cloud(picture, isPhone) {
    const disks = isPhone ? ['3 disks'] : ['disk of data', 'disk of logs', 'disk of media'];
    expectShown(picture, { node: 3 }, 'shop', 'admin', 'api', '10.244.2.0/24', ...disks);
  },
  cloud7(picture, isPhone) {
    expectShown(
      picture,
      { node: isPhone ? 6 : 7 },
      'shop',
      'admin',
      'no route',
      'FailedToCreateRoute',
    );
    expect(picture.text.includes('6 of 7 machines')).toBe(isPhone);
  },
  place(picture) {
    expectShown(picture, { node: 7, pod: 23 }, '0/7 nodes are available');
    expect(count(picture, 'Insufficient cpu')).toBe(1);
    expect(
      picture.things.filter(
        ({ entity, label }) => entity.startsWith('verdict/') && label.includes('cpu: needs'),
      ),
    ).toHaveLength(7);
  },
  place2: (picture) => expectShown(picture, { node: 2, pod: 9 }, 'frontend', 'cache'),
  gate(picture, isPhone) {
    expect(picture.text).toContain(
      isPhone ? 'Not shown: 2 request details' : findingTexts.en.whyRejected,
    );
    expectShown(picture, {}, 'Authorization', 'jane', '403 Forbidden', 'RBAC');
    expect(picture.things.filter(({ entity }) => entity.startsWith('switch-'))).toHaveLength(7);
  },
  ring5(picture) {
    expectShown(picture, { member: 5 }, 'c1', 'term 2');
    expect(count(picture, 'k2=v2')).toBe(5);
  },
  ring7(picture) {
    expectShown(picture, { member: 7 }, 'ann', 'ben', 'cy', '1 of 7', '2 of 7', '4 of 7');
    expect(count(picture, 'colour=green')).toBe(4);
  },
  stores(picture, isPhone) {
    expectShown(picture, {}, 'etcd', 'Cassandra', isPhone ? '1–2 of 3 stores' : 'MongoDB', 'x=133');
    // The partition puts the reader's node in the middle.
    for (const words of ['n5', 'get x', 'answered'])
      expect(count(picture, words)).toBe(isPhone ? 2 : 3);
    const findLeft = (words: string) => picture.things.find(({ text }) => text.includes(words)).x;
    expect(findLeft('get x'), 'the reader is on its node’s side').toBeLessThan(findLeft('n2'));
  },
};

/**
 * Seven flags, or three stores on one page, get smaller type, as docs/scenario/figures.md says.
 * These are their smallest labels, rounded down to half a pixel.
 */
const SHRUNK_LABEL_SIZES = {
  gate: { laptop: 12, phone: 9.5, projector: 14 },
  stores: { laptop: 12.5, projector: 16.5 },
};

test.each(Object.keys(CHECKS))('%s shows its layers, and fits every screen', async (name) => {
  const stop = playDocument(name);
  for (const screen of Object.keys(SCREENS))
    for (const lang of ['en', 'ko']) {
      const minLabelSize = SHRUNK_LABEL_SIZES[name]?.[screen];
      const picture = await drawStop(stop, { screen, lang, minLabelSize });
      expect.soft(picture.problems, `${screen}, ${lang}`).toEqual([]);
      expect
        .soft(/Not shown|생략/.test(picture.text), `${screen}: ${picture.text}`)
        .toBe(name === 'own-cron' || (name === 'gate' && screen === 'phone'));
      if (lang === 'en') CHECKS[name](picture, screen === 'phone');
    }
});

test.each(Object.keys(SHRUNK_LABEL_SIZES))('%s shrinks its type on small screens', async (name) => {
  const stop = playDocument(name);
  for (const [screen, size] of Object.entries<number>(SHRUNK_LABEL_SIZES[name])) {
    const { problems } = await drawStop(stop, { screen, lang: 'en', minLabelSize: size + 0.5 });
    expect(problems.join(), screen).toContain('has only');
  }
});
