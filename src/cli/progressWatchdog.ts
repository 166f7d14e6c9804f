import { Worker } from 'node:worker_threads'

// Some work is one long synchronous call that cannot report progress: hashing a million node names, checking the final
// state, or running a slow user function. A second thread reports such work, because timers cannot fire during it.

export interface WatchdogTiming {
  /** The time of the first line, counted from the start of the process, if nothing has reported progress by then. */
  readonly first_ms: number
  /** The longest silence after a report. */
  readonly silence_ms: number
  /** How often the two threads check on each other. */
  readonly poll_ms: number
}

/** These times are slightly later than those of `CliProgressReporter`, whose lines are more informative. */
const DEFAULT_TIMING: WatchdogTiming = { first_ms: 10_200, silence_ms: 61_000, poll_ms: 200 }

/** Slots of the shared counters. */
const EVENT_LOOP_TURNS = 0
const REPORTS = 1

const counters = new Int32Array(new SharedArrayBuffer(8))

/** Plain JavaScript, so that the thread starts without loading a compiler or a file. */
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
 * Prints a line on standard error whenever the main thread is busy and has been silent for too long. Waiting for input
 * or for a slow reader is not work, so it prints nothing then. The watchdog does not keep the process alive.
 */
export function startProgressWatchdog(timing: WatchdogTiming = DEFAULT_TIMING): void {
  // On a terminal, the line replaces the progress line that may be there.
  const prefix = process.stderr.isTTY ? '\r\u001b[K' : ''
  const workerData = { counters, prefix, ...timing }
  const worker = new Worker(THREAD_SOURCE, {
    eval: true,
    execArgv: [],
    workerData,
    stdout: true,
    stderr: true,
  })
  // A progress line that cannot be written must not end the command.
  worker.on('error', () => {})
  worker.unref()
  setInterval(() => Atomics.add(counters, EVENT_LOOP_TURNS, 1), timing.poll_ms / 4).unref()
}
