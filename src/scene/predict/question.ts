import { type Address, call, node, type Sentence, say } from '../../engine/kernel/role.ts'
import { findLine, type Names } from '../../engine/record/narrate.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { Step } from '../../engine/record/step.ts'
import type { Procedure } from '../../engine/run/protocol.ts'
import type { FieldLabels } from '../fieldNames.ts'

/** One answer that can be given. */
export interface Choice {
  /** No other choice of its question has it. */
  readonly label: string
  /** Each choice is held against the step by itself. */
  readonly isRight: boolean
  /** What is known of it before the step: "now 58". */
  readonly detail?: string
  /** The marks of the figure that stand for it, as a selector. */
  readonly marks?: string
  /** The line of the listing that it is. */
  readonly line?: string
  /** What to tell who chose it, if it is wrong. */
  readonly whyNot?: string
}

/** What is asked before a step. */
export interface Draft {
  readonly kind: string
  readonly asks: Sentence
  /** What one must know to answer, where the figure does not show it. */
  readonly given?: string
  /** In an order that does not depend on which one is right. */
  readonly choices: readonly Choice[]
  /** Why, where the step's own sentence and conditions do not say it. */
  readonly reason?: string
}

/** A draft with exactly one right choice. */
export interface Question extends Draft {
  readonly step: number
  readonly right: Choice
}

/** What questions are made from. */
export interface Trace {
  readonly recording: Recording<unknown>
  readonly names: Names & { readonly fieldLabels?: FieldLabels }
  readonly listing: readonly Procedure[]
  readonly config: unknown
}

/** A step that runs on a node. */
export type NodeStep = Step<unknown> & { readonly node: Address }

/** Makes one kind of question; undefined for a step that it has nothing to ask of. */
export type Asker = (step: NodeStep, trace: Trace) => Draft | undefined

export function nodeChoice(address: Address, isRight: boolean): Choice {
  const label = String(address)
  return { label, isRight, marks: `[data-node=${JSON.stringify(label)}]` }
}

/** The procedure that a step begins in: where it ends would tell what it decides. */
export function procedureOf(step: Step<unknown>, { listing }: Trace): Procedure | undefined {
  return findLine(listing, step.notes.find(({ line }) => line !== undefined)?.line ?? '')?.procedure
}

/** What sets a step off, without what comes of it. */
export function occasionOf(step: NodeStep, trace: Trace): Sentence {
  if (step.kind === 'message' && step.from !== null && step.from !== step.node)
    return say`${node(step.node)} receives ${call(trace.names.label(step.input))} from ${node(step.from)}.`
  const procedure = procedureOf(step, trace)
  return procedure
    ? say`${node(step.node)} runs ${call(procedure.signature)}.`
    : say`${node(step.node)} takes the next step.`
}

export function sentBy(step: Step<unknown>, { recording }: Trace) {
  return step.sent.flatMap((id) => recording.message(id) ?? [])
}

/** The right choice among wrong ones, `most` in all, in their own order and the same in every window. */
export function narrowed(choices: readonly Choice[], most: number, step: number): readonly Choice[] {
  if (choices.length <= most) return choices
  // Neighbours in the list are the likeliest mistakes. Which of them is right must not follow from its place.
  const place = (Math.imul(step, 0x9e3779b1) >>> 16) % most
  const first = choices.findIndex(({ isRight }) => isRight) - place
  return choices.filter((_, i) => (i - first + choices.length) % choices.length < most)
}
