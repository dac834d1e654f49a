/** The files of readable-stream that programs use; the package has no types for them. */
declare module 'readable-stream/lib/internal/streams/add-abort-signal.js' {
  const exported: { addAbortSignal(signal: unknown, stream: unknown): unknown };
  export default exported;
}
declare module 'readable-stream/lib/internal/streams/compose.js' {
  const exported: (...streams: unknown[]) => unknown;
  export default exported;
}
declare module 'readable-stream/lib/internal/streams/duplexify.js' {
  import type { Duplex } from 'node:stream';
  const exported: (source: unknown, name: string) => Duplex;
  export default exported;
}
declare module 'readable-stream/lib/internal/streams/end-of-stream.js' {
  const exported: ((...given: unknown[]) => () => void) & {
    finished: (...given: unknown[]) => Promise<void>;
  };
  export default exported;
}
declare module 'readable-stream/lib/internal/streams/from.js' {
  const exported: <Kind>(Class: new () => Kind, source: unknown, options?: object) => Kind;
  export default exported;
}
declare module 'readable-stream/lib/internal/streams/operators.js' {
  const exported: Record<
    `${'stream' | 'promise'}ReturningOperators`,
    Record<string, (...given: unknown[]) => unknown>
  >;
  export default exported;
}
declare module 'readable-stream/lib/internal/streams/pipeline.js' {
  const exported: Record<'pipeline' | 'pipelineImpl', (...given: unknown[]) => unknown>;
  export default exported;
}
declare module 'readable-stream/lib/internal/streams/utils.js' {
  const exported: Record<
    'isIterable' | 'isNodeStream' | 'isWebStream',
    (value: unknown) => boolean
  >;
  export default exported;
}
