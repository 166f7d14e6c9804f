import type { ConfiguredThreadProgram } from './code.ts'
import type { ThreadHandlerContext, ThreadLabFact, ThreadsRole } from './facts.ts'
import type { ProgramLine, ValueFromMemoryOrMessage } from './program.ts'
import { THREAD_VIOLATION_CODES } from './releasedCodes.ts'
import { type MemoryAccessResult, SHARED_MEMORY_ADDRESS, THREAD_SCHEDULING_TIMER, type ThreadState } from './state.ts'

/**
 * The mean delay before a ready thread runs. Delays are exponentially distributed, so every ready thread is equally
 * likely to run next, regardless of history.
 */
export const MEAN_SCHEDULING_DELAY_us = 1000
const RANDOM_RESOLUTION = 4096

const NO_VALUE: ValueFromMemoryOrMessage = { value: 0, before: 0 }

/**
 * Creates the handlers of a thread, which runs one line each time it is scheduled.
 *
 * A line that uses shared memory takes three steps: the thread sends the access, memory performs it, and the thread
 * receives the answer. No simulated time passes between them, and playback stops only at the last.
 */
export function createThreadRole(code: ConfiguredThreadProgram): ThreadsRole<ThreadState> {
  return {
    onCommand(thread, _start, ctx) {
      scheduleTurn(thread, ctx)
      ctx.note?.({ kind: 'threadStarted' })
    },
    onRecover(thread, ctx) {
      if (thread.phase === 'ready') scheduleTurn(thread, ctx)
    },
    onTimer: (thread, _turn, ctx) => takeTurn(code, thread, ctx),
    onMessage(thread, message, from, ctx) {
      if (message.kind === 'answer' && thread.phase === 'running') onAccessResult(code, thread, message, ctx)
      else if (message.kind === 'wake' && thread.phase === 'waiting') {
        finishLine(code, thread, NO_VALUE, { kind: 'threadWoken' }, ctx)
      } else if (message.kind === 'mail') {
        thread.inbox.push({ from: from as string, value: message.value })
        if (thread.phase === 'waiting') receive(code, thread, ctx)
        else ctx.note?.({ kind: 'mailQueued', mail: message })
      }
    },
  }
}

function scheduleTurn(thread: ThreadState, ctx: ThreadHandlerContext): void {
  thread.phase = 'ready'
  ctx.setTimer(
    THREAD_SCHEDULING_TIMER,
    Math.ceil(-MEAN_SCHEDULING_DELAY_us * Math.log((ctx.choose(RANDOM_RESOLUTION) + 0.5) / RANDOM_RESOLUTION)),
    'background',
  )
}

function takeTurn(code: ConfiguredThreadProgram, thread: ThreadState, ctx: ThreadHandlerContext): void {
  const line = code.lineAt(thread)
  if (line === undefined || thread.phase !== 'ready') return
  const local = code.localContextOf(ctx.self as string, thread)
  if (line.access) {
    const access = { kind: 'access', ...line.access(local) } as const
    thread.phase = 'running'
    ctx.send(SHARED_MEMORY_ADDRESS, access)
    ctx.note?.({ kind: 'accessStarted', access })
  } else if (line.send) {
    const { to, ...content } = line.send(local)
    const mail = { kind: 'mail', ...content } as const
    ctx.send(to, mail)
    ctx.note?.({ kind: 'mailSent', mail, to })
    finishLine(code, thread, NO_VALUE, undefined, ctx)
  } else if (line.receives) receive(code, thread, ctx)
  else finishLine(code, thread, NO_VALUE, undefined, ctx)
}

function receive(code: ConfiguredThreadProgram, thread: ThreadState, ctx: ThreadHandlerContext): void {
  const message = thread.inbox.shift()
  if (message === undefined) block(thread, { kind: 'inboxEmpty' }, ctx)
  else finishLine(code, thread, { ...NO_VALUE, ...message }, { kind: 'mailReceived', ...message }, ctx)
}

function onAccessResult(
  code: ConfiguredThreadProgram,
  thread: ThreadState,
  answer: MemoryAccessResult,
  ctx: ThreadHandlerContext,
): void {
  const access = ctx.note && code.accessOf(ctx.self as string, thread)
  const fact: ThreadLabFact | undefined = access && {
    kind: 'accessAnswered',
    access,
    answer,
    guard: code.shared[access.on]?.lock,
    lockNoun: code.program.lockNoun,
  }
  if (answer.waits) block(thread, fact, ctx)
  else finishLine(code, thread, answer, fact, ctx)
}

function block(thread: ThreadState, fact: ThreadLabFact | undefined, ctx: ThreadHandlerContext): void {
  thread.phase = 'waiting'
  if (fact) ctx.note?.(fact)
  ctx.note?.({ kind: 'threadBlocked', line: thread.line as string })
}

/**
 * Completes the current line and moves to the next one. It reports `fact`, unless the line defines a fact of its own.
 */
function finishLine(
  code: ConfiguredThreadProgram,
  thread: ThreadState,
  received: ValueFromMemoryOrMessage,
  fact: ThreadLabFact | undefined,
  ctx: ThreadHandlerContext,
): void {
  const name = ctx.self as string
  const line = code.lineAt(thread) as ProgramLine
  const set = line.sets?.(code.localContextOf(name, thread), received)
  if (set) thread.locals = { ...thread.locals, ...set }
  const local = code.localContextOf(name, thread)
  const outcome = line.test?.holds(local, received)
  const violation = line.violation?.(local, received)
  const action = ctx.note && (line.fact?.(local, received) ?? fact)
  if (action) ctx.note?.(action)
  ctx.note?.({ kind: 'lineFinished', line: thread.line as string, assigned: set, condition: outcome })
  if (violation) {
    thread.wrong = THREAD_VIOLATION_CODES[violation]
    ctx.note?.({ kind: 'violationCaused', violation })
  }
  advanceLine(code, name, thread, outcome === false ? line.test?.otherwise : line.goto)
  if (thread.line === null) thread.phase = 'done'
  else scheduleTurn(thread, ctx)
}

function advanceLine(
  code: ConfiguredThreadProgram,
  name: string,
  thread: ThreadState,
  target: string | undefined,
): void {
  const ids = code.lineIdsOf(name)
  const { name: routine, rounds } = code.routineOf(name)
  const next = target === undefined ? ids[ids.indexOf(thread.line as string) + 1] : `${routine}.${target}`
  if (target === 'exit') thread.line = null
  else if (next !== undefined && target !== 'end') thread.line = next
  else thread.line = rounds !== undefined && ++thread.round === rounds ? null : (ids[0] as string)
}
