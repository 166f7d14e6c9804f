import type { SparkFact } from '../../protocols/spark/facts.ts'
import { loadSparkProtocol } from '../../protocols/spark/protocol.ts'
import { createFactNarration, withNarration } from '../createFactNarration.ts'
import { sparkDriverSentences } from './driverSentences.ts'
import { sparkExecutorSentences } from './executorSentences.ts'
import { sparkTimelineMarks } from './milestones.ts'
import { sparkStory } from './story/sparkStory.ts'
import { findStuckSparkWork } from './stuckWork.ts'

export const loadNarratedSparkProtocol = async () =>
  withNarration(await loadSparkProtocol(), {
    facts: createFactNarration<SparkFact>({ ...sparkDriverSentences, ...sparkExecutorSentences }, sparkTimelineMarks),
    stuck: findStuckSparkWork,
    story: sparkStory,
    isLossRoutine: ({ kind }) => kind === 'restartExecutor',
  })
