import { Worker } from 'node:worker_threads'

// The timing of the watchdog, a second thread that prints "Still working" while the main thread is busy.
//
// The main thread cannot report progress during a long synchronous call, such as hashing a million node names, because
// its timers do not fire.

export interface WatchdogTiming {
  /** The watchdog prints its first line this long after the process starts, unless progress was already reported. */
  readonly first_ms: number
  /** The watchdog prints a line if no progress has been reported for this long. */
  readonly silence_ms: number
  /** How often the watchdog checks whether the main thread is busy. */
  readonly poll_ms: number
}

/**
 * The watchdog waits slightly longer than `CliProgressReporter`. The reporter's lines are more informative, so it gets
 * the first chance to print.
 */
const DEFAULT_TIMING: WatchdogTiming = { first_ms: 10_200, silence_ms: 61_000, poll_ms: 200 }

/** The index in `counters` that the main thread increments while its event loop is running. The watchdog reads it. */
const EVENT_LOOP_TURNS = 0
/** The index in `counters` that the main thread increments each time it reports progress. */
const REPORTS = 1

const counters = new Int32Array(new SharedArrayBuffer(8))

/**
 * The code of the watchdog thread. It is plain JavaScript, so the thread starts without loading a compiler or a file.
 */
const THREAD_SOURCE = `
const { writeSync } = require('node:fs')
const { counters, first_ms, silence_ms, poll_ms, prefix } = require('node:worker_threads').workerData
let due_ms = first_ms
let seenTurns = 0
let seenReports = 0
setInterval(() => {
  const now_ms = 1000 * process.uptime()
  const turns = Atomics.load(counters, ${EVENT_LOOP_TURNS})
  const reports = Atomics.load(counters, ${REPORTS})
  if (reports !== seenReports) due_ms = now_ms + silence_ms
  if (turns === seenTurns && now_ms >= due_ms) {
    writeSync(2, prefix + 'Still working after ' + Math.floor(now_ms / 1000) + ' s\\n')
    due_ms = now_ms + silence_ms
  }
  seenTurns = turns
  seenReports = reports
}, poll_ms)
`

/** Postpones the watchdog's next line. */
export function resetProgressWatchdog(): void {
  Atomics.add(counters, REPORTS, 1)
}

/**
 * Starts a thread that prints a line on standard error when the main thread is busy and has reported no progress for
 * too long. Nothing is printed while the main thread only waits for input or output. The thread does not keep the
 * process alive.
 */
export function startProgressWatchdog(timing: WatchdogTiming = DEFAULT_TIMING): void {
  // On a terminal, first erase the current line, because it may contain a progress message.
  const prefix = process.stderr.isTTY ? '\r\u001b[K' : ''
  const workerData = { counters, prefix, ...timing }
  const worker = new Worker(THREAD_SOURCE, { eval: true, execArgv: [], workerData, stdout: true, stderr: true })
  // A progress line that cannot be written must not end the command.
  worker.on('error', () => {})
  worker.unref()
  setInterval(() => Atomics.add(counters, EVENT_LOOP_TURNS, 1), timing.poll_ms / 4).unref()
}
