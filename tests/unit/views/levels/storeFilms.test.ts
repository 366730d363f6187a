/** The boards and films of the levels in which the student is an etcd member or a replica. */

import { describe, expect, test } from 'vitest';
import type { Lang } from '../../../../src/i18n/text';
import { listMoves } from '../../../../src/scenario/run/levelMoves';
import { buildMoveFilm, layoutLastFrame } from '../../../../src/views/levels/film';
import { MIN_CANVASES } from '../../../../src/views/levels/levelCanvas';
import { ROLE_LOADERS } from '../../../../src/views/levels/roleLoaders';
import type { LevelCanvas } from '../../../../src/views/levels/roleView';
import { areasOverlap } from '../../../../src/viz/geometry';
import type { Mark } from '../../../../src/viz/marks';
import { SHIPPED_LEVELS } from '../../../support/labs';
import { openLevel } from '../../../support/levels';

const { wide, narrow } = MIN_CANVASES;

/** Plays `moves`, and returns the last one's film and the board that follows it. */
async function watch(id: string, moves: readonly string[], lang: Lang = 'en') {
  const level = await openLevel(id);
  const view = await ROLE_LOADERS[level.lab.takeover?.role ?? 'member']();
  const context = { lang, scenario: level.scenario };
  const play = await level.play(moves);
  const { next: turn, turns: earlier } = play;
  const shots = buildMoveFilm({ view, context, play });
  const picture = play.frames.at(-1)?.picture;
  const input = { ...context, earlier, picture, chosen: null };
  return {
    shots,
    sentences: [...new Set(shots.map(({ sentence }) => sentence))],
    end: shots.at(-1)?.layout(wide) ?? [],
    last: layoutLastFrame({ view, context, play }, wide),
    runTitle: view.getRunTitle?.(context),
    question: turn && view.describeTurn(turn, context),
    summary: view.summarize(picture, context),
    findPrice: () => view.findPrice?.(picture, picture, context)?.text,
    explainLastMove: () => view.explainDifference(earlier.at(-1) ?? expect.fail(), context),
    drawBoard: (canvas: LevelCanvas = wide, picks: string[] = []) =>
      turn ? view.layoutBoard({ ...input, turn, canvas, picks }).marks : [],
  };
}

/** The words and the tone of each mark whose key starts with `prefix`. */
function read(marks: readonly Mark[], prefix: string): string[] {
  return marks
    .filter(({ key, texts }) => key.startsWith(prefix) && texts?.length)
    .map(({ texts = [], className }) => {
      return `${texts.map(({ text }) => text).join(' ')} (${className.split('tone-')[1]})`;
    });
}

describe('an etcd member', () => {
  const readRoles = (marks: readonly Mark[]) =>
    read(
      marks.filter(({ key }) => key.endsWith(' role')),
      'role/',
    );

  const readActivities = (marks: readonly Mark[]) =>
    read(
      marks.filter(({ key }) => key.endsWith(' activity')),
      'role/',
    );

  test('sees its vote but not its effect, until a second vote makes two leaders', async () => {
    const board = (await watch('be-member-vote', ['grant'])).drawBoard();
    expect(readRoles(board)).toEqual([
      'You: follower (etcd)',
      'Candidate (etcd)',
      'Candidate (etcd)',
    ]);
    expect(read(board, 'message/e3/e1')).toEqual(['✓ Yes (etcd)']);
    expect(board.filter(({ key }) => /^(link\/e1-e2|entry)/.test(key))).toEqual([]);
    const { end, summary } = await watch('be-member-vote', ['grant', 'grant']);
    expect(readRoles(end).slice(1)).toEqual(['Leader (fail)', 'Leader (fail)']);
    expect(read(end, 'message/e3')).toEqual(['✓ Yes (fail)', '✓ Yes (fail)']);
    expect(summary).toBe('two leaders');
  });

  test("sees only the last entry of a candidate's log", async () => {
    const board = (await watch('be-member-log', [])).drawBoard();
    expect(read(board, 'entry/e1')).toEqual([...Array(4).fill('? (muted)'), 'T2 (etcd)']);
    expect(read(board, 'entry/e2')).toEqual([]);
    expect(read(board, 'row/')).toEqual(['e1 T4 (etcd)', 'e2 ? (muted)', 'e3 T4 (etcd)']);
  });

  test.each([
    [['grant'], 'T3 x=1 (fail)', 'is of term 2, and its own of term 3'],
    [['reject', 'grant', 'grant'], 'T7 x=3 (fail)', 'Both logs end in the same term'],
  ])('is shown the write that the votes %j lost', async (moves, cell, reason) => {
    const { end, explainLastMove } = await watch('be-member-log', moves);
    expect(read(end, 'entry/').filter((text) => text.includes('fail'))).toEqual([cell]);
    expect(explainLastMove()).toContain(reason);
  });

  test('sees a write survive the power cut only if a majority had it', async () => {
    const { sentences, drawBoard } = await watch('be-member-commit', ['wait', 'commit']);
    expect(sentences.join(' ')).toMatch(/is saved.*power fails.*`x=1` survived.*elected/);
    expect(readActivities(drawBoard())).toEqual(['2 of 5 have it (etcd)']);
    const { end, explainLastMove } = await watch('be-member-commit', ['commit']);
    expect(read(end, 'value/')).toEqual(Array(2).fill('T2 x=1 (fail)'));
    expect(readActivities(end)).toEqual(Array(3).fill('no write (etcd)'));
    expect(explainLastMove()).toContain('the other 3 could elect');
  });

  test('that waits for too many is shown the majority that it had', async () => {
    const { end } = await watch('be-member-commit', ['wait', 'wait']);
    expect(readActivities(end)).toEqual([
      '3 of 5 have it (etcd)',
      ...Array(2).fill('no write (etcd)'),
    ]);
    expect(read(end, 'clients')).toEqual(['$ clients put x=1 ✕ no answer (fail)']);
  });

  test('that asks first meets silence, is deposed, and is elected again', async () => {
    const { sentences, shots } = await watch('be-member-read', ['wait']);
    expect(sentences.join(' ')).toMatch(
      /No reply comes. The read fails.*step down.*stale.*elected/,
    );
    const silence =
      shots.find(({ sentence }) => sentence.startsWith('No reply'))?.layout(wide) ?? [];
    expect(read(silence, 'clients')).toEqual(['$ clients get x ✕ no answer (ink)']);
    expect(read(silence, 'silence/')).toHaveLength(4);
    expect(read(silence, 'role/e4')).toEqual(['Unknown (muted)']);
  });

  test('that answers at once is shown the newer leader and its value', async () => {
    const { end } = await watch('be-member-read', ['answer']);
    expect(end.map(({ key }) => key)).toContain('border');
    const shown = ['role/e4 role', 'value/e4', 'value/e3', 'clients'].flatMap((key) =>
      read(end, key),
    );
    expect(shown).toEqual([
      'Leader (etcd)',
      'T3 x=2 (etcd)',
      'T2 x=1 (stale)',
      '$ clients get x x=1 is stale (fail)',
    ]);
  });
});

describe('a replica', () => {
  test('that answers at once never waits, and is right in one of two runs', async () => {
    const { sentences, end } = await watch('be-replica-cap', ['answer']);
    expect(sentences).toEqual([
      'You hand out your copy.',
      '`balance=90` was right in one case. In the other, `balance=10` had already been written.',
    ]);
    expect(read(end, 'quiet/response')).toEqual(['balance=90 (ok)']);
    expect(read(end, 'written/response')).toEqual(['balance=90 (fail)']);
  });

  test('sees red only for a result that the users cannot accept', async () => {
    const silent = await watch('be-replica-cap', ['wait', 'wait']);
    expect(read(silent.end, 'result/')).toEqual([
      'balance: no answer (muted)',
      'likes: no answer (fail)',
    ]);
    const stale = await watch('be-replica-cap', ['wait', 'answer']);
    expect(read(stale.end, 'result/1')).toEqual(['likes: old value (stale)']);
    expect(stale.question).toContain('cut off');
    const healed = await watch('be-replica-cap', ['wait', 'answer', 'wait']);
    expect(healed.question).toContain('You can reach the others');
  });

  test('learns of the racing write when it lands, or when the level is lost', async () => {
    const { shots, end, findPrice } = await watch('be-replica-pacelc', ['wait', 'wait', 'answer']);
    const writes = shots.flatMap((shot) => read(shot.layout(wide), 'store/write'));
    expect([...new Set(writes)]).toEqual(['a write? (muted)', 'views=42 (etcd)']);
    expect(findPrice()).toContain('stale values of `views`. Reading `price`, `seat` took 81 ms.');
    const lost = await watch('be-replica-pacelc', ['answer']);
    expect(read(lost.end, 'store/write')).toEqual(['price=25 (etcd)']);
    const [crossing = 0, landed = 0] = [lost.end, end].map(
      (marks) => marks.find(({ key }) => key.startsWith('store/write'))?.x,
    );
    expect(crossing).toBeLessThan(landed - 50);
  });

  test('reads as many copies as it has picked, and sees afterwards where the write was', async () => {
    const { drawBoard } = await watch('be-replica-quorum', []);
    const listOptions = (picks: string[]) =>
      drawBoard(wide, picks).flatMap(({ data }) => data?.move ?? []);
    expect([[], ['3'], ['2', '5']].flatMap(listOptions)).toEqual(['1', '3', '5']);
    expect(read(drawBoard(), 'store/copy')).toEqual([...Array(4).fill('? (muted)'), 'x=1 (muted)']);
    const [old, latest] = ['x=1 (stale)', 'x=2 (muted)'];
    const { end } = await watch('be-replica-quorum', ['3']);
    expect(read(end, 'store/copy')).toEqual([old, old, latest, latest, old]);
    const listNames = (marks: readonly Mark[], set: string) =>
      marks.flatMap(({ key }) => key.split(`store/${set}/`)[1] ?? []);
    expect(listNames(end, 'read')).toEqual(['n1', 'n2', 'n3']);
    expect(listNames(end, 'missed')).toEqual(['n4', 'n5']);
    expect(listNames((await watch('be-replica-quorum', ['4'])).end, 'written')).toEqual(['n4']);
  });
});

function listGlitches(marks: readonly Mark[]): string[] {
  const worded = marks.filter(({ texts }) => texts?.length);
  return worded.flatMap((mark, i) => [
    ...(mark.texts?.some(({ text }) => text.includes('…')) ? [`${mark.key} is cut`] : []),
    ...worded
      .slice(i + 1)
      .filter((other) => areasOverlap(mark, other))
      .map((other) => `${mark.key} covers ${other.key}`),
  ]);
}

test.each(SHIPPED_LEVELS.map(({ id }) => id).filter((id) => /member|replica/.test(id)))(
  'no text of %s is cut or covered on the smallest canvases',
  async (id) => {
    const { lab } = await openLevel(id);
    const solution = listMoves(lab.solution);
    const plays = [
      ...solution.map((_, count) => solution.slice(0, count)),
      solution,
      ...lab.wrong.map(({ actions }) => listMoves(actions)),
    ];
    const glitches = new Set<string>();
    for (const moves of plays)
      for (const lang of ['en', 'ko'] as const) {
        const { shots, drawBoard } = await watch(id, moves, lang);
        for (const canvas of [wide, narrow]) {
          const pictures = [drawBoard(canvas), ...shots.map((shot) => shot.layout(canvas))];
          for (const glitch of pictures.flatMap(listGlitches))
            glitches.add(`${lang} ${canvas.width}: ${glitch}`);
        }
      }
    expect([...glitches]).toEqual([]);
  },
);

test('the CAP rule stands over a round with a partition, although the last one had none', async () => {
  const { end, last, runTitle } = await watch('be-replica-cap', ['wait', 'answer', 'wait', 'wait']);
  const hasPartition = (marks) =>
    marks.some(({ target }) => target?.label.startsWith('A network partition'));
  expect([hasPartition(end), hasPartition(last), runTitle]).toEqual([false, true, null]);
  expect((await watch('be-replica-pacelc', ['wait'])).runTitle).toBe('Always asks first');
});

test.each([
  ['be-controller-cloud', 'ask keep ask keep ask delete', 'is still there'],
  ['be-controller-count', 'create-1 create-3 nothing create-2 delete-1', 'too many'],
])(
  'the winning move of %s gets no caption about what it has just repaired',
  async (id, moves, words) => {
    const { sentences } = await watch(id, moves.split(' '));
    expect(sentences.join(' ')).not.toContain(words);
  },
);

test('each outcome of a move stays for at least 1.7 s', async () => {
  const { shots, sentences } = await watch('be-member-read', ['wait']);
  for (const sentence of sentences.slice(1)) {
    const own = shots.filter((shot) => shot.sentence === sentence);
    expect(own.reduce((sum, { durationMs }) => sum + durationMs, 0)).toBeGreaterThanOrEqual(1_699);
  }
});

test('a member is told why a former leader asks for votes again', async () => {
  expect((await watch('be-member-vote', ['grant', 'reject', 'grant'])).question).toContain(
    'restarts',
  );
});
