import type { Fact } from '../kernel/fact.ts'
import type { Address, HandlerContext, ProtocolBehavior } from '../kernel/role.ts'
import type { World } from '../kernel/world.ts'
import type { FactNarrator, Protocol } from '../run/protocol.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { produceNextState } from './draft.ts'
import type { RecordedStep, StepExplainer } from './recordedStep.ts'
import type { Sentence, StepNote } from './stepNote.ts'
import { NO_STEP_FACTS_OR_NOTES, StepFactCollector, type StepFactsAndNotes } from './stepReport.ts'

const MAX_RECENT_REPORTS = 8

/**
 * Recomputes a step's facts by rerunning its handler on the recorded state. A role depends only on its state, its input
 * and the values that the kernel returned (random choices and operation ids), so it reports the same facts again. The
 * rerun has no side effects.
 */
export class HandlerRerunner<S, M, T, C> implements StepExplainer<S> {
  readonly #behavior: ProtocolBehavior<S, M, T, C>
  readonly #narration: FactNarrator | undefined
  readonly #world: World<S> | undefined
  readonly #tableFields: readonly string[] | undefined
  /** Views request the notes of a few steps repeatedly, such as the current step and the next key step. */
  readonly #recentReports = new Map<RecordedStep<S>, StepFactsAndNotes>()

  constructor(protocol: Protocol<S, M, T, C>, scenario: Scenario, world?: World<S>) {
    this.#world = world
    this.#behavior = protocol.behavior(scenario)
    this.#narration = protocol.narration?.facts
    this.#tableFields = protocol.tableFields
  }

  reportOf(step: RecordedStep<S>): StepFactsAndNotes {
    if (step.before === undefined) return NO_STEP_FACTS_OR_NOTES
    const known = this.#recentReports.get(step)
    if (known) return known
    if (this.#recentReports.size >= MAX_RECENT_REPORTS) this.#recentReports.clear()
    const report = this.#repeat(step, step.before)
    this.#recentReports.set(step, report)
    return report
  }

  /** Runs a handler, which may mutate `state`, and returns its report. Sent messages go only to the `send` callback. */
  rerun(invocation: HandlerInvocation, state: S, send?: (to: Address, message: M) => void): StepFactsAndNotes {
    const { kind, node, from, input, answers } = invocation
    const reporter = new StepFactCollector(this.#narration, this.#world)
    const role = this.#behavior.role(node as Address)
    const ctx = { ...createReportingContext<M, T>(node as Address, reporter, answers ?? []), ...(send && { send }) }
    if (kind === 'timer') role.onTimer(state, input as T, ctx)
    else if (kind === 'command') role.onCommand(state, input as C, ctx)
    else if (kind === 'crash') role.onCrash?.(state, ctx)
    else if (kind === 'recover') role.onRecover?.(state, ctx)
    else role.onMessage(state, input as M, from as Address, ctx)
    return reporter
  }

  #repeat(step: RecordedStep<S>, before: S): StepFactsAndNotes {
    let report = NO_STEP_FACTS_OR_NOTES
    const rerun = (draft: S) => {
      report = this.rerun(step, draft)
    }
    produceNextState(before, rerun, this.#tableFields)
    const { facts, notes } = report
    return step.remark === undefined ? report : { facts, notes: appendRemarkToNotes(notes, step.remark) }
  }
}

/** The inputs of a handler, other than its state. */
export type HandlerInvocation = Pick<RecordedStep<unknown>, 'kind' | 'node' | 'from' | 'input'> & {
  readonly answers?: readonly number[]
}

/** Returns a context that collects facts and has no other effects. */
function createReportingContext<M, T>(
  self: Address,
  reporter: StepFactCollector,
  answers: readonly number[],
): HandlerContext<M, T> {
  const note = (fact: Fact) => reporter.add(fact, self)
  const ignore = () => {}
  const given = answers.values()
  const answer = () => given.next().value ?? 0
  return {
    self,
    send: ignore,
    setTimer: () => 0,
    cancelTimer: ignore,
    replaceTimer: ignore,
    choose: answer,
    begin: answer,
    reply: ignore,
    stop: ignore,
    note,
    noteDetail: note,
  }
}

/** Appends a remark, such as ", which is stale", to the last note that describes a decision or a state change. */
export function appendRemarkToNotes(notes: readonly StepNote[], remark: Sentence): StepNote[] {
  const last = notes.findLastIndex(({ says }) => says !== undefined)
  return notes.map((note, i) => (i === last ? { ...note, says: [...(note.says ?? []), ...remark] } : note))
}
