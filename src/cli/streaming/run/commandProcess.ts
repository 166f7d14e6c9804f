import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from 'node:child_process'
import { constants } from 'node:os'
import type { Readable } from 'node:stream'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { isWindows } from '../../platform.ts'
import type { LineSplitter } from './lineSplitter.ts'

export interface ChildProcessOptions {
  /** The program and its arguments. */
  readonly argv: readonly string[]
  readonly folder: string
  readonly environment: NodeJS.ProcessEnv
  /** The program's standard input. The producer may reuse a chunk's memory once the next chunk is requested. */
  readonly input: Iterable<Buffer> | AsyncIterable<Buffer>
  readonly output: LineSplitter
  readonly errorOutput: LineSplitter
  /** 0 means no limit. */
  readonly timeout_ms: number
  /** Aborting this signal kills the process and its children immediately. */
  readonly signal: AbortSignal
}

export interface ProcessOutcome {
  /** The exit status. As in a shell, it is 128 plus the signal's number if a signal ended the process. */
  readonly status: number
  readonly hasTimedOut: boolean
  /** Whether the process exited with so much input unread that Hadoop would fail with "Broken pipe". */
  readonly hasBrokenPipe: boolean
}

/**
 * The size of Hadoop's buffer for a program's input. Hadoop ignores a broken pipe during the final flush, so a program
 * may leave an input of this size unread without failing.
 */
const HADOOP_PIPE_BUFFER_BYTES = 128 * 1024
const MAX_TIMEOUT_TICK_ms = 250
/** After a program has failed, its background processes get this much time to close the output streams. */
const FAILURE_GRACE_ms = 1000

/**
 * A shell script that connects the program to real pipes, as Hadoop does. Node.js would use sockets, and the program
 * could then not open `/dev/stdin` or `/dev/stderr`. The script writes the program's exit status to file descriptor 3,
 * and also writes "unread" there if the program left input unread. The program's arguments are passed on unchanged.
 */
const PIPE_SCRIPT = `{ { { command -p cat 2>/dev/null || echo unread >&3; } | { ("$@") 3>&- 4>&-; echo "status $?" >&3; }
} 2>&1 >&4 | command -p cat >&2; } 4>&1 | command -p cat`

/** Runs a program until it and its children have closed their output. Rejects if the input or a line handler throws. */
export async function runCommandProcess(request: ChildProcessOptions): Promise<ProcessOutcome> {
  const { signal } = request
  signal.throwIfAborted()
  const child = startProcess(request)
  const errors: unknown[] = []
  let report = ''
  let hasTimedOut = false
  let isStopped = false
  let graceTimer: NodeJS.Timeout | undefined
  const stop = () => {
    if (isStopped) return
    isStopped = true
    killWithChildren(child)
    // A process that has left the process group could keep the streams open forever.
    for (const stream of child.stdio ?? []) stream?.destroy()
  }
  const fail = (error: unknown) => {
    errors.push(error)
    stop()
  }
  const closed = new Promise<number>((resolve) => {
    child.on('error', fail)
    child.on('close', (code, name) => resolve(code ?? 128 + constants.signals[name ?? 'SIGKILL']))
  })
  const idleTimer = startIdleTimer(request.timeout_ms, () => {
    hasTimedOut = true
    stop()
  })
  const readLines = (stream: Readable, lines: LineSplitter) =>
    stream.on('data', (chunk: Buffer) => {
      idleTimer.reset()
      try {
        if (!isStopped) lines.push(chunk)
      } catch (error) {
        fail(error)
      }
    })
  const reportedStatus = () => Number(/status (\d+)/.exec(report)?.[1] ?? 0)
  signal.addEventListener('abort', stop)
  try {
    readLines(child.stdout, request.output)
    readLines(child.stderr, request.errorOutput)
    child.stdio[3]?.on('data', (chunk: Buffer) => {
      report += chunk.toString()
      if (reportedStatus() !== 0) graceTimer ??= setTimeout(stop, FAILURE_GRACE_ms)
    })
    const [written, exitCode] = await Promise.all([
      writeInput(child, request.input, idleTimer.reset).catch(fail),
      closed,
    ])
    signal.throwIfAborted()
    if (errors.length > 0) throw errors[0]
    request.output.end()
    request.errorOutput.end()
    const isUnread = written?.hasFailed === true || report.includes('unread')
    const hasBrokenPipe = isUnread && (written?.bytes ?? 0) > HADOOP_PIPE_BUFFER_BYTES
    return { status: reportedStatus() || exitCode, hasTimedOut, hasBrokenPipe }
  } finally {
    signal.removeEventListener('abort', stop)
    idleTimer.stop()
    clearTimeout(graceTimer)
    stop()
  }
}

function startProcess({ argv, folder, environment }: ChildProcessOptions): ChildProcessWithoutNullStreams {
  const options = { cwd: folder, env: environment }
  if (isWindows()) return spawn(argv[0] as string, argv.slice(1), options)
  // `detached` starts a new process group, so that one signal reaches the program and all of its children.
  return spawn('/bin/sh', ['-c', PIPE_SCRIPT, 'sh', ...argv], {
    ...options,
    detached: true,
    stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
  })
}

function killWithChildren({ pid, exitCode }: ChildProcessWithoutNullStreams): void {
  if (pid === undefined) return
  try {
    if (!isWindows()) process.kill(-pid, 'SIGKILL')
    else if (exitCode === null) spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'])
  } catch {
    // Every process of the group has already exited.
  }
}

async function writeInput(
  { stdin }: ChildProcessWithoutNullStreams,
  input: ChildProcessOptions['input'],
  onProgress: () => void,
): Promise<{ bytes: number; hasFailed: boolean }> {
  // Ignore the `error` event, because the callback of `write` below receives the same error.
  stdin.on('error', () => {})
  let bytes = 0
  let hasFailed = false
  for await (const chunk of input) {
    bytes += chunk.length
    hasFailed ||= await new Promise<boolean>((resolve) => stdin.write(chunk, (error) => resolve(error != null)))
    // After a failed write, stop only if the input is long. A short input is always read to its end, so that the job's
    // record counters do not depend on when the program exited.
    if (hasFailed && bytes > HADOOP_PIPE_BUFFER_BYTES) break
    onProgress()
    // Yield to the event loop. Otherwise, writes that complete immediately would block the other tasks and Ctrl+C.
    await nextTurn()
  }
  stdin.end()
  return { bytes, hasFailed }
}

/**
 * Calls `onTimeout` if the timer is not reset for `timeout_ms`. It counts timer ticks instead of reading the clock, so
 * that the user's program does not time out just because this process was busy or suspended.
 */
function startIdleTimer(timeout_ms: number, onTimeout: () => void): { reset: () => void; stop: () => void } {
  const tick_ms = Math.min(MAX_TIMEOUT_TICK_ms, timeout_ms / 4)
  let idle_ms = 0
  const onTick = () => {
    idle_ms += tick_ms
    if (idle_ms > timeout_ms) onTimeout()
  }
  const timer = timeout_ms > 0 ? setInterval(onTick, tick_ms) : undefined
  return {
    reset: () => {
      idle_ms = 0
    },
    stop: () => clearInterval(timer),
  }
}
