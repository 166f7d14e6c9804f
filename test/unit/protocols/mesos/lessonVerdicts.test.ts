/** @module-tag slow */
import { expect, test } from 'vitest'
import { createModelCheckQuery } from '../../../../src/engine/checker/createQuery.ts'
import { ModelChecker } from '../../../../src/engine/checker/modelChecker.ts'
import { narratedMesosProtocol } from '../../../../src/narration/mesos/protocol.ts'
import { publicScenario, recorded } from '../../../support/scenarios.ts'

const ALL_HOLD = { NoAgentOverCapacity: 'holds', OneOfferAtATime: 'holds', BooksAgree: 'holds', EveryTaskRuns: 'holds' }
/** The search does not answer offers for the user, so it cannot tell whether the user's tasks start. */
const WAITS_FOR_USER = { ...ALL_HOLD, EveryTaskRuns: 'user' }

/** The verdicts from the first offer on. The larger scenarios get no quick verdict. */
const VERDICTS = {
  'mesos-two-frameworks': ALL_HOLD,
  'mesos-drf-contended': ALL_HOLD,
  'mesos-drf-priority': ALL_HOLD,
  'mesos-drf': ALL_HOLD,
  'mesos-gpus': ALL_HOLD,
  'mesos-jobs-and-tasks': ALL_HOLD,
  'mesos-remainder': ALL_HOLD,
  'mesos-challenge-idle': ALL_HOLD,
  'mesos-challenge-starve': ALL_HOLD,
  'mesos-new': ALL_HOLD,
  'mesos-answer-yourself': WAITS_FOR_USER,
  'mesos-place-tasks': WAITS_FOR_USER,
}

test.for(Object.entries(VERDICTS))(
  '%s has the listed result for every invariant',
  { tags: ['slow'] },
  ([name, expected]) => {
    const scenario = publicScenario(name)
    const step = recorded(narratedMesosProtocol, scenario).milestones.find(({ kind }) => kind === 'offer')?.step ?? 0
    const verdicts = narratedMesosProtocol.suite.properties.map(({ name: property }) => {
      const query = createModelCheckQuery(narratedMesosProtocol, scenario, step, {
        property,
        bounds: { states: 12_000 },
      })
      const { outcome, limit } = new ModelChecker(query).search()
      return [property, limit ?? outcome]
    })
    expect(Object.fromEntries(verdicts)).toEqual(expected)
  },
)
