import type { Address } from '../engine/kernel/role.ts'
import type { Frame } from '../engine/record/frame.ts'
import type { NarrationLabels } from '../engine/record/narrate.ts'
import type { Step } from '../engine/record/step.ts'
import { toldMessages } from './messages.ts'

/** One delivered message on the route of a request. */
export interface Hop {
  readonly from: Address
  readonly to: Address
}

/** The maximum number of hops drawn. The oldest hops are omitted. */
const MOST_HOPS = 64

/**
 * Returns the route of the current request so far, oldest hop first: a chain of messages with the same label, each
 * caused by the previous one. The route remains while the reply is in flight and when the reply arrives. A request that
 * was never forwarded has no route.
 */
export function routeOf(frame: Frame<unknown>, names: NarrationLabels): Hop[] {
  const { last } = frame
  const flying = toldMessages(frame)[0]
  const arrived = last !== undefined && isMessage(last) ? last : undefined
  const head = flying?.message ?? arrived?.input
  if (head === undefined) return []
  const before = askedBy(frame, flying === undefined ? arrived?.causedBy : flying.sentStep)
  const says = (message: unknown) => names.label(message)
  const isAnswer = before !== undefined && isMessage(before) && says(before.input) !== says(head)
  const route: Hop[] = []
  let step = flying !== undefined || isAnswer ? before : arrived
  const words = step && says(step.input)
  while (step !== undefined && isMessage(step) && says(step.input) === words && route.length < MOST_HOPS) {
    route.unshift({ from: step.from as Address, to: step.node as Address })
    step = askedBy(frame, step.causedBy)
  }
  const passedOn = route.length > 1 || (flying !== undefined && !isAnswer && route.length === 1)
  return passedOn ? route : []
}

function isMessage(step: Step<unknown>): boolean {
  return step.kind === 'message' || step.kind === 'lost'
}

/** Returns the step that sent a message. For a retry after a timeout, returns the step that set the timer. */
function askedBy({ recording }: Frame<unknown>, sentStep: number | null | undefined): Step<unknown> | undefined {
  const found = sentStep == null ? undefined : recording.step(sentStep)
  if (found?.kind !== 'timer' || found.causedBy === null) return found
  return recording.step(found.causedBy)
}
