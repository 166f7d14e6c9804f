import type { MapReduceFact } from '../../protocols/mapreduce/facts.ts'
import { mapReduceProtocol } from '../../protocols/mapreduce/protocol.ts'
import { createFactNarration, withNarration } from '../createFactNarration.ts'
import { hdfsClientSentences } from '../hdfs/clientSentences.ts'
import { datanodeSentences } from '../hdfs/datanodeSentences.ts'
import { hdfsTimelineMarks } from '../hdfs/milestones.ts'
import { namenodeSentences } from '../hdfs/namenodeSentences.ts'
import { listCrashedSenderKeySteps } from '../hdfs/story/crashedSender.ts'
import { hdfsStory } from '../hdfs/story/hdfsStory.ts'
import type { LabStory } from '../story/labStory.ts'
import { jobClientSentences } from './clientSentences.ts'
import { jobMasterSentences } from './masterSentences.ts'
import { mapReduceTimelineMarks } from './milestones.ts'
import { choosePlacementKeySteps } from './placement/placementKeySteps.ts'
import { describeSelectedViewOfJob } from './placement/viewSentences.ts'
import { mapReduceJobStory } from './story/jobStory.ts'
import type { FinishedJobRun } from './story/jobSummary.ts'
import { findStuckMapReduceWork, findUserFunctionFailure } from './stuckWork.ts'
import { jobWorkerSentences } from './workerSentences.ts'

const storyOf = ({ scenario }: FinishedJobRun): LabStory<FinishedJobRun> =>
  scenario.config.input === undefined ? hdfsStory : mapReduceJobStory

/** The lab has two topics: a scenario without input runs only HDFS. */
const story: LabStory<FinishedJobRun> = {
  keySteps: (run) => [...listCrashedSenderKeySteps(run.recording), ...storyOf(run).keySteps(run)],
  essentialKeySteps: choosePlacementKeySteps,
  describeView: describeSelectedViewOfJob,
  outcome: (run, invariants) => storyOf(run).outcome(run, invariants),
  workloadSettings: ['input', 'job', 'words'],
  suggest: (run) => storyOf(run).suggest?.(run),
  secondsUntilConsequence: (run) => storyOf(run).secondsUntilConsequence?.(run),
}

export const narratedMapReduceProtocol = withNarration(mapReduceProtocol, {
  facts: createFactNarration<MapReduceFact>(
    {
      ...namenodeSentences,
      ...datanodeSentences,
      ...hdfsClientSentences,
      ...jobClientSentences,
      ...jobMasterSentences,
      ...jobWorkerSentences,
    },
    { ...hdfsTimelineMarks, ...mapReduceTimelineMarks },
  ),

  stuck: findStuckMapReduceWork,
  userCodeFailure: findUserFunctionFailure,
  story,
})
