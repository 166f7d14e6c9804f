import type { Address } from '../engine/kernel/role.ts'
import type { Frame } from '../engine/record/frame.ts'
import type { Names } from '../engine/record/narrate.ts'
import type { Step } from '../engine/record/step.ts'
import { toldMessages } from './messages.ts'

/** A message that was delivered, on the way of a request. */
export interface Hop {
  readonly from: Address
  readonly to: Address
}

/** More hops than this are not drawn: the oldest are left out. */
const MOST_HOPS = 64

/**
 * The way that a request has come so far: messages that say the same, each sent because of the one before,
 * oldest first. It stays while the request's answer is on its way and when that has arrived. A request that
 * was not passed on has no route.
 */
export function routeOf(frame: Frame<unknown>, names: Names): Hop[] {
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

/** The step that sent a message. Where it sent it again after a timeout, the one that set the timer. */
function askedBy({ recording }: Frame<unknown>, sentStep: number | null | undefined): Step<unknown> | undefined {
  const found = sentStep == null ? undefined : recording.step(sentStep)
  if (found?.kind !== 'timer' || found.causedBy === null) return found
  return recording.step(found.causedBy)
}
