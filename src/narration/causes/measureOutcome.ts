import { propertySuiteOf } from '../../engine/run/protocol.ts'
import { isViolation } from '../../engine/run/violations.ts'
import { idsOfItems } from '../../engine/text/collections.ts'
import type { AnyProtocol, FinishedRun, StoryValue } from '../story/labStory.ts'
import { textReading } from '../story/outcome.ts'
import type { TestedRun } from './experiment.ts'

/** Returns the lab's values, and for each invariant whether any step has violated it. */
export function measureOutcome(protocol: AnyProtocol, run: FinishedRun): StoryValue[] {
  const invariants = measureInvariants(protocol, run)
  const values = protocol.story?.outcome(run, invariants) ?? []
  const ids = new Set(idsOfItems(values))
  return [...values, ...invariants.filter(({ id }) => !ids.has(id))]
}

function measureInvariants(protocol: AnyProtocol, { recording, scenario }: FinishedRun): StoryValue[] {
  const verdicts = [recording.initialVerdicts, ...recording.verdictChanges.map((step) => step.verdicts)]
  return propertySuiteOf(protocol, scenario).properties.flatMap(({ name, label, kind }, i): StoryValue[] => {
    if (kind !== 'always') return []
    const isBad = verdicts.some((all) => isViolation(all[i]))
    return [
      {
        id: `invariant:${name}`,
        label: `Invariant “${label}”`,
        reading: textReading(isBad ? 'Violated' : 'Not violated'),
        isBad,
        isDetail: true,
        explain: () => ({
          kind: isBad ? 'invariantViolated' : 'invariantNotViolated',
          outcome: `The invariant “${label}” is ${isBad ? '' : 'not '}violated`,
        }),
      },
    ]
  })
}

/** Returns a run with its outcome, before any experiment. */
export const withoutExperiments = (protocol: AnyProtocol, run: FinishedRun): TestedRun => ({
  run,
  outcome: run.recording.complete ? measureOutcome(protocol, run) : [],
  experiments: [],
})
