import { callSegment, errorSegment, nodeSegment, type Role, type Sentence, say } from '../../engine/kernel/role.ts'
import type { Code } from './code.ts'
import { milestones } from './milestones.ts'
import { OUTCOME_TEXTS } from './outcomeText.ts'
import type { Got, Line } from './program.ts'
import { VIOLATION_CODES } from './releasedCodes.ts'
import {
  type Access,
  type Answer,
  MEMORY,
  type Thread,
  type ThreadsCommand,
  type ThreadsContext,
  type ThreadsMessage,
  type ThreadsTimer,
  TURN,
} from './state.ts'
import { accessWords, label } from './words.ts'

/**
 * The mean delay before a ready thread runs. Delays are exponentially distributed, so every ready thread is equally
 * likely to run next, regardless of history.
 */
export const MEAN_TURN_us = 1000
const DRAWS = 4096

const NOTHING: Got = { value: 0, before: 0 }

/**
 * Creates the role of a thread, which runs one line per turn. A line that uses shared memory consists of three
 * instantaneous events: the thread sends the access, memory performs it, and the thread receives the answer. The first
 * two are routine steps.
 */
export function threadRole(code: Code): Role<Thread, ThreadsMessage, ThreadsTimer, ThreadsCommand> {
  return {
    onCommand(thread, _start, ctx) {
      getReady(thread, ctx)
      ctx.announce?.({ routine: true, says: say`Thread ${nodeSegment(ctx.self)} is ready to run` })
    },
    onRecover(thread, ctx) {
      if (thread.phase === 'ready') getReady(thread, ctx)
    },
    onTimer: (thread, _turn, ctx) => takeTurn(code, thread, ctx),
    onMessage(thread, message, from, ctx) {
      if (message.kind === 'answer' && thread.phase === 'running') hear(code, thread, message, ctx)
      else if (message.kind === 'wake' && thread.phase === 'waiting') {
        ctx.announce?.({ routine: true })
        finishLine(code, thread, NOTHING, say`is unblocked and can run again`, ctx)
      } else if (message.kind === 'mail') {
        thread.inbox.push({ from: from as string, value: message.value })
        if (thread.phase === 'waiting') receive(code, thread, ctx)
        else
          ctx.explain?.({
            says: say`Thread ${nodeSegment(ctx.self)} is not receiving yet, so the message ${callSegment(label(message))} waits in its inbox`,
          })
      }
    },
  }
}

function getReady(thread: Thread, ctx: ThreadsContext): void {
  thread.phase = 'ready'
  ctx.setTimer(TURN, Math.ceil(-MEAN_TURN_us * Math.log((ctx.choose(DRAWS) + 0.5) / DRAWS)), 'background')
}

function takeTurn(code: Code, thread: Thread, ctx: ThreadsContext): void {
  const line = code.lineAt(thread)
  if (line === undefined || thread.phase !== 'ready') return
  const own = code.localContextOf(ctx.self as string, thread)
  if (line.access) {
    const access = { kind: 'access', ...line.access(own) } as const
    thread.phase = 'running'
    ctx.send(MEMORY, access)
    ctx.announce?.({
      routine: true,
      says: say`Thread ${nodeSegment(ctx.self)} is scheduled and starts ${callSegment(label(access))} on shared memory`,
    })
  } else if (line.send) {
    const { to, ...content } = line.send(own)
    const mail = { kind: 'mail', ...content } as const
    ctx.send(to, mail)
    ctx.explain?.({
      says: say`Thread ${nodeSegment(ctx.self)} calls send()`,
      sends: say`sends the message ${callSegment(label(mail))} to ${nodeSegment(to)}`,
    })
    finishLine(code, thread, NOTHING, [], ctx)
  } else if (line.receives) receive(code, thread, ctx)
  else finishLine(code, thread, NOTHING, [], ctx)
}

function receive(code: Code, thread: Thread, ctx: ThreadsContext): void {
  const letter = thread.inbox.shift()
  if (letter === undefined) block(thread, say`calls receive() and blocks, because its inbox is empty`, ctx)
  else
    finishLine(
      code,
      thread,
      { ...NOTHING, ...letter },
      say`receives the value ${letter.value} from ${nodeSegment(letter.from)}`,
      ctx,
    )
}

function hear(code: Code, thread: Thread, answer: Answer, ctx: ThreadsContext): void {
  const name = ctx.self as string
  const words = ctx.explain ? accessWords(code, name, code.accessOf(name, thread) as Access, answer) : []
  if (answer.waits) block(thread, words, ctx)
  else finishLine(code, thread, answer, words, ctx)
}

function block(thread: Thread, words: Sentence, ctx: ThreadsContext): void {
  thread.phase = 'waiting'
  ctx.announce?.({
    line: thread.line as string,
    value: 'blocked',
    says: say`Thread ${nodeSegment(ctx.self)} ${words}`,
    milestone: milestones.block(ctx.self),
  })
}

function finishLine(code: Code, thread: Thread, got: Got, words: Sentence, ctx: ThreadsContext): void {
  const name = ctx.self as string
  const line = code.lineAt(thread) as Line
  const set = line.sets?.(code.localContextOf(name, thread), got)
  if (set) thread.locals = { ...thread.locals, ...set }
  const own = code.localContextOf(name, thread)
  const outcome = line.test?.holds(own, got)
  const violation = line.violation?.(own, got)
  ctx.explain?.({
    line: thread.line as string,
    ...(set && { value: Object.values(set).join(', ') }),
    ...(outcome !== undefined && { value: outcome ? 'yes' : 'no' }),
    ...(!line.send && {
      says: say`Thread ${nodeSegment(name)} ${line.says?.(own, got) ?? words}${violation ? say`. Error: ${errorSegment(OUTCOME_TEXTS[violation])}` : ''}`,
    }),
  })
  if (violation) {
    thread.wrong = VIOLATION_CODES[violation]
    ctx.announce?.({ milestone: milestones.violation(violation) })
  }
  moveOn(code, name, thread, outcome === false ? line.test?.otherwise : line.goto)
  if (thread.line === null) thread.phase = 'done'
  else getReady(thread, ctx)
}

function moveOn(code: Code, name: string, thread: Thread, target: string | undefined): void {
  const ids = code.lineIdsOf(name)
  const { name: routine, rounds } = code.routineOf(name)
  const next = target === undefined ? ids[ids.indexOf(thread.line as string) + 1] : `${routine}.${target}`
  if (target === 'exit') thread.line = null
  else if (next !== undefined && target !== 'end') thread.line = next
  else thread.line = rounds !== undefined && ++thread.round === rounds ? null : (ids[0] as string)
}
