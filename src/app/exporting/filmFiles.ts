import { applyPalette, GIFEncoder, quantize } from 'gifenc';
import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Output,
  WebMOutputFormat,
} from 'mediabunny';
import { nextTask } from '../../player/nextTask';
import { imageOf, lettered } from './stillPicture';
import { GIF, type Job, type Reel, SLIDE, WEBM } from './studio';

/** A reel as a file, frame by frame: a slow computer takes longer and makes the same film. */

/** Paints each frame of the first `seconds` on the canvas, and yields its number. */
async function* painted(
  pen: CanvasRenderingContext2D,
  reel: Reel,
  rate: number,
  seconds: number,
  job: Job,
) {
  let [frame, shown] = [0, ''];
  let isPrompt: boolean | null = null;
  const holding = new Map<string, HTMLImageElement>();
  for await (const still of reel.frames(rate, job)) {
    if (still.svg !== shown) {
      const image = await imageOf(still);
      // Waiting for letters takes longer than all the rest. Chromium has them at once while another image holds the
      // same typefaces; whether this browser does is tried once.
      const faces = still.svg.slice(still.svg.lastIndexOf('<style'));
      if (!holding.has(faces)) {
        holding.set(faces, image);
        await lettered(image);
      } else if (isPrompt !== true) isPrompt = (await lettered(image)) && isPrompt === null;
      pen.drawImage(image, 0, 0, pen.canvas.width, pen.canvas.height);
      shown = still.svg;
    }
    await nextTask();
    job.signal.throwIfAborted();
    yield frame;
    frame += 1;
    job.tell(frame, seconds * rate);
    if (frame === seconds * rate) return;
  }
}

function penOf(scale: number): CanvasRenderingContext2D {
  const size = { width: SLIDE.width * scale, height: SLIDE.height * scale };
  const canvas = Object.assign(document.createElement('canvas'), size);
  const pen = canvas.getContext('2d', { willReadFrequently: true });
  if (pen === null) throw new Error('the browser has no canvas to spare');
  return pen;
}

/** Bits a second at most; thin lines and letters need them when they move. */
const BITRATE = 3_000_000;

/** null = this browser encodes none of WebM's codecs. */
export async function webmOf(reel: Reel, job: Job): Promise<Blob | null> {
  const codec = await getFirstEncodableVideoCodec(['vp9', 'vp8'], { ...SLIDE, bitrate: BITRATE });
  if (codec === null) return null;
  const pen = penOf(1);
  const output = new Output({ format: new WebMOutputFormat(), target: new BufferTarget() });
  const source = new CanvasSource(pen.canvas, { codec, bitrate: BITRATE, latencyMode: 'quality' });
  output.addVideoTrack(source, { frameRate: WEBM.rate });
  await output.start();
  try {
    for await (const frame of painted(pen, reel, WEBM.rate, reel.seconds, job))
      await source.add(frame / WEBM.rate, 1 / WEBM.rate);
  } catch (error) {
    await output.cancel();
    throw error;
  }
  await output.finalize();
  return new Blob([output.target.buffer ?? '']);
}

/** Of a longer reel its beginning. A frame holds only what has changed. */
export async function gifOf(reel: Reel, job: Job): Promise<Blob> {
  const pen = penOf(GIF.scale);
  const { width, height } = pen.canvas;
  const gif = GIFEncoder();
  // A GIF counts in hundredths of a second, and twelve do not go into a hundred.
  const timeOf = (frame: number) => 10 * Math.round((100 * frame) / GIF.rate);
  let before = new Uint32Array(width * height);
  for await (const frame of painted(
    pen,
    reel,
    GIF.rate,
    Math.min(reel.seconds, GIF.seconds),
    job,
  )) {
    const now = new Uint32Array(pen.getImageData(0, 0, width, height).data.buffer);
    gif.writeFrame(...changes(before, now, width, height, timeOf(frame + 1) - timeOf(frame)));
    before = now;
  }
  gif.finish();
  return new Blob([gif.bytes()]);
}

/** The commonest colours are kept as they are: a ground that is nearly the same would leave a trail behind all that moves. */
const EXACT = 31;
const BLENDED = 96;

function changes(
  before: Uint32Array,
  now: Uint32Array,
  width: number,
  height: number,
  delay: number,
) {
  const counts = new Map<number, number>();
  for (let i = 0; i < now.length; i += 1) {
    const pixel = now[i] ?? 0;
    if (pixel !== before[i]) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  }
  const colours = [...counts].sort((a, b) => b[1] - a[1]).map(([pixel]) => pixel);
  const exact = colours
    .slice(0, EXACT)
    .map((pixel) => [...new Uint8Array(Uint32Array.of(pixel).buffer, 0, 3)]);
  const rest = new Uint8Array(Uint32Array.from(colours.slice(EXACT)).buffer);
  const blended = rest.length > 0 ? quantize(rest, BLENDED) : [];
  const nearest = applyPalette(rest, blended);
  // The first colour stands for "as before".
  const places = new Map(
    colours.map((pixel, i) => [pixel, 1 + (i < EXACT ? i : EXACT + (nearest[i - EXACT] ?? 0))]),
  );
  const indices = new Uint8Array(now.length);
  for (let i = 0; i < now.length; i += 1)
    if (now[i] !== before[i]) indices[i] = places.get(now[i] ?? 0) ?? 0;
  const palette = [[0, 0, 0], ...exact, ...blended];
  return [
    indices,
    width,
    height,
    { palette, delay, transparent: true, transparentIndex: 0, dispose: 1 },
  ] as const;
}
