import { askChange, askCondition, askLine, askReceiver, askValue } from './askers.ts'
import { type Asker, type NodeStep, narrowed, type Question, type Trace } from './question.ts'

const MOST_CHOICES = 12
const SERIES = 8
/** The maximum number of questions in a quiz that come from the lab's own generators. */
const OWN = 6
/** A quiz covers only the beginning of a long run, because inspecting a step runs its handler again. */
const STOPS = 300

/** The orders are used in rotation, so that similar steps get different kinds of questions. */
const ORDERS = [
  [askLine, askCondition, askValue, askReceiver, askChange],
  [askCondition, askValue, askLine, askChange, askReceiver],
  [askReceiver, askValue, askLine, askCondition, askChange],
]

function firstFit(index: number, trace: Trace, askers: readonly Asker[]): Question | undefined {
  const step = trace.recording.step(index)
  if (step === undefined || step.node === null) return undefined
  for (const ask of askers) {
    const draft = ask(step as NodeStep, trace)
    if (draft === undefined) continue
    const { choices } = draft
    const [right, second] = choices.filter(({ isRight }) => isRight)
    const areDistinct = new Set(choices.map(({ label }) => label)).size === choices.length
    if (right && !second && areDistinct && choices.length > 1)
      return { ...draft, step: index, right, choices: narrowed(choices, MOST_CHOICES, index) }
  }
  return undefined
}

/** Returns the question for a step: the lab's own question if there is one, otherwise a generic question. */
export function questionOf(index: number, trace: Trace, own: readonly Asker[]): Question | undefined {
  const kind = trace.recording.step(index)?.kind
  // A student cannot predict the scenario's next scripted action, so such steps get no generic question.
  if (kind !== 'message' && kind !== 'timer') return firstFit(index, trace, own)
  return firstFit(index, trace, [...own, ...(ORDERS[index % ORDERS.length] ?? [])])
}

/** Returns the steps that the quiz asks about, in ascending order. */
export function seriesOf(trace: Trace, own: readonly Asker[]): number[] {
  const { recording } = trace
  const stops: number[] = []
  for (let at = 0; stops.length < STOPS && recording.stopAfter(at) > at; ) {
    at = recording.stopAfter(at)
    stops.push(at)
  }
  const chosen = spread(
    stops.filter((stop) => firstFit(stop, trace, own)),
    OWN,
  )
  const others = spread(stops, 3 * SERIES).filter((stop) => !chosen.includes(stop) && questionOf(stop, trace, own))
  return [...chosen, ...spread(others, SERIES - chosen.length)].sort((a, b) => a - b)
}

function spread(steps: readonly number[], most: number): readonly number[] {
  if (steps.length <= most) return steps
  return Array.from({ length: most }, (_, i) => steps[Math.floor((i * steps.length) / most)] as number)
}
