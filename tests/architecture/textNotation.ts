/** Finds texts that are not written as `{ en, ko }`. See src/i18n/README.md. */

import { type ESTree, parseSync } from 'vite';

type Node = ESTree.Node;

const HANGUL = /[가-힣]/;
/** An argument such as `'이'` or `'을/를'` is grammar, and so is a placeholder that has one. */
const PARTICLES = /^[이가]$|^[가-힣]+\/[가-힣]+$|\{\w+:[^}]*\}/g;
const LANGUAGE_NAME = /^(en|ko)$/;
const LANGUAGE_SUFFIX = /[a-z](En|Ko)$|_(EN|KO)$/;
/** Lists below these names have one language, or search words in no order. */
const UNPAIRED = /^(ko|aliases|synonyms|spellings)$/i;
/** A longer array is a list of words or samples, in which a position has no meaning. */
const MAX_ROW_LENGTH = 6;

/** Returns `FILE:LINE: PROBLEM` for each other notation in a module. */
export function findOtherNotations(file: string, source: string): string[] {
  const problems: string[] = [];
  const visit = (node: Node, isUnpaired: boolean): void => {
    const problem = findProblem(node, isUnpaired);
    if (problem !== null)
      problems.push(`${file}:${source.slice(0, node.start).split('\n').length}: ${problem}`);
    const hasUnpaired = isUnpaired || UNPAIRED.test(getName(node));
    for (const value of Object.values(node))
      for (const child of Array.isArray(value) ? value : [value])
        if (child?.type) visit(child, hasUnpaired);
  };
  visit(parseSync(file, source, { preserveParens: false }).program, false);
  return problems;
}

function findProblem(node: Node, isUnpaired: boolean): string | null {
  if (comparesLanguage(node)) return 'comparison of the language';
  if (node.type === 'Identifier' && LANGUAGE_SUFFIX.test(node.name)) return 'language in a name';
  if (listSlots(node).some((slot) => LANGUAGE_NAME.test(getName(slot))))
    return 'language by position';
  if (isUnpaired) return null;
  if (node.type === 'ArrayExpression')
    return node.elements.length <= MAX_ROW_LENGTH && hasPair(node.elements) ? 'tuple' : null;
  const isCall = node.type === 'CallExpression' || node.type === 'NewExpression';
  return isCall && hasPair(node.arguments) ? 'positional helper' : null;
}

function comparesLanguage(node: Node): boolean {
  const isLanguage = (operand: Node | null) =>
    operand?.type === 'Literal' && LANGUAGE_NAME.test(String(operand.value));
  if (node.type === 'SwitchCase') return isLanguage(node.test);
  return (
    node.type === 'BinaryExpression' &&
    /^[!=]=/.test(node.operator) &&
    [node.left, node.right].some(isLanguage)
  );
}

/** Lists what gets its value by position: parameters, and the parts of a tuple. */
function listSlots(node: Node): readonly (Node | null)[] {
  if (node.type === 'ArrayPattern') return node.elements;
  if (node.type === 'TSTupleType') return node.elementTypes;
  return 'params' in node ? node.params : [];
}

function getName(node: Node | null): string {
  switch (node?.type) {
    case 'Identifier':
      return node.name;
    case 'AssignmentPattern':
      return getName(node.left);
    case 'TSNamedTupleMember':
      return getName(node.label);
    case 'Property':
      return getName(node.key);
    case 'VariableDeclarator':
      return getName(node.id);
    default:
      return '';
  }
}

/** Whether a Korean text directly follows an English one. */
function hasPair(items: readonly (Node | null)[]): boolean {
  const texts = items.map((item) => readWords(item).replace(PARTICLES, ''));
  const isEnglish = (text = '') => /[a-z]/i.test(text) && !HANGUL.test(text);
  return texts.some((text, i) => HANGUL.test(text) && isEnglish(texts[i - 1]));
}

/** Returns the literal words of an expression that yields text, or ''. */
function readWords(node: Node | null): string {
  switch (node?.type) {
    case 'Literal':
      return typeof node.value === 'string' ? node.value : '';
    case 'TemplateLiteral':
      return node.quasis.map(({ value }) => value.raw).join('');
    case 'ArrayExpression':
      return node.elements.map(readWords).join('');
    case 'ArrowFunctionExpression':
      return readWords(node.body);
    case 'BinaryExpression':
      return node.operator === '+' ? readWords(node.left) + readWords(node.right) : '';
    case 'ConditionalExpression':
      return readWords(node.consequent) + readWords(node.alternate);
    default:
      return '';
  }
}
