/** Plays the first hour as a student does, and counts what it asks of them. */

import type { Page } from '@playwright/test';
import { SLIDES } from '../../../src/features/talk/story/slides';
import { expect } from './test';

const WORDS_PER_SECOND = 150 / 60;
const DECISION_SECONDS = 20;
/** The longest scene that a lesson may have, and a level's film with its rest. */
const SCENE_SECONDS = 6;
const FILM_SECONDS = 7.8;
/** A command's step is shown for 2.4 s, and a wait for 4 s. Its sentence is read meanwhile. */
const COMMAND_STEP_SECONDS = 3;

/**
 * Every text in these counts once in each activity: prose, options, commands, output and labels.
 * Only a program's log lines do not, unless its output ends with one.
 */
const READ_REGIONS = [
  'main.slide :is(.slide-story, .slide-question)',
  'main.ending',
  '.step-text',
  '.lesson-figure .options',
  '.level',
  '.workspace-task',
  '.labs-prompt',
  '.tty-output',
].join();

/** The option that the student picks at each try in the guide. Some are wrong on purpose. */
const GUIDE_OPTIONS = [0, 1, 1, 2, 1, 0, 2, 1, 2, 1];
/**
 * The moves in each level, and a word of each command that is chosen in the outage. Two of the four
 * levels are lost once, and the outage starts with a useless restart.
 */
const MOVES: Readonly<Record<string, string>> = {
  'be-controller-count': 'nothing create-1 create-3 create-2',
  'be-scheduler-requests': 'node-a undo node-c node-b leave-pending',
  'be-member-vote': 'grant grant undo reject grant grant reject',
  'be-replica-cap': 'wait answer wait wait',
  'oncall-upgrade': 'restart nodes uncordon pdb',
};

/** What a part of the hour asks of the student. */
export interface Count {
  words: number;
  decisions: number;
  animationSeconds: number;
}

export function toSeconds({ words, decisions, animationSeconds }: Count): number {
  return words / WORDS_PER_SECOND + decisions * DECISION_SECONDS + animationSeconds;
}

export class Student {
  /** One for each of the six parts. */
  readonly counts: Count[] = [];
  /** The longest time without a decision, and the activity in which it ends. */
  longestStretch = { seconds: 0, where: '' };
  private stretchSeconds = 0;
  /** The texts of this activity that have been counted. */
  private readonly seen = new Set<string>();
  /** The steps of this activity's commands that have been counted. */
  private commandSteps = 0;
  private slideCount = 0;
  /** As `readActivity` returns it. */
  private activity = '';

  constructor(private readonly page: Page) {}

  /** Plays the activity on screen, and goes on. Returns false at the ending. */
  async playActivity(): Promise<boolean> {
    const { page } = this;
    // Waits until another activity has loaded.
    const previous = new RegExp(`^(${this.activity})?$`);
    // A lab can become busy again, so the activity is not read a second time.
    await expect
      .poll(async () => {
        this.activity = await readActivity(page);
        return this.activity;
      }, POLL)
      .not.toMatch(previous);
    this.commandSteps = 0;
    this.seen.clear();
    // The menu says "Part 4 of 6".
    const position = await page.locator('.talk-menu summary').textContent();
    const partNumber = Number(position?.match(/\d/));
    if (partNumber > this.counts.length)
      this.counts.push({ words: 0, decisions: 0, animationSeconds: 0 });
    const [kind, id = ''] = this.activity.split(' ');
    if (id === 'ending') await this.read();
    else if (kind === 'slide') await this.playSlide(id);
    else if (kind === 'lesson') await this.playLesson();
    else if (id.startsWith('be-')) await this.playLevel(id);
    else if (id in MOVES) await this.playLab(id);
    else await this.playGuide();
    return id !== 'ending';
  }

  /** The student is wrong on every second slide. */
  private async playSlide(id: string): Promise<void> {
    this.slideCount += 1;
    const answersRight = this.slideCount % 2 === 0;
    const option = SLIDES[id]?.options.findIndex(({ isRight = false }) => isRight === answersRight);
    await this.decide(`.slide-question [data-option="${option}"]`);
    await this.goOn();
  }

  private async playLesson(): Promise<void> {
    const { page, activity } = this;
    while ((await readActivity(page)) === activity) {
      const step = await page.locator('.step-text p').first().getAttribute('data-step');
      const option = '.options [data-option="1"]:enabled';
      await page.locator(`.steps .next.primary, ${option}`).first().waitFor();
      this.add({ animationSeconds: SCENE_SECONDS });
      const isQuestion = (await page.locator(option).count()) > 0;
      await (isQuestion ? this.decide(option) : this.press('.steps .next'));
      await page.locator(`.step-text p[data-step="${step}"]`).waitFor({ state: 'detached' });
      if (isQuestion) await page.locator('.options .verdict').first().waitFor();
    }
  }

  private async playLevel(id: string): Promise<void> {
    const { page } = this;
    let moveCount = 0;
    for (const move of MOVES[id]?.split(' ') ?? []) {
      await page.locator(`[data-busy="false"] .level[data-moves="${moveCount}"]`).waitFor();
      moveCount += move === 'undo' ? -1 : 1;
      if (move === 'undo') {
        await expect(page.locator('.level')).toHaveAttribute('data-status', 'lost');
        this.add({ animationSeconds: FILM_SECONDS });
        await this.press('.level-buttons .primary');
      } else {
        // An option that the board draws also has a hidden button, which exists before the drawing.
        const option = `[data-entity="move:${move}"], [data-move="${move}"]:not([data-drawn])`;
        await this.decide(option, { x: 16, y: 10 });
      }
    }
    await page.locator('.level[data-status="solved"]').waitFor();
    this.add({ animationSeconds: FILM_SECONDS });
    await this.press('.level-switch button:last-child');
    await page.locator('.level-side[data-side="component"] .level-drawing').waitFor();
    await this.goOn('[data-finding="rule"]');
  }

  private async playGuide(): Promise<void> {
    const { page } = this;
    const option = '.guide [data-option]:not([aria-disabled="true"])';
    const picks = [...GUIDE_OPTIONS];
    for (;;) {
      await page.locator('.guide[data-busy="false"]').waitFor();
      if ((await page.locator('.guide [data-run="new"]').count()) > 0)
        await this.press('.guide [data-run="new"]');
      else if ((await page.locator(option).count()) > 0)
        await this.decide(`${option}[data-option="${picks.shift()}"]`);
      else if ((await page.locator('[data-talk-next]').count()) > 0) return this.goOn();
      else await this.press('.guide .labs-buttons > .btn:last-child');
    }
  }

  private async playLab(id: string): Promise<void> {
    const { page } = this;
    for (const [i, word] of (MOVES[id]?.split(' ') ?? []).entries()) {
      if (i > 0) await this.press('[data-reopens="true"]');
      await this.decide(`.labs-prompt fieldset button:has-text("${word}")`);
      await page.locator('.tty-entry').nth(i).locator('.steps-chip').waitFor({ state: 'attached' });
    }
    await page.locator('.labs-debrief').waitFor();
    await this.goOn('.labs-debrief > .labs-prose');
  }

  /** If the activity's `point` is out of view, as on a phone, the first press only shows it. */
  private async goOn(point?: string): Promise<void> {
    const readPath = () => this.page.evaluate(() => location.hash.split('?')[0]);
    const before = await readPath();
    await this.press('[data-talk-next]');
    if (point === undefined || (await readPath()) !== before) return;
    await expect(this.page.locator(point).first()).toBeInViewport();
    await this.press('[data-talk-next]');
  }

  private async press(selector: string, position?: { x: number; y: number }): Promise<void> {
    const target = this.page.locator(selector).first();
    await target.waitFor();
    await this.read();
    await target.click(position ? { position } : {});
  }

  private async decide(selector: string, position?: { x: number; y: number }): Promise<void> {
    await this.press(selector, position);
    this.add({ decisions: 1 });
  }

  /** Counts the words and command steps that have appeared since the last call. */
  private async read(): Promise<void> {
    const { texts, commandSteps } = await this.page.evaluate(readScreen, READ_REGIONS);
    const added = [...new Set(texts)].filter((text) => !this.seen.has(text));
    for (const text of added) this.seen.add(text);
    const words = added
      .flatMap((text) => text.split(/\s+/))
      .filter((word) => /[\p{L}\d]/u.test(word));
    const newSteps = Math.max(0, commandSteps - this.commandSteps);
    this.commandSteps += newSteps;
    this.add({ words: words.length, animationSeconds: newSteps * COMMAND_STEP_SECONDS });
  }

  private add({ words = 0, decisions = 0, animationSeconds = 0 }: Partial<Count>): void {
    const count = this.counts.at(-1) as Count;
    count.words += words;
    count.decisions += decisions;
    count.animationSeconds += animationSeconds;
    this.stretchSeconds =
      decisions > 0 ? 0 : this.stretchSeconds + words / WORDS_PER_SECOND + animationSeconds;
    if (this.stretchSeconds > this.longestStretch.seconds)
      this.longestStretch = { seconds: Math.round(this.stretchSeconds), where: this.activity };
  }
}

export const POLL = { intervals: [50] };

/** Returns the kind and the id of what is on screen, or '' while it loads. */
export function readActivity(page: Page): Promise<string> {
  return page.evaluate(() => {
    const [, route, id] = /^#\/(talk\/slide|s|lab)\/([\w-]+)/.exec(location.hash) ?? [];
    const has = (selector: string) => document.querySelector(selector) !== null;
    if (route === 's')
      return has('.step-text p span') && has('.lesson-figure svg') ? `lesson ${id}` : '';
    if (route === 'lab') return has(`[data-lab="${id}"][data-busy="false"]`) ? `lab ${id}` : '';
    return has(`[data-slide-id="${id}"]`) ? `slide ${id}` : '';
  });
}

/** Runs in the page. Returns the visible texts by paragraph, and how many steps the commands have. */
function readScreen(regions: string): { texts: string[]; commandSteps: number } {
  const byBlock = new Map<Element, string>();
  for (const region of document.querySelectorAll(regions)) {
    const walker = document.createTreeWalker(region, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const parent = node.parentElement;
      if (
        !parent?.checkVisibility() ||
        parent.closest('.sr-only, select, title, desc, [data-drawn]')
      )
        continue;
      const block =
        parent.closest('p, li, h2, h3, legend, button, pre, text, summary, div') ?? region;
      byBlock.set(block, (byBlock.get(block) ?? '') + node.textContent);
    }
  }
  const isLogLine = (line: string) => /^([IWE]\d{4} |\{"level")/.test(line);
  const dropLogLines = (text: string) =>
    text
      .trim()
      .split('\n')
      .filter((line, i, all) => i === all.length - 1 || !isLogLine(line))
      .join('\n');
  const chips = [...document.querySelectorAll('.steps-chip')];
  return {
    texts: [...byBlock.values()].map(dropLogLines),
    commandSteps: chips.reduce(
      (sum, { textContent }) => sum + Number(textContent?.match(/\d+/)),
      0,
    ),
  };
}
