import type { LabStory } from '../../story/labStory.ts'
import type { FinishedQuorumRun } from './finding.ts'
import { chooseQuorumKeySteps } from './keySteps.ts'
import { measureQuorumOutcome } from './outcome.ts'
import { suggestQuorumChange } from './suggestion.ts'

export const quorumStory: LabStory<FinishedQuorumRun> = {
  keySteps: chooseQuorumKeySteps,
  outcome: measureQuorumOutcome,
  suggest: suggestQuorumChange,
}
