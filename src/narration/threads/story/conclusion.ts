import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { distinctItems, namesOfItems } from '../../../engine/text/collections.ts'
import { capitalize, formatCount } from '../../../engine/text/plural.ts'
import { ConfiguredThreadProgram } from '../../../protocols/threads/code.ts'
import type { ThreadProgramName, ThreadsAction, ThreadsConfig } from '../../../protocols/threads/config.ts'
import type { ThreadLabFact } from '../../../protocols/threads/facts.ts'
import type { ThreadsOutcome, ThreadViolation } from '../../../protocols/threads/releasedCodes.ts'
import { type ThreadStatus, ThreadsSnapshot } from '../../../protocols/threads/snapshot.ts'
import type { ThreadsNodeState } from '../../../protocols/threads/state.ts'
import { SHARED_MEMORY_ADDRESS } from '../../../protocols/threads/state.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { changedValueInSentence, joinSentences, nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import type { CauseExperiment, Conclusion, FinishedRun, RunChange } from '../../story/labStory.ts'
import { formatThreadsOutcome } from '../outcomeText.ts'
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
    'no barrier keeps it in the same phase as its neighbor',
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

const MAX_NAMED_WAITS = 2

export function concludeThreadsRun(run: FinishedThreadsRun): Conclusion {
  const conclusion = describeEnding(run)
  const text = sentenceToText(conclusion.says)
  // Each choice of the next thread is an action, but only all choices together are a cause.
  const isChoice = ({ action }: RunChange) => action?.do === 'run' || action?.do === 'chance'
  const isNamed = ({ change, matters }: CauseExperiment) =>
    isChoice(change) ||
    (isKill(change) && matters && text.includes('killed')) ||
    (disablesLines(change) && text.includes('disabled') && (matters || text.includes('although')))
  const hasChosen = !conclusion.awaitsUser && run.changes.some(({ action }) => action.do === 'run')
  return {
    ...conclusion,
    says: hasChosen ? say`With your schedule: ${conclusion.says}` : conclusion.says,
    claims: run.experiments.filter(isNamed).map((experiment) => claimOf(experiment)),
  }
}

const isKill = ({ step }: RunChange) => step?.kind === 'crash'
const disablesLines = ({ settings }: RunChange) => settings?.includes('without')

/**
 * Returns the clause ", because …" for a failure, or nothing if its cause is unknown. A kill or a disabled line is the
 * cause only if the failure does not happen without it.
 */
function explainFailure(run: FinishedThreadsRun, ownBug: string, hasFailed: (other: ThreadsSnapshot) => unknown) {
  const snapshot = new ThreadsSnapshot(run.end)
  const { program, variant } = snapshot.memory.setup
  const disabled = describeDisabledLines(snapshot)
  const suspects = run.experiments.filter(({ change }) => isKill(change) || disablesLines(change))
  const cause = suspects.find(({ repeated }) => !hasFailed(new ThreadsSnapshot(repeated.end)))?.change
  if (cause) return say`, because ${isKill(cause) ? describeKilled(snapshot) : (disabled ?? ownBug)}`
  const isCorrect = variant === CORRECT_THREAD_VARIANTS[program][0]
  if (isCorrect) return disabled && snapshot.killed.length === 0 ? `, because ${disabled}` : ''
  return suspects.length > 0 || (!disabled && snapshot.killed.length === 0) ? `, because ${ownBug}` : ''
}

function describeEnding(run: FinishedThreadsRun): Conclusion {
  const snapshot = new ThreadsSnapshot(run.end)
  const { outcome, killed, deadlocked, blockedByKilled, deadlockCycle, livelocked, ready, code, memory } = snapshot
  const { program, variant } = memory.setup
  const disabled = describeDisabledLines(snapshot)
  const [correctVariant, reason] = CORRECT_THREAD_VARIANTS[program]
  const [failure, luck] = FAULTY_VARIANTS[program]
  const conclude = (kind: string, says: Sentence): Conclusion => ({ kind, says })

  const direct = namesOfItems(
    snapshot.threads.filter((thread) => snapshot.waitsFor(thread).some((other) => killed.includes(other))),
  )
  const isChain = direct.length > 0 && direct.length < blockedByKilled.length
  if (blockedByKilled.length > 0)
    return conclude(
      'blockedByKilled',
      say`${wrongValueInSentence(`${blockedByKilled.length === 1 ? `Thread ${blockedByKilled[0]} is` : `${blockedByKilled.length} threads are`} blocked forever`)}, because ${describeKilled(snapshot)}. ${describeWaits(snapshot, isChain ? direct : blockedByKilled)}${isChain ? ', and each of the others waits for a thread that is blocked' : ''}.`,
    )
  if (deadlockCycle.length > 1) {
    const lock = code.program.lockNoun ?? 'lock'
    return conclude(
      'deadlock',
      say`${wrongValueInSentence('Deadlock')}: ${nodesInSentence(deadlockCycle)} can never continue, because each holds a ${lock} and waits for the ${lock} of the next, in a cycle.`,
    )
  }
  if (deadlocked.length > 0) {
    const ownBug = program === 'barber' ? LOST_WAKE_UP : failure
    const cause = explainFailure(run, ownBug, (other) => other.deadlocked.length > 0)
    return conclude(
      'deadlock',
      say`${wrongValueInSentence('The threads deadlock')}${cause}. ${describeWaits(snapshot, deadlocked)}.`,
    )
  }
  const violation = describeThreadViolation(snapshot)
  if (violation && outcome?.kind === 'counter') {
    const expected = memory.setup.threads * memory.setup.rounds
    const lost = expected - outcome.count
    const cause =
      lost > 1
        ? say`${wrongValueInSentence(`${lost} updates are lost`)}, because ${nodesInSentence(snapshot.violators)} overwrote other threads’ increments after reading an old value${disabled ? ` (${disabled})` : ''}.`
        : violation
    return conclude('violation', say`${cause} The counter ends at ${outcome.count} instead of ${expected}.`)
  }
  if (violation) return conclude('violation', violation)
  if (outcome === undefined) {
    if (livelocked.length > 0)
      return conclude(
        'livelock',
        say`${wrongValueInSentence('Livelock')}: ${nodesInSentence(livelocked)} ${livelocked.length === 1 ? 'keeps' : 'keep'} retrying without eating${explainFailure(run, 'each finds the second fork taken and releases the first', (other) => other.livelocked.length > 0)}.`,
      )
    const waiting = namesOfItems(snapshot.threads.filter(({ phase }) => phase === 'waiting'))
    const cause =
      memory.scheduler === 'hand'
        ? ', because you choose the next thread'
        : explainFailure(run, 'the run has reached its time limit', (other) => other.outcome === undefined)
    return {
      kind: 'unfinished',
      says: say`${changedValueInSentence('The program has not finished')}${cause || ' within the time limit'}. ${waiting.length > 0 ? say`${describeWaits(snapshot, waiting)}, but ` : ''}${nodesInSentence(ready)} can run.`,
      awaitsUser: memory.scheduler === 'hand',
    }
  }
  if (outcome.kind === 'threadKilled') {
    const counter = program === 'counter' ? `, and the counter ends at ${memory.cells.counter?.value}` : ''
    const lost = run.recording.messages.filter(
      ({ lost, from }) => lost === 'receiverDown' && from !== SHARED_MEMORY_ADDRESS,
    )
    const loss =
      lost.length > 0
        ? `, but ${formatCount(lost.length, 'message')} to a killed thread ${lost.length > 1 ? 'are' : 'is'} lost`
        : ''
    const survivors = snapshot.threads.some(({ phase }) => phase !== 'killed')
    return conclude(
      'threadKilled',
      say`${wrongValueInSentence('Not every thread finishes')}, because ${describeKilled(snapshot)}.${survivors ? ` No other thread is blocked by this${counter}${loss}.` : ''}`,
    )
  }
  const result = capitalize(describeThreadsResult(outcome))
  if (outcome.isWrong)
    return conclude(
      'workLeft',
      say`${wrongValueInSentence(result)}${explainFailure(run, LOST_WAKE_UP, (other) => other.outcome?.isWrong)}.`,
    )
  const cause = disabled
    ? `although ${disabled}. That did no harm in this interleaving, but it may in another`
    : variant === correctVariant
      ? `because ${reason}`
      : `because ${luck}. The program does not guarantee this in other interleavings`
  return conclude('succeeded', say`${changedValueInSentence(result)}, ${cause}.`)
}

/** Returns a clause such as "the counter ends at 2". */
export function describeThreadsResult(outcome: ThreadsOutcome): string {
  const text = formatThreadsOutcome(outcome)
  if (outcome.kind === 'counter') return `the counter ends at ${outcome.count}`
  if (outcome.kind === 'haircuts') return `the barber gives ${text}`
  if (outcome.kind === 'threadKilled') return 'not every thread finishes'
  if (outcome.kind === 'sharedChair') return `there are ${text}`
  return outcome.kind === 'deadlock' ? 'the threads deadlock' : text
}

const LOST_WAKE_UP = 'the bell rang after the barber had checked the chairs but before he slept, so the signal was lost'

export function describeThreadViolation(snapshot: ThreadsSnapshot): Sentence | undefined {
  const { violation, violators, memory } = snapshot
  if (violation === undefined) return undefined
  const { program, variant, without } = memory.setup
  const isOwnBug =
    variant !== CORRECT_THREAD_VARIANTS[program][0] &&
    program !== 'buffer' &&
    !without.some((id) => id.endsWith('.lock'))
  const cause = (isOwnBug ? undefined : describeDisabledLines(snapshot)) ?? FAULTY_VARIANTS[program][0]
  return say`Thread ${nodeInSentence(violators[0] as string)} ${wrongValueInSentence(VIOLATION_PREDICATES[violation])}, because ${cause}.`
}

function describeDisabledLines({ memory }: ThreadsSnapshot): string | undefined {
  const { lines } = ConfiguredThreadProgram.of({ ...memory.setup, without: [] })
  const texts = distinctItems(memory.setup.without.flatMap((id) => lines.get(id)?.text.trim() ?? []))
  if (texts.length === 0) return undefined
  return texts.length > 2
    ? `${texts.length} lines are disabled`
    : `${texts.join(' and ')} ${texts.length === 1 ? 'is' : 'are'} disabled`
}

function describeKilled({ killed, threads, memory }: ThreadsSnapshot): Sentence {
  const held = threads
    .filter(({ name }) => killed.includes(name))
    .flatMap(({ holds }) => holds)
    .filter((lock) => memory.gaveWay.length > 0 || memory.cells[lock]?.queue.length)
  const locks = held.slice(0, MAX_NAMED_WAITS).map((name) => (name === 'm' ? 'lock m' : name))
  return say`${nodesInSentence(killed)} ${killed.length === 1 ? 'was' : 'were'} killed${held.length > 0 ? ` and ${locks.join(' and ')} ${locks.length === 1 ? 'is' : 'are'} never released` : ''}`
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
