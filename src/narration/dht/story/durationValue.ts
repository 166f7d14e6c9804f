import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import { say } from '../../sentence.ts'
import type { RunEvent } from '../../story/labStory.ts'
import { formatOutcomeTime, timeReading } from '../../story/outcome.ts'
import { eventAt } from '../../story/storyParts.ts'
import { dhtNodeInSentence as node, fewDhtNodesInSentence as nodes } from '../sentences.ts'
import { type DhtCauses, type DhtValue, type FinishedDhtRun, findDhtStepsLeadingTo } from './dhtRun.ts'

export interface DhtTimeout {
  readonly step: Step
  readonly from: DhtId
  readonly to: DhtId
}

export const listDhtTimeouts = (steps: readonly Step[]): DhtTimeout[] =>
  steps.flatMap((step) => {
    if (step.kind !== 'timer') return []
    const fact = step.facts.find(({ kind }) => ['hopTimedOut', 'contactTimedOut', 'probeTimedOut'].includes(kind))
    return fact && 'to' in fact ? { step, from: step.node as DhtId, to: fact.to as DhtId } : []
  })

/** Returns the timeouts that have led to a step. A timeout that also happens without the causes explains nothing. */
export function listDecisiveDhtTimeouts(run: FinishedDhtRun, end: number, causes: DhtCauses): DhtTimeout[] {
  const others = causes.map(({ repeated }) => listDhtTimeouts(repeated.recording.steps))
  return listDhtTimeouts(findDhtStepsLeadingTo(run, end)).filter(
    ({ from, to }) =>
      causes.length === 0 || others.some((timeouts) => !timeouts.some((one) => one.from === from && one.to === to)),
  )
}

/** Names the nodes that the last node with a timeout has waited for in vain. */
export function describeDhtTimeouts(timeouts: readonly DhtTimeout[], sequel: Sentence = []): RunEvent[] {
  const last = timeouts.at(-1)
  const silent = distinctItems(timeouts.flatMap((one) => (one.from === last?.from ? one.to : [])))
  return eventAt(last?.step.index, last && say`${node(last.from)} timed out waiting for ${nodes(silent)}${sequel}`)
}

/** Measures how long some work takes. With a random latency, any change shifts the times, so they are not compared. */
export function measureDhtDuration(
  run: FinishedDhtRun,
  { id, label, subject }: Record<'id' | 'label' | 'subject', string>,
  start: Step | undefined,
  end: Step | undefined,
): DhtValue[] {
  if (!start || !end || typeof run.scenario.network.latency_ms !== 'number') return []
  const time_us = end.time_us - start.time_us
  return [
    {
      id,
      label,
      reading: timeReading(time_us),
      isDetail: true,
      request: start.action,
      settledStep: end.index,
      explain: (causes) => ({
        kind: 'duration',
        outcome: `${subject} takes ${formatOutcomeTime(time_us)}${formatInsteadOf(causes)}`,
        mechanisms: describeDhtTimeouts(listDecisiveDhtTimeouts(run, end.index, causes)),
      }),
    },
  ]
}
