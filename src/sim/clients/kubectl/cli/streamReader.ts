/** What a console command does with the streams of `logs -f`, `exec` and `attach`. */

import type { ApiStream, StreamInput } from '../../../kube/api/podStreams';
import type { TerminalMode } from '../terminalTypes';
import type { RequestResult, StreamEvent } from '../types';
import { fatal, type Program } from './program';

/** The console keeps all output, so a command that prints without end is stopped at these limits. */
const MAX_STREAM_CHARS = 300_000;
const MAX_STREAM_MESSAGES = 2_000;

/** Returns the ID of the stream that a response has opened, or null if the response is complete. */
export function getStreamId({ body }: RequestResult): string | null {
  return (body as { readonly streamId?: string } | null)?.streamId ?? null;
}

export function* sendInput(id: string, input: StreamInput): Program {
  yield { kind: 'send', id, input };
}

/** Reads a command's open streams in the order in which their messages arrive. */
export class StreamReader {
  readonly open = new Set<string>();
  private chars = 0;
  private messages = 0;

  /** Returns the next message, or what the user has typed if `terminal` allows it. */
  *next(terminal: TerminalMode = 'none'): Program<StreamEvent> {
    if (this.chars > MAX_STREAM_CHARS || this.messages >= MAX_STREAM_MESSAGES) {
      yield* this.close();
      fatal(
        `Orrery: the console stops a stream after ${MAX_STREAM_CHARS} characters or ${MAX_STREAM_MESSAGES} updates; kubectl logs --tail=20 shows the newest lines`,
      );
    }
    for (;;) {
      // The cast is safe: the process resolves this effect only with such events.
      const event = (yield { kind: 'receive', terminal }).body as StreamEvent;
      if ('kind' in event) {
        // A user who types is not a runaway program.
        this.messages = 0;
        return event;
      }
      if (this.accept(event)) return event;
    }
  }

  *close(): Program {
    for (const id of this.open) yield { kind: 'hangUp', id };
    this.open.clear();
  }

  /** Returns false for a late message to an earlier command of the same line. */
  private accept({ id, chunks, end }: ApiStream): boolean {
    if (!this.open.has(id)) return false;
    if (end !== undefined) this.open.delete(id);
    this.messages += 1;
    for (const { text } of chunks) this.chars += text.length;
    return true;
  }
}
