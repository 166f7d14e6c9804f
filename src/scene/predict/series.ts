import { askChange, askCondition, askLine, askReceiver, askValue } from './askers.ts'
import { type Asker, type NodeStep, narrowed, type Question, type Trace } from './question.ts'

const MOST_CHOICES = 12
const SERIES = 8
/** Of these, so many at most are the lab's own. */
const OWN = 6
/** A series is about the first stops of a long run: to look at a step runs its handler again. */
const STOPS = 300

/** Taken in turn, so that like steps are not asked about alike. */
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

/** What is asked before a step: the lab's own question if it has one, else one that every trace answers. */
export function questionOf(index: number, trace: Trace, own: readonly Asker[]): Question | undefined {
  const kind = trace.recording.step(index)?.kind
  // What the script does next follows from nothing that a student could know.
  if (kind !== 'message' && kind !== 'timer') return firstFit(index, trace, own)
  return firstFit(index, trace, [...own, ...(ORDERS[index % ORDERS.length] ?? [])])
}

/** The steps that a series asks about, in order. */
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
