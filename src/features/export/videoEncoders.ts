/** Encodes videos frame by frame, so a slow computer takes longer but produces the same file. */

import { GIFEncoder } from 'gifenc';
import {
  BufferTarget,
  CanvasSource,
  getFirstEncodableVideoCodec,
  Output,
  WebMOutputFormat,
} from 'mediabunny';
import { nextTask } from '../../player/nextTask';
import { decodeImage, waitForImageFonts } from '../../viz/capture/domToSvg';
import { encodeFrameDelta } from './gifFrame';
import { type ExportJob, GIF, SLIDE_SIZE, type VideoSource, WEBM } from './offscreen';

/** Paints each frame of the first `seconds` on the canvas and yields its number. */
async function* paintFrames(
  context: CanvasRenderingContext2D,
  video: VideoSource,
  rate: number,
  seconds: number,
  job: ExportJob,
) {
  let [frame, paintedSvg] = [0, ''];
  let loadsFontsInstantly: boolean | null = null;
  const fontHolders = new Map<string, HTMLImageElement>();
  for await (const svgImage of video.frames(rate, job)) {
    if (svgImage.svg !== paintedSvg) {
      const image = await decodeImage(svgImage);
      // Waiting for fonts takes longer than everything else. Chromium has them immediately while
      // another image holds the same fonts; test once whether this browser does.
      const fontStyles = svgImage.svg.slice(svgImage.svg.lastIndexOf('<style'));
      if (!fontHolders.has(fontStyles)) {
        fontHolders.set(fontStyles, image);
        await waitForImageFonts(image);
      } else if (loadsFontsInstantly !== true)
        loadsFontsInstantly = (await waitForImageFonts(image)) && loadsFontsInstantly === null;
      context.drawImage(image, 0, 0, context.canvas.width, context.canvas.height);
      paintedSvg = svgImage.svg;
    }
    await nextTask();
    job.signal.throwIfAborted();
    yield frame;
    frame += 1;
    job.reportProgress(frame, seconds * rate);
    if (frame === seconds * rate) return;
  }
}

function createCanvasContext(scale: number): CanvasRenderingContext2D {
  const size = { width: SLIDE_SIZE.width * scale, height: SLIDE_SIZE.height * scale };
  const canvas = Object.assign(document.createElement('canvas'), size);
  const context = canvas.getContext('2d', { willReadFrequently: true });
  if (context === null) throw new Error('the browser has no canvas to spare');
  return context;
}

/** Maximum bits per second. Thin lines and text need this much when they move. */
const BITRATE = 3_000_000;

/** Returns null if this browser cannot encode any WebM codec. */
export async function encodeWebm(video: VideoSource, job: ExportJob): Promise<Blob | null> {
  const codec = await getFirstEncodableVideoCodec(['vp9', 'vp8'], {
    ...SLIDE_SIZE,
    bitrate: BITRATE,
  });
  if (codec === null) return null;
  const context = createCanvasContext(1);
  const output = new Output({ format: new WebMOutputFormat(), target: new BufferTarget() });
  const source = new CanvasSource(context.canvas, {
    codec,
    bitrate: BITRATE,
    latencyMode: 'quality',
  });
  output.addVideoTrack(source, { frameRate: WEBM.rate });
  await output.start();
  try {
    for await (const frame of paintFrames(context, video, WEBM.rate, video.seconds, job))
      await source.add(frame / WEBM.rate, 1 / WEBM.rate);
  } catch (error) {
    await output.cancel();
    throw error;
  }
  await output.finalize();
  return new Blob([output.target.buffer ?? '']);
}

/** Truncates a long video. Each frame stores only the pixels that changed. */
export async function encodeGif(video: VideoSource, job: ExportJob): Promise<Blob> {
  const context = createCanvasContext(GIF.scale);
  const { width, height } = context.canvas;
  const gif = GIFEncoder();
  // GIF delays are in hundredths of a second, which do not divide evenly into 12 frames.
  const getFrameTime = (frame: number) => 10 * Math.round((100 * frame) / GIF.rate);
  let previousPixels = new Uint32Array(width * height);
  for await (const frame of paintFrames(
    context,
    video,
    GIF.rate,
    Math.min(video.seconds, GIF.seconds),
    job,
  )) {
    const pixels = new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
    gif.writeFrame(
      ...encodeFrameDelta(
        previousPixels,
        pixels,
        width,
        height,
        getFrameTime(frame + 1) - getFrameTime(frame),
      ),
    );
    previousPixels = pixels;
  }
  gif.finish();
  return new Blob([gif.bytes()]);
}
