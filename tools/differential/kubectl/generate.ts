/** Generates kubectl sessions as a student or an operator would type them, mistakes included. */

import type { Random } from '../random';
import { CREATE_COMMANDS, FILE_COMMANDS } from './createCommands';
import { READ_COMMANDS } from './readCommands';
import { type CommandGenerator, Session } from './session';
import type { KubectlStep } from './step';
import { UPDATE_COMMANDS } from './updateCommands';

const OPENING_COMMANDS = [...CREATE_COMMANDS, ...FILE_COMMANDS];
const ALL_COMMANDS = [...OPENING_COMMANDS, ...UPDATE_COMMANDS, ...READ_COMMANDS];
const MISTAKE_CHANCE = 0.1;

export function generateCommands(random: Random): KubectlStep[] {
  const session = new Session(random);
  return Array.from({ length: random.integer(16, 28) }, (_, index) => {
    const generate: CommandGenerator = random.weighted(index < 3 ? OPENING_COMMANDS : ALL_COMMANDS);
    session.files = {};
    const words = generate(session).flatMap((part) =>
      typeof part === 'string' ? part.split(' ').filter(Boolean) : part,
    );
    const args = random.chance(MISTAKE_CHANCE) ? addMistake(random, words) : words;
    const { files } = session;
    return Object.keys(files).length > 0 ? { args, files } : { args };
  });
}

function addMistake(random: Random, words: readonly string[]): readonly string[] {
  // A command must not lose its timeout, or it might wait forever.
  const index = random.pick(
    [...words.keys()].filter((i) => !/^--(timeout|wait)=/.test(words[i] ?? '')),
  );
  const word = words[index] ?? '';
  const at = random.integer(0, word.length - 1);
  const insert = (extra: string) => words.toSpliced(index + 1, 0, extra);
  return random.weighted([
    [3, words.with(index, word.slice(0, at) + word.slice(at + 1))],
    [
      1,
      words.with(
        index,
        word.replace(/[a-z]/, (letter) => letter.toUpperCase()),
      ),
    ],
    [2, index > 0 ? words.toSpliced(index, 1) : insert('now')],
    [1, insert(random.word('extra web pods'))],
    [
      2,
      insert(
        random.word(
          '--replicas=2 --image=nginx --all --force -A -x --name=web --output=text --dry-run=yes',
        ),
      ),
    ],
    [1, insert(random.word('--namespace=absent --as=alice --namespace=kube-public'))],
  ]);
}
