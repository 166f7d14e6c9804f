// The data that passes between the build, the page and the Python worker.

/** The large files that make up Python. */
type PythonFileName = 'script' | 'wasm' | 'stdlib'

/** The contents of `python/files.json`. Each path contains a hash of the file. */
export type PythonFileList = Record<PythonFileName, { readonly path: string; readonly bytes: number }>

export type PythonFiles = Record<PythonFileName, ArrayBuffer>

export interface PythonStartRequest extends Omit<PythonFiles, 'script'> {
  /** The memory of a started interpreter. Without it, the worker starts from scratch and replies with a snapshot. */
  readonly snapshot: Uint8Array | undefined
}

export type PythonWorkRequest =
  | { readonly files: Record<string, string> }
  | { readonly module: string; readonly fn: string; readonly argument: string; readonly interruptAfterMs?: number }

export type PythonFailureKind = 'memory' | 'output' | 'recursion' | 'crash'

/** The worker sends one reply for each request. */
export type PythonWorkerReply =
  | { readonly snapshot: Uint8Array | undefined }
  | { readonly result: string }
  | { readonly exception: string }
  | { readonly failure: PythonFailureKind; readonly partialResult?: string }
