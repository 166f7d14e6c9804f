import type { MapReduceFact } from '../../protocols/mapreduce/facts.ts'
import { mapReduceProtocol } from '../../protocols/mapreduce/protocol.ts'
import { createFactNarration, withNarration } from '../createFactNarration.ts'
import { hdfsClientSentences } from '../hdfs/clientSentences.ts'
import { datanodeSentences } from '../hdfs/datanodeSentences.ts'
import { hdfsTimelineMarks } from '../hdfs/milestones.ts'
import { namenodeSentences } from '../hdfs/namenodeSentences.ts'

import { jobClientSentences } from './clientSentences.ts'
import { jobMasterSentences } from './masterSentences.ts'
import { mapReduceTimelineMarks } from './milestones.ts'
import { mapReduceJobStory } from './story/jobStory.ts'
import { findStuckMapReduceWork, findUserFunctionFailure } from './stuckWork.ts'
import { jobWorkerSentences } from './workerSentences.ts'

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
  story: mapReduceJobStory,
})
