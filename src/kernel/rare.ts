/**
 * In the built worker, functions that few runs call are stand-ins until their piece is fetched (scripts/rarePieces.ts).
 * Whatever calls one too early is given up and done again: worlds are immutable, so the run is the same. Everywhere
 * else all code is there and nothing here ever throws.
 */

type Rare = (...given: unknown[]) => unknown;
/** The functions of each of its modules. */
type Code = readonly (readonly Rare[])[];

interface Piece {
  readonly load: () => Promise<{ readonly default: Code }>;
  code: Code | 'absent' | 'lost';
}

const pieces = new Map<string, Piece>();

class Unfetched extends Error {
  constructor(
    name: string,
    readonly piece: Piece,
  ) {
    super(
      `the code of ${name} ${piece.code === 'lost' ? 'could not be' : 'is needed before it is'} fetched`,
    );
  }
}

/** Makes the stand-ins of one module of a piece; only the build writes calls of it. */
export function standIns(name: string, module: number, load: Piece['load']): (at: number) => Rare {
  const piece = pieces.get(name) ?? { load, code: 'absent' };
  pieces.set(name, piece);
  return (at) =>
    function (this: unknown, ...given) {
      if (typeof piece.code === 'string') throw new Unfetched(name, piece);
      return piece.code[module]?.[at]?.apply(this, given);
    };
}

/** Missing code is nobody's failure. The build begins every `catch` of a component with this. */
export function passOn(caught: unknown): void {
  if (caught instanceof Unfetched) throw caught;
}

/** Whether it is worth trying again. */
export function isAwaited(caught: unknown): caught is Unfetched {
  return caught instanceof Unfetched && caught.piece.code !== 'lost';
}

/** Does some work, and again each time that it has missed a piece. */
export async function patiently<T>(work: () => T | Promise<T>): Promise<T> {
  for (;;)
    try {
      return await work();
    } catch (caught) {
      if (!isAwaited(caught)) throw caught;
      const { piece } = caught;
      await fetchPiece(piece).catch(() => {
        piece.code = 'lost';
      });
    }
}

/** All pieces of the components that are there. */
export async function fetchPieces(): Promise<void> {
  await Promise.allSettled([...pieces.values()].map(fetchPiece));
}

async function fetchPiece(piece: Piece): Promise<void> {
  piece.code = (await piece.load()).default;
}
