import {
  type IncrementalPropertyChecker,
  type PropertySuite,
  type PropertyVerdict,
  VERDICT_SKIPPED_DURING_MULTI_NODE_CRASH,
} from '../checker/property.ts'
import type { MessageId } from '../kernel/instruction.ts'
import type { Milestone } from '../kernel/milestone.ts'
import type { KernelObserver, LossReason, StepEvent } from '../kernel/observer.ts'
import type { Address } from '../kernel/role.ts'
import type { Microseconds } from '../kernel/time.ts'
import type { UserOperation } from '../kernel/world.ts'
import { type Protocol, propertySuiteOf } from '../run/protocol.ts'
import { ScenarioRun } from '../run/run.ts'
import type { SkippedAction } from '../run/skippedActions.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { haveSameItemsInOrder } from '../text/collections.ts'
import { produceNextState } from './draft.ts'
import { RecordedStep, type StepExplainer } from './recordedStep.ts'
import { Recording } from './recording.ts'
import { HandlerRerunner } from './rerunExplainer.ts'
import { assertMessageSharesNoState } from './sharedState.ts'
import type { MessageRecord } from './step.ts'
import type { StepNote } from './stepNote.ts'
import { createDefaultCrashNote, StepFactCollector } from './stepReport.ts'
import { changesTopology, milestoneOfStep } from './verdictMilestone.ts'

/** The starting point of a branch: the first `cursor` steps of another recording. */
export interface RecordingBranchPoint<S> {
  readonly recording: Recording<S>
  readonly cursor: number
}

/**
 * Runs a scenario and records every step. Handlers run on copy-on-write drafts, so consecutive states share their
 * unchanged parts and each step's changes are easy to find.
 *
 * To record a branch, the recorder copies the original recording's steps up to the branch point. It replays these steps
 * to rebuild the kernel's state, and then records only the new steps.
 */
export class Recorder<S, M, T, C> {
  readonly recording: Recording<S>
  readonly protocol: Protocol<S, M, T, C>
  readonly scenario: Scenario
  readonly #suite: PropertySuite<S>
  readonly run: ScenarioRun<S, M, T, C>
  readonly #explainer: StepExplainer<S>
  /** The step that is being recorded. */
  #step: RecordedStep<S> | undefined
  /** The current step's message, if it has one. */
  #message: MessageRecord | undefined
  /** The first milestone (timeline marker) that the current step's handler has reported. */
  #milestoneOfFacts: Milestone | undefined
  /**
   * Collects the facts of a crash step. They must be stored, because they do not come from a handler that could be
   * rerun.
   */
  #crashReport: StepFactCollector | undefined
  #defaultCrashNote: StepNote | undefined
  #sent: MessageId[] | undefined
  #touched = -1
  /** The operation that the current step completed. */
  #answered: UserOperation | undefined
  /** Whether the current step started an operation. */
  #hasStartedOperation = false
  #verdicts: readonly PropertyVerdict[]
  /**
   * The latest verdicts that were really computed. They differ from `#verdicts` only in the middle of a simultaneous
   * crash of several nodes, where checks are skipped.
   */
  #lastChecked: readonly PropertyVerdict[]
  /** The error that interrupted a step. The step is only half done, so the run must not continue. */
  #failure: unknown
  #topologyChange: StepEvent | undefined
  readonly #verdictsDuringCrashes: readonly PropertyVerdict[]
  readonly #incrementalChecker: IncrementalPropertyChecker | undefined

  constructor(protocol: Protocol<S, M, T, C>, scenario: Scenario, fork?: RecordingBranchPoint<S>) {
    this.protocol = protocol
    this.scenario = scenario
    this.#suite = propertySuiteOf(protocol, scenario)
    this.run = new ScenarioRun(protocol, scenario)
    this.#explainer = new HandlerRerunner(protocol, scenario, this.run.kernel)
    const { kernel } = this.run
    if (fork === undefined) {
      this.recording = new Recording(protocol.display?.bookkeeping)
      this.recording.config = scenario.config
      kernel.addresses.forEach((address) => {
        this.recording.addNode(address, kernel.state(address) as S, 0)
      })
      kernel.attach(this.#createObserver())
      this.recording.initialVerdicts = this.#suite.check(kernel)
      if (this.#suite.createIncrementalChecker !== undefined) this.recording.check = this.#suite.check
    } else {
      this.recording = fork.recording.prefix(fork.cursor)
      this.run.toEnd(fork.cursor)
      if (kernel.steps !== fork.cursor)
        throw new RangeError(`Cannot change the run at step ${fork.cursor}, because the run has no such step`)
      const past = this.recording.frame(fork.cursor)
      kernel.attach(this.#createObserver(), (index) => past.state(kernel.addresses[index] as Address) as S)
    }
    this.#incrementalChecker = this.#suite.createIncrementalChecker?.(kernel)
    this.#verdictsDuringCrashes = this.#suite.properties.map(() => VERDICT_SKIPPED_DURING_MULTI_NODE_CRASH)
    this.#verdicts = this.recording.steps.at(-1)?.verdicts ?? this.recording.initialVerdicts
    this.#lastChecked = lastCheckedVerdicts(this.recording)
    this.#topologyChange = this.recording.steps.findLast(changesTopology)
  }

  /** Records up to `count` further steps. Returns whether the run has ended. */
  advance(count: number): boolean {
    if (this.#failure !== undefined) throw this.#failure
    try {
      for (let i = 0; i < count && !this.recording.complete; i++) {
        if (!this.run.step()) this.recording.complete = true
      }
    } catch (error) {
      this.#failure = error
      throw error
    }
    this.recording.isCutOff = this.run.kernel.isCutOff
    return this.recording.complete
  }

  /** Returns the actions that have had no effect on the steps recorded so far. */
  skippedActions(): SkippedAction[] {
    return this.run.skippedActions(this.recording.complete)
  }

  #createObserver(): KernelObserver<S> {
    const { recording } = this
    const { kernel } = this.run
    const current = () => kernel.steps + 1
    const step = () => this.#step as RecordedStep<S>
    return {
      stepBegins: (event) => {
        this.#message = event.messageId === null ? undefined : recording.message(event.messageId)
        this.#step = new RecordedStep(event, current(), kernel.now_us, this.#causeOf(event), this.#explainer)
        if (event.kind !== 'crash') return
        this.#crashReport = new StepFactCollector(this.protocol.narration?.facts)
        this.#defaultCrashNote = createDefaultCrashNote(this.protocol.narration, event, kernel)
      },
      handle: (node, state, handler) => {
        const next = produceNextState(state, handler, this.protocol.tableFields)
        this.#touched = node
        step().before = state
        step().after = next
        return next
      },
      note: (fact, node) => {
        const mark = this.protocol.narration?.facts?.mark(fact, node)
        this.#milestoneOfFacts ??= mark?.milestone
        if (mark?.routine) step().isRoutine = true
        this.#crashReport?.add(fact, node)
      },
      chose: (choice) => step().recordKernelAnswer(choice),
      spawned: (node, address, state) => {
        recording.addNode(address, state, current())
        this.#touched = node
        step().statusAfter = 'up'
      },
      statusChanged: (node, status) => {
        this.#touched = node
        step().statusBefore = recording.statusAt(kernel.addresses[node] as Address, current())
        step().statusAfter = status
      },
      sent: (id, from, to, message, dueAt, copyOf, lost) =>
        this.#recordMessage(id, from, to, message, dueAt, copyOf, lost),
      ended: (_id, lost) => {
        if (lost !== undefined) step().lost = lost
        const record = this.#message
        if (record === undefined) return
        record.endStep = current()
        record.lost = lost
        this.#incrementalChecker?.ended(record.message)
      },
      rescheduled: (id, dueAt) => {
        const record = recording.message(id)
        if (record === undefined) return
        const plan = { untilStep: current(), dueAt_us: record.dueAt_us }
        record.earlierPlans = [...(record.earlierPlans ?? []), plan]
        record.dueAt_us = dueAt
      },
      timerSet: (seq, node, timer, dueAt_us) => {
        recording.addTimer({ seq, node, timer, setStep: current(), dueAt_us, endStep: Number.POSITIVE_INFINITY })
      },
      timerCancelled: (seq) => {
        const record = recording.timer(seq)
        if (record !== undefined) record.endStep = current()
      },
      operationChanged: (operation: UserOperation) => {
        recording.setOperation(operation, current())
        this.#hasStartedOperation ||= operation.returned_us === undefined
        if (operation.returned_us === undefined) step().recordKernelAnswer(operation.id)
        else this.#answered = operation
      },
      stepEnds: () => this.#endStep(),
    }
  }

  #causeOf(event: StepEvent): number | null {
    if (event.messageId !== null) return this.#message?.sentStep ?? null
    if (event.timerSeq === null) return null
    const timer = this.recording.timer(event.timerSeq)
    if (timer === undefined) return null
    timer.endStep = this.run.kernel.steps + 1
    return timer.setStep
  }

  #recordMessage(
    id: MessageId,
    from: Address,
    to: Address,
    message: unknown,
    dueAt_us: Microseconds | undefined,
    copyOf: MessageId | undefined,
    lost: LossReason | undefined,
  ): void {
    assertMessageSharesNoState(message)
    if (dueAt_us !== undefined) this.#incrementalChecker?.sent(message)
    const step = this.run.kernel.steps + 1
    this.recording.addMessage({
      id,
      from,
      to,
      message,
      sentStep: step,
      sentAt_us: this.run.kernel.now_us,
      dueAt_us,
      endStep: dueAt_us === undefined ? step : Number.POSITIVE_INFINITY,
      lost,
      copyOf,
    })
    if (this.#sent === undefined) this.#sent = [id]
    else this.#sent.push(id)
  }

  #endStep(): void {
    const { kernel, mark, action } = this.run
    const step = this.#step as RecordedStep<S>
    const { before, after, statusAfter, lost } = step
    const isChanged = this.#touched >= 0 && (before !== after || statusAfter !== undefined)
    if (isChanged) this.recording.changeNode(this.#touched, step)
    step.isRoutine ||= step.kind === 'lost' && this.protocol.narration?.isLossRoutine?.(step.input as M) === true
    // If several nodes crash at once, check the properties only after the last crash. Otherwise, check them if a node
    // changed, a message was lost, or an operation started or returned.
    const verdictsBefore = this.#lastChecked
    if (this.run.hasMoreSimultaneousCrashes) this.#verdicts = this.#verdictsDuringCrashes
    else if (isChanged || lost !== undefined || this.#hasStartedOperation || this.#answered !== undefined)
      this.#checkProperties()
    step.verdicts = this.#verdicts
    if (this.#sent !== undefined) step.sent = this.#sent
    if (changesTopology(step)) this.#topologyChange = step
    const milestone =
      mark ??
      milestoneOfStep(this.#suite.properties, this.protocol.narration, {
        event: step,
        topologyChange: this.#topologyChange,
        config: this.scenario.config,
        before: verdictsBefore,
        after: this.#lastChecked,
        ofFacts: this.#milestoneOfFacts,
      })
    if (milestone !== undefined) step.milestone = milestone
    if (action !== undefined) step.action = action
    if (kernel.networkPartition !== undefined) step.networkPartition = kernel.networkPartition
    if (this.#answered !== undefined) {
      const remark = this.protocol.narration?.remark?.(this.#answered, kernel)
      if (remark !== undefined) step.remark = remark
    }
    this.recording.endStep(step)
    if (this.#crashReport !== undefined && before === undefined) {
      if (this.#defaultCrashNote && this.#crashReport.facts.length === 0)
        this.#crashReport.notes.push(this.#defaultCrashNote)
      step.setReport(this.#crashReport)
    }
    this.#crashReport = undefined
    this.#milestoneOfFacts = undefined
    this.#sent = undefined
    this.#answered = undefined
    this.#hasStartedOperation = false
    this.#touched = -1
  }

  #checkProperties(): void {
    const verdicts = this.#incrementalChecker?.verdicts() ?? this.#suite.check(this.run.kernel)
    if (!sameVerdicts(verdicts, this.#lastChecked)) this.#lastChecked = verdicts
    this.#verdicts = this.#lastChecked
  }
}

/** Returns the verdicts of the last step that was not in the middle of simultaneous crashes. */
function lastCheckedVerdicts(recording: Recording): readonly PropertyVerdict[] {
  const step = recording.steps.findLast(({ verdicts }) => verdicts[0] !== VERDICT_SKIPPED_DURING_MULTI_NODE_CRASH)
  return step?.verdicts ?? recording.initialVerdicts
}

/** Compares verdicts, so that consecutive steps with equal verdicts can share one array. */
function sameVerdicts(now: readonly PropertyVerdict[], before: readonly PropertyVerdict[]): boolean {
  return now.every((verdict, i) => {
    const { holds, where, outside } = before[i] as PropertyVerdict
    return (
      verdict.holds === holds && verdict.outside === outside && haveSameItemsInOrder(verdict.where ?? [], where ?? [])
    )
  })
}
