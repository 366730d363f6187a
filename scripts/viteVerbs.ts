import { type Plugin, Visitor } from 'vite';

/** Of a verb's record, what only toolbar, palette and reference read. */
const UNREAD = new Set(['about', 'example', 'offers']);

/**
 * The worker does what verbs say and offers none. A bundler drops unused functions but no unused fields, so these are
 * left out here, and with them what only they use. The build fails once the worker asks a verb for its offers.
 */
export function verbsWithoutOffers(): Plugin {
  return {
    name: 'verbs-without-offers',
    enforce: 'post',
    transform: {
      filter: { id: /\/src\/components\/.*\.ts$/, code: /\bverb\(/ },
      handler(code) {
        const pieces: string[] = [];
        let from = 0;
        new Visitor({
          CallExpression({ callee, arguments: [, record] }) {
            if (callee.type !== 'Identifier' || callee.name !== 'verb') return;
            if (record?.type !== 'ObjectExpression') return;
            for (const [i, field] of record.properties.entries()) {
              if (field.type !== 'Property' || field.key.type !== 'Identifier') continue;
              if (!UNREAD.has(field.key.name)) continue;
              pieces.push(code.slice(from, field.start));
              from = record.properties[i + 1]?.start ?? record.end - 1;
            }
          },
        }).visit(this.parse(code));
        return { code: pieces.join('') + code.slice(from), map: null };
      },
    },
    renderChunk(code, { fileName }) {
      if (/\.offers\(/.test(code))
        this.error(`${fileName} asks for offers, which scripts/viteVerbs.ts leaves out`);
    },
  };
}
