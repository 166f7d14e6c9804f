import type { Address } from '../kernel/role.ts'
import { areEqualAsJson } from '../record/difference.ts'
import { produceNextState } from '../record/draft.ts'
import { lastIndexAtMost, type Recording } from '../record/recording.ts'
import { type HandlerInvocation, HandlerRerunner } from '../record/rerunExplainer.ts'
import { isRoutineStep, type MessageRecord, type Step, stateChangesOf } from '../record/step.ts'
import type { StepNote } from '../record/stepNote.ts'
import type { Protocol } from '../run/protocol.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { ascendingBy } from '../text/collections.ts'
import {
  createReadTrackingCopy,
  revertChange,
  type StatePath,
  takeChangedPathsFromReadSet,
  valueAtStatePath,
} from './readTracking.ts'
import { StateWriteIndex } from './writeIndex.ts'

/** A cause of the step that is being explained: an earlier step whose write to the node's state changed the outcome. */
export interface WriteThatChangedOutcome {
  readonly step: Step
  readonly paths: readonly StatePath[]
  /** The node state from which the handler read `paths`. */
  readonly state: unknown
  /**
   * The notes (narration) that the explained step would have produced without this write. Undefined if unknown, for
   * example because other steps changed the same fields in between.
   */
  readonly otherwise: readonly StepNote[] | undefined
}

/**
 * A message that had not yet reached a node when a step ran there. `otherwise` holds the notes (narration) that the
 * step would have produced if the message had arrived first.
 */
export interface NotYetReceivedMessage {
  readonly record: MessageRecord
  readonly otherwise: readonly StepNote[]
}

/** The faults in the first `length` steps of a recording. */
interface RunFaults {
  readonly length: number
  readonly lostMessages: readonly MessageRecord[]
  /** The steps that partitioned the network or changed a node's status. */
  readonly steps: readonly Step[]
}

/**
 * Only this many of the latest writes, and this many of the latest missing messages, are tested as causes of a step.
 */
const MAX_CANDIDATES = 12

/**
 * Finds out why a step had its outcome. First, it reruns the step's handler and records which state fields the handler
 * reads. Then, for each earlier step that wrote one of these fields, it undoes the write and reruns the handler again.
 *
 * The earlier step is a cause only if undoing its write changes the handler's notes (its narration). So irrelevant
 * writes, such as those to counters, are ignored.
 */
export class CauseAnalyzer {
  readonly #recording: Recording
  readonly #handlers: HandlerRerunner<unknown, unknown, unknown, unknown>
  readonly #writeIndex: StateWriteIndex
  /** Caches the origin of each step: the first step in the chain of messages and timers that led to it. */
  readonly #origins = new Map<number, number>()
  #faults: RunFaults | undefined

  constructor(recording: Recording, protocol: Protocol<unknown, unknown, unknown, unknown>, scenario: Scenario) {
    this.#recording = recording
    this.#handlers = new HandlerRerunner(protocol, scenario, recording.frame(recording.length))
    this.#writeIndex = new StateWriteIndex(recording)
  }

  /**
   * Returns the step that sent this step's message or set its timer. If the step found is routine (hidden from the user
   * as uninteresting), the search continues backward. One round of a periodic timer does not count as the cause of the
   * next round.
   */
  trigger(step: Step): Step | undefined {
    for (let effect = step; ;) {
      const cause = this.#recording.step(effect.causedBy ?? 0)
      if (cause === undefined) return undefined
      const isRound = effect.kind === 'timer' && cause.kind === 'timer' && areEqualAsJson(effect.input, cause.input)
      if (isRound) return undefined
      if (!isRoutineStep(cause)) return cause
      if (cause.kind === 'timer') return undefined
      effect = cause
    }
  }

  /**
   * If a command step sent this step's message, returns the command step. Unlike `trigger`, it also returns routine
   * commands, which are hidden from the user as uninteresting.
   */
  sendingCommand(step: Step): Step | undefined {
    const cause = step.kind === 'message' ? this.#recording.step(step.causedBy ?? 0) : undefined
    return cause?.kind === 'command' ? cause : undefined
  }

  /**
   * Returns the earlier writes that affected the step, latest first.
   *
   * The step may receive a reply from a routine (hidden) step at another node, such as the result of a memory read in
   * the threads lab. Then the writes that affected the reply are returned too.
   */
  writers(step: Step): WriteThatChangedOutcome[] {
    const sender = step.kind === 'message' ? this.#recording.step(step.causedBy ?? 0) : undefined
    const isAnswer = sender?.kind === 'message' && isRoutineStep(sender)
    const remoteWrites = isAnswer ? this.#writers(sender, 'sent') : []
    return [...remoteWrites, ...this.#writers(step, 'notes')]
  }

  /**
   * Routine steps are hidden from the user, so this returns a visible step to show instead. The first choice is the
   * step that receives the routine step's reply, if it comes before step `until`. The second choice is the step that
   * triggered the routine step.
   */
  #visibleStepFor(routine: Step, until: number): Step | undefined {
    const replyStep = routine.sent
      .map((id) => this.#recording.step(this.#recording.message(id)?.endStep ?? 0))
      .find((step) => step?.node === routine.from && step.index < until && !isRoutineStep(step))
    return replyStep ?? this.trigger(routine)
  }

  #writers(step: Step, by: 'notes' | 'sent'): WriteThatChangedOutcome[] {
    const actual = this.#rerun(step, step.before)
    if (actual === undefined || step.node === null) return []
    const writers: WriteThatChangedOutcome[] = []
    let tried = 0
    for (let until = step.index; tried < MAX_CANDIDATES;) {
      const earlier = this.#writeIndex.lastWriteBefore(step.node, actual.reads, until)
      if (earlier === undefined) break
      until = earlier.index
      const paths = takeChangedPathsFromReadSet(actual.reads, earlier.before, earlier.after)
      if (paths.length === 0) continue
      const visibleStep = isRoutineStep(earlier) ? this.#visibleStepFor(earlier, step.index) : earlier
      if (visibleStep === undefined) continue
      tried++
      const other = this.#rerun(step, revertChange(step.before, earlier.before, earlier.after))
      if (areEqualAsJson(other?.[by], actual[by]) || writers.some((writer) => writer.step === visibleStep)) continue
      const isStillCurrent = stateChangesOf(earlier).every(
        ({ field, after }) =>
          this.#recording.bookkeeping.includes(field) || areEqualAsJson(valueAtStatePath(step.before, [field]), after),
      )
      writers.push({
        step: visibleStep,
        paths,
        state: step.before,
        otherwise: isStillCurrent && by === 'notes' ? other?.notes : undefined,
      })
    }
    return writers
  }

  /**
   * Returns the lost or late messages that would have changed the step's outcome if they had arrived before it. A late
   * message is ignored if it belongs to the same request as the step, because replies to one request often arrive out
   * of order.
   */
  missed(step: Step): NotYetReceivedMessage[] {
    const lost = this.#findFaults().lostMessages.filter(({ endStep }) => endStep <= step.index)
    const inFlight = this.#recording.inFlightAt(step.index).flatMap(({ id }) => this.#recording.message(id) ?? [])
    const missing = [...lost, ...inFlight].filter(({ to, sentStep }) => to === step.node && sentStep < step.index)
    const actual = missing.length > 0 ? this.#rerun(step, step.before) : undefined
    if (actual === undefined) return []
    return missing
      .sort(ascendingBy('id'))
      .slice(-MAX_CANDIDATES)
      .flatMap((record) => {
        if (record.endStep > step.index && this.#origin(record.sentStep) === this.#origin(step.index)) return []
        const otherwise = this.#rerun(step, this.#stateAfterDelivery(record, step.before))?.notes
        return otherwise === undefined || areEqualAsJson(otherwise, actual.notes) ? [] : [{ record, otherwise }]
      })
  }

  /** For a step in which a message was lost, returns the earlier crash or network partition that caused the loss. */
  obstacle({ lost, node, index }: Step): Step | undefined {
    if (lost !== 'partition' && lost !== 'receiverDown') return undefined
    return findLastStep(this.#findFaults().steps, index - 1, (item) =>
      lost === 'partition' ? item.kind === 'partition' : item.node === node && item.statusAfter !== undefined,
    )
  }

  /**
   * Returns the last step up to `cursor` that changed the value at `path`, or undefined if the value has never changed.
   */
  lastWrite(node: Address, path: StatePath, cursor: number): Step | undefined {
    return findLastStep(
      this.#recording.stateChangingSteps(node),
      cursor,
      (step) => !areEqualAsJson(valueAtStatePath(step.before, path), valueAtStatePath(step.after, path)),
    )
  }

  #findFaults(): RunFaults {
    const { length, messages, steps } = this.#recording
    if (this.#faults?.length !== length)
      this.#faults = {
        length,
        lostMessages: messages.filter(({ lost }) => lost !== undefined),
        steps: steps.filter(({ kind, statusAfter }) => kind === 'partition' || statusAfter !== undefined),
      }
    return this.#faults
  }

  #origin(index: number): number {
    const chain: number[] = []
    let step = this.#recording.step(index)
    while (step?.causedBy && !this.#origins.has(step.index)) {
      chain.push(step.index)
      step = this.#recording.step(step.causedBy)
    }
    const origin = step === undefined ? 0 : (this.#origins.get(step.index) ?? step.index)
    for (const link of chain) this.#origins.set(link, origin)
    return origin
  }

  /**
   * Returns the state after delivering the message, or undefined if the role throws because it does not expect the
   * message now.
   */
  #stateAfterDelivery({ from, to, message }: MessageRecord, state: unknown): unknown {
    try {
      return produceNextState(
        state,
        (draft) => void this.#handlers.rerun({ kind: 'message', node: to, from, input: message }, draft),
      )
    } catch {
      return undefined
    }
  }

  /**
   * Reruns the handler on `state` and returns its notes, sent messages and reads. Returns undefined if the handler
   * throws.
   */
  #rerun(event: HandlerInvocation, state: unknown) {
    if (state === undefined) return undefined
    const { copy, reads } = createReadTrackingCopy(state)
    try {
      const sent: unknown[] = []
      const { notes } = this.#handlers.rerun(event, copy, (...message) => void sent.push(message))
      return { notes, sent, reads }
    } catch {
      return undefined
    }
  }
}

/** Returns the last of `steps` that matches and does not come after step `cursor`. */
function findLastStep(steps: readonly Step[], cursor: number, matches: (step: Step) => boolean): Step | undefined {
  let position = lastIndexAtMost(steps, cursor, ({ index }) => index)
  while (position >= 0 && !matches(steps[position] as Step)) position--
  return steps[position]
}
