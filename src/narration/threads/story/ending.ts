// How a run of threads ends, and through which events.
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { capitalize, formatCount } from '../../../engine/text/plural.ts'
import { ConfiguredThreadProgram } from '../../../protocols/threads/code.ts'
import type { ThreadProgramName, ThreadsAction, ThreadsConfig } from '../../../protocols/threads/config.ts'
import type { ThreadLabFact } from '../../../protocols/threads/facts.ts'
import type { ThreadViolation } from '../../../protocols/threads/releasedCodes.ts'
import type { ThreadStatus, ThreadsSnapshot } from '../../../protocols/threads/snapshot.ts'
import type { ThreadsNodeState } from '../../../protocols/threads/state.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { joinSentences, nodeInSentence, say } from '../../sentence.ts'
import type { FinishedRun, ValueExplanation } from '../../story/labStory.ts'
import { formatThreadsOutcome, THREADS_OUTCOME_TEXTS } from '../outcomeText.ts'
import { describeWhatThreadWaitsFor } from '../stuck.ts'

export type FinishedThreadsRun = FinishedRun<ThreadsNodeState, ThreadsConfig, ThreadLabFact, ThreadsAction>

/** For each program, its correct variant and the reason why that variant works in every interleaving. */
export const CORRECT_THREAD_VARIANTS: Readonly<Record<ThreadProgramName, readonly [variant: string, reason: string]>> =
  {
    counter: ['lock', 'the lock lets only one thread at a time read and write the counter'],
    semaphore: ['semaphore', 'down() tests and decrements the semaphore in one atomic step'],
    condition: ['while', 'a consumer checks the condition again after it wakes up'],
    barrier: ['barrier', 'the barrier holds every thread until all threads have written'],
    philosophers: [
      'oneRight',
      'every philosopher takes the lower-numbered fork first, so no cycle of waiting can form',
    ],
    barber: ['semaphores', 'the semaphore remembers a signal even if the barber is not asleep yet'],
    smokers: ['both', 'a smoker takes either both ingredients or none'],
    buffer: ['downFirst', 'a thread waits for a slot or an item before it acquires the lock'],
    master: ['sender', 'the master stores each reply in the slot of its sender'],
    queue: ['lock', 'the lock lets only one worker at a time take the next job'],
  }

/** For each program's faulty variant, the cause of its failure, and the reason why a run can still succeed. */
const FAULTY_VARIANTS: Readonly<Record<ThreadProgramName, readonly [failure: string, luck: string]>> = {
  counter: [
    'another thread wrote the counter between its read and its write',
    'no thread wrote between another thread’s read and write',
  ],
  semaphore: [
    'testing and decrementing “free” are two steps, and another thread ran between them',
    'no third thread entered while two were inside',
  ],
  condition: [
    'another consumer took the item first, and “if” does not check again after wait()',
    'no woken consumer lost its item to another consumer',
  ],
  barrier: [
    'no barrier keeps the thread in the same phase as its neighbor',
    'each thread happened to read just after its neighbor had written',
  ],
  philosophers: ['each philosopher holds one fork', 'each of them eventually found both forks free'],
  barber: [
    'another customer took the last chair after it had checked',
    'he never fell asleep with a customer left waiting',
  ],
  smokers: [
    'the smokers take ingredients one at a time, and the wrong smoker took one',
    'the right smoker happened to take each ingredient',
  ],
  buffer: [
    'a thread blocks in down() while it holds the lock that the others need',
    'no thread had to wait in down() while it held the lock',
  ],
  master: [
    'the replies arrived in another order than the master had sent the work',
    'the replies happened to arrive in the workers’ order',
  ],
  queue: ['two workers read “next” before either had advanced it', 'no job was handed out twice'],
}

const VIOLATION_PREDICATES: Readonly<Record<ThreadViolation, string>> = {
  lostUpdate: 'overwrites an update',
  tooManyInside: 'enters a full critical section',
  missingItem: 'takes an item that is not there',
  earlyRead: 'reads its neighbor’s part too early',
  lateRead: 'reads its neighbor’s part too late',
  sharedChair: 'sits down although no chair is free',
  bufferOverflow: 'adds an item to a full buffer',
  bufferUnderflow: 'takes an item from an empty buffer',
  misplacedResult: 'stores a result in the wrong slot',
  duplicateJob: 'does a job a second time',
}

const LOST_WAKE_UP = 'the bell rang after the barber had checked the chairs but before he slept, so the signal was lost'

const MAX_NAMED_WAITS = 2

/** Endings that share a `reading` count as the same failure, so a change between them is not blamed. */
interface ThreadsEnding extends ValueExplanation {
  readonly reading: string
  readonly isBad: boolean
}

/** @param isCausedByDisabledLine whether the run ends differently with all its lines. */
export function describeThreadsEnding(snapshot: ThreadsSnapshot, isCausedByDisabledLine = false): ThreadsEnding {
  const { outcome, blockedForever, livelocked, ready, memory } = snapshot
  const { program, variant, without } = memory.setup
  const [correctVariant, reason] = CORRECT_THREAD_VARIANTS[program]
  const disabled = isCausedByDisabledLine ? describeDisabledLines(snapshot) : undefined
  // A thread that stops after a violation must not seem to cause or to prevent that violation.
  if (blockedForever.length > 0 && !(snapshot.violation && snapshot.killed.length > 0))
    return { ...explainThreadBlocking(snapshot, disabled), reading: 'Blocked forever', isBad: true }
  const violation = explainThreadViolation(snapshot, isCausedByDisabledLine)
  if (violation && snapshot.violation) {
    const ending = { ...violation, reading: capitalize(THREADS_OUTCOME_TEXTS[snapshot.violation]), isBad: true }
    if (outcome?.kind !== 'counter') return ending
    return {
      ...ending,
      outcome: `The counter ends at ${outcome.count} instead of ${memory.setup.threads * memory.setup.rounds}`,
      detail: say`${disabled ? `${disabled}, and ` : ''}${nodesInSentence(snapshot.violators)} overwrote another thread’s update after reading an old value`,
    }
  }
  if (outcome === undefined && livelocked.length > 0)
    return {
      kind: 'livelock',
      reading: 'Livelock',
      isBad: true,
      outcome:
        livelocked.length > 1 ? 'The philosophers are in a livelock' : `${livelocked[0]} keeps retrying without eating`,
      detail: [
        `${disabled ? `${disabled}, and ` : ''}${livelocked.length > 1 ? 'each' : livelocked[0]} finds the second fork taken, releases the first and tries again`,
      ],
    }
  if (outcome === undefined) {
    const awaitsUser = memory.scheduler === 'hand'
    const detail = awaitsUser
      ? say`you choose the next thread, and ${nodesInSentence(ready)} can run`
      : say`the run has reached its time limit`
    const unfinished = { kind: 'unfinished', outcome: 'The program has not finished', detail, awaitsUser }
    return { ...unfinished, reading: 'Not finished', isBad: false }
  }
  if (outcome.kind === 'threadKilled') {
    const outcome = 'Not every thread finishes'
    return { kind: 'threadKilled', reading: 'Incomplete', isBad: true, outcome, detail: describeStop(snapshot) }
  }
  const text = formatThreadsOutcome(outcome)
  const prefix = { counter: 'The counter ends at ', haircuts: 'The barber gives ' }[outcome.kind as string]
  const result = outcome.kind === 'counter' ? `${prefix}${outcome.count}` : capitalize(`${prefix ?? ''}${text}`)
  if (outcome.isWrong) {
    const cause = disabled ?? (without.length === 0 ? LOST_WAKE_UP : undefined)
    return {
      kind: 'workLeft',
      reading: capitalize(text),
      isBad: true,
      outcome: result,
      detail: cause ? [cause] : undefined,
    }
  }
  const cause = variant === correctVariant ? reason : `in this interleaving ${FAULTY_VARIANTS[program][1]}`
  // These reasons hold only for the complete program.
  const detail = without.length === 0 ? [cause] : undefined
  return { kind: 'succeeded', reading: 'Correct', isBad: false, outcome: result, detail }
}

export function explainThreadBlocking(snapshot: ThreadsSnapshot, disabled?: string): ValueExplanation {
  const { blockedForever, blockedByKilled, deadlockCycle, killed, code, memory } = snapshot
  const { program, variant, without } = memory.setup
  const waits = describeWaits(snapshot, blockedForever)
  const subject =
    blockedForever.length === 1 ? `Thread ${blockedForever[0]} is` : `${blockedForever.length} threads are`
  const blocked = { kind: 'blockedByKilled', outcome: `${subject} blocked forever` }
  // A thread stays in the middle of a line only if its memory access has no reply, which is not a deadlock.
  const unanswered = snapshot.threads.filter(({ phase }) => phase === 'running').map(({ name }) => name)
  if (unanswered.length > 0 && deadlockCycle.length === 0)
    return {
      ...blocked,
      kind: 'deadlock',
      detail: say`${nodesInSentence(unanswered)} got no reply from the shared memory`,
    }
  if (blockedByKilled.length > 0)
    return { ...blocked, detail: say`${waits}, and ${nodesInSentence(killed)} will never run again` }
  const deadlock = { kind: 'deadlock', outcome: 'The threads deadlock' }
  if (disabled) return { ...deadlock, detail: say`${disabled}, so ${waits}` }
  if (deadlockCycle.length > 1) {
    const lock = code.program.lockNoun ?? 'lock'
    return {
      ...deadlock,
      outcome: `${formatCount(deadlockCycle.length, 'thread')} deadlock`,
      detail: say`each holds a ${lock} and waits for the ${lock} of the next, in a cycle`,
    }
  }
  // The known bug is certain only if nothing else is wrong.
  const isOwnBug = variant !== CORRECT_THREAD_VARIANTS[program][0] && without.length + killed.length === 0
  return {
    ...deadlock,
    detail: isOwnBug ? [program === 'barber' ? LOST_WAKE_UP : FAULTY_VARIANTS[program][0]] : waits,
  }
}

export function explainThreadViolation(
  snapshot: ThreadsSnapshot,
  isCausedByDisabledLine = false,
): (ValueExplanation & { readonly detail: Sentence }) | undefined {
  const { violation, violators, memory } = snapshot
  if (violation === undefined) return undefined
  const { program, variant, without } = memory.setup
  const isOwnBug =
    !isCausedByDisabledLine &&
    variant !== CORRECT_THREAD_VARIANTS[program][0] &&
    program !== 'buffer' &&
    !without.some((id) => id.endsWith('.lock'))
  const cause = (isOwnBug ? undefined : describeDisabledLines(snapshot)) ?? FAULTY_VARIANTS[program][0]
  return { kind: 'violation', outcome: `Thread ${violators[0]} ${VIOLATION_PREDICATES[violation]}`, detail: [cause] }
}

function describeStop({ killed, threads, code }: ThreadsSnapshot): Sentence | undefined {
  const thread = threads.find(({ name }) => name === killed[0])
  const line = thread && code.lineAt(thread.state)
  if (!thread || !line || killed.length > 1) return undefined
  const others = threads.length > 1 ? ', and no other thread is blocked' : ''
  return say`${nodeInSentence(thread.name)} stopped at the line “${line.text.trim()}”${others}`
}

function describeDisabledLines({ memory }: ThreadsSnapshot): string | undefined {
  const { lines } = ConfiguredThreadProgram.of({ ...memory.setup, without: [] })
  const texts = distinctItems(memory.setup.without.flatMap((id) => lines.get(id)?.text.trim() ?? []))
  if (texts.length === 0) return undefined
  return texts.length > 2
    ? `${texts.length} lines are disabled`
    : `${texts.join(' and ')} ${texts.length === 1 ? 'is' : 'are'} disabled`
}

/** Names the threads that wait directly for a killed thread first. */
function describeWaits(snapshot: ThreadsSnapshot, names: readonly string[]): Sentence {
  const { threads, killed, code } = snapshot
  const waitsForKilled = (thread: ThreadStatus) =>
    Number(snapshot.waitsFor(thread).some((name) => killed.includes(name)))
  return joinSentences(
    threads
      .filter(({ name }) => names.includes(name))
      .sort((a, b) => waitsForKilled(b) - waitsForKilled(a))
      .slice(0, MAX_NAMED_WAITS)
      .map((thread) => {
        const kind = code.program.lockNoun ? undefined : code.shared[thread.waitsAt ?? '']?.kind
        return say`${nodeInSentence(thread.name)} waits for ${kind ? `${kind} ` : ''}${describeWhatThreadWaitsFor(snapshot, thread)}`
      }),
  )
}
