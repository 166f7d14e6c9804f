import { UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { MAX_EXCEPTION_MESSAGE_LENGTH } from '../limits.ts'
import { createPythonDownloadError, downloadPython } from './downloadPython.ts'
import { PythonSandbox } from './PythonSandbox.ts'
import {
  PYTHON_MEMORY_LIMIT_MB,
  PYTHON_MISSING_MESSAGE,
  PYTHON_OUTPUT_LIMIT_MB,
  PYTHON_TIME_LIMIT_SECONDS,
} from './pythonLimits.ts'
import type { PythonFailureKind, PythonFiles, PythonWorkRequest } from './pythonMessages.ts'

/** A fresh Python interpreter for one run of the user's program. */
export interface PythonSession {
  /** Writes files at absolute paths in Python's in-memory file system, and creates their folders. */
  writeFiles(files: Record<string, string>): Promise<void>
  /** Imports a module from /clusterscope and calls `fn(argument)`. The user's code can forge the result. */
  call(module: string, fn: string, argument: string): Promise<string>
  /**
   * Like `call`, but the time limit first raises KeyboardInterrupt. If `fn` returns promptly after that, or after
   * reaching the memory limit, the promise rejects with an `InterruptedCallError`.
   */
  callInterruptibly(module: string, fn: string, argument: string): Promise<string>
}

/** The call exceeded the time or memory limit. It is a failure even if the program caught the error and finished. */
export class InterruptedCallError extends UserCodeError {
  readonly partialResult: string

  constructor(limit: 'time' | 'memory', partialResult: string) {
    super(FAILURE_MESSAGES[limit])
    this.partialResult = partialResult
  }
}

export interface PythonSessionOptions {
  readonly signal?: AbortSignal
  onProgress?(progress: { text: string; fraction: number | null }): void
}

/** Only a browser that has ended the worker without notice takes this long. */
const START_TIMEOUT_SECONDS = 120
const INTERRUPT_GRACE_ms = 2000
const SPARE_LIFETIME_MINUTES = 10

interface StartingInterpreter {
  readonly sandbox: PythonSandbox
  readonly started: Promise<void>
}

const FAILURE_MESSAGES: Record<PythonFailureKind | 'time' | 'start', string> = {
  start: 'Python could not start. Close other tabs to free memory, and try again.',
  time: `The program was stopped after ${PYTHON_TIME_LIMIT_SECONDS} seconds. Look for an infinite loop, or use a smaller input.`,
  memory: `The program was stopped because it needs more than ${PYTHON_MEMORY_LIMIT_MB} MB of memory. Look for a list, string or file that keeps growing.`,
  output: `The program was stopped because it produced more than ${PYTHON_OUTPUT_LIMIT_MB} MB of output. Look for an infinite loop, or use a smaller input.`,
  recursion: 'The program was stopped because its recursion is too deep.',
  crash: 'Python stopped unexpectedly.',
}

let files: PythonFiles | undefined
/** The interpreter's memory before any user code has run. Restoring it is much faster than starting Python again. */
let snapshot: Uint8Array | undefined
/** An unused interpreter that starts after a run, so that the next run need not wait for one. */
let spare: StartingInterpreter | undefined

function closeAfter(sandbox: PythonSandbox, milliseconds: number, failure: 'time' | 'start') {
  return setTimeout(() => sandbox.close(new UserCodeError(FAILURE_MESSAGES[failure])), milliseconds)
}

function startInterpreter({ script, wasm, stdlib }: PythonFiles): StartingInterpreter {
  const sandbox = new PythonSandbox(script)
  const timer = closeAfter(sandbox, START_TIMEOUT_SECONDS * 1000, 'start')
  const started = sandbox
    .request({ wasm, stdlib, snapshot })
    .then((reply) => {
      // This is the only reply that can be trusted, because the worker has not received any user code yet.
      snapshot ??= (reply as { snapshot?: Uint8Array }).snapshot
    })
    .finally(() => clearTimeout(timer))
  return { sandbox, started }
}

function prepareSpareInterpreter(files: PythonFiles): void {
  if (spare || snapshot === undefined) return
  const interpreter = startInterpreter(files)
  const discard = () => {
    if (spare !== interpreter) return
    spare = undefined
    interpreter.sandbox.close(new Error('The spare interpreter was not needed'))
  }
  spare = interpreter
  interpreter.started.catch(discard)
  setTimeout(discard, SPARE_LIFETIME_MINUTES * 60_000)
}

function readResult(sandbox: PythonSandbox, reply: unknown): string {
  const { result, exception, failure }: Record<string, unknown> = fieldsOf(reply)
  if (typeof exception === 'string') throw new UserCodeError(exception.slice(0, MAX_EXCEPTION_MESSAGE_LENGTH))
  if (typeof result === 'string' && result.length <= PYTHON_OUTPUT_LIMIT_MB * 2 ** 20) return result
  const message = Object.entries(FAILURE_MESSAGES).find(([kind]) => kind === failure)?.[1]
  const error = new UserCodeError(message ?? FAILURE_MESSAGES.crash)
  sandbox.close(error)
  throw error
}

function createSession(sandbox: PythonSandbox): PythonSession {
  let remainingMs = PYTHON_TIME_LIMIT_SECONDS * 1000
  let previous: Promise<unknown> = Promise.resolve()

  async function send(request: PythonWorkRequest, isInterruptible: boolean): Promise<string> {
    const startedAt = performance.now()
    const timer = closeAfter(sandbox, remainingMs + (isInterruptible ? INTERRUPT_GRACE_ms : 0), 'time')
    const message = isInterruptible ? { ...request, interruptAfterMs: remainingMs } : request
    const reply = await sandbox.request(message).finally(() => clearTimeout(timer))
    remainingMs -= performance.now() - startedAt
    const { partialResult } = fieldsOf(reply)
    if (isInterruptible && typeof partialResult === 'string')
      throw new InterruptedCallError('memory', readResult(sandbox, { result: partialResult }))
    if (!isInterruptible || remainingMs > 0) return readResult(sandbox, reply)
    if (typeof fieldsOf(reply).result !== 'string') throw new UserCodeError(FAILURE_MESSAGES.time)
    throw new InterruptedCallError('time', readResult(sandbox, reply))
  }

  function enqueue(request: PythonWorkRequest, isInterruptible = false): Promise<string> {
    const result = previous.then(() => send(request, isInterruptible))
    previous = result.catch(() => {})
    return result
  }

  return {
    writeFiles: async (files) => void (await enqueue({ files })),
    call: (module, fn, argument) => enqueue({ module, fn, argument }),
    callInterruptibly: (module, fn, argument) => enqueue({ module, fn, argument }, true),
  }
}

/**
 * Runs `work` with a fresh, isolated interpreter, and downloads Python first if necessary. A failure is a
 * `UserCodeError` with a message for the user. After a cancellation, the promise rejects with the signal's reason.
 */
export async function withPython<T>(
  work: (python: PythonSession) => Promise<T>,
  { signal = new AbortController().signal, onProgress }: PythonSessionOptions = {},
): Promise<T> {
  if (import.meta.env.IS_SINGLE_FILE) throw new UserCodeError(PYTHON_MISSING_MESSAGE)
  onProgress?.({ text: 'Starting Python…', fraction: null })
  files ??= await downloadPython(signal, (fraction) => onProgress?.({ text: 'Downloading Python…', fraction })).catch(
    () => {
      throw signal.aborted ? signal.reason : createPythonDownloadError()
    },
  )
  signal.throwIfAborted()
  onProgress?.({ text: 'Starting Python…', fraction: null })
  const { sandbox, started } = spare ?? startInterpreter(files)
  spare = undefined
  const cancel = () => sandbox.close(signal.reason)
  signal.addEventListener('abort', cancel)
  try {
    await started
    onProgress?.({ text: 'Running Python…', fraction: null })
    return await work(createSession(sandbox))
  } finally {
    signal.removeEventListener('abort', cancel)
    sandbox.close(new Error('The Python session has ended'))
    prepareSpareInterpreter(files)
  }
}
