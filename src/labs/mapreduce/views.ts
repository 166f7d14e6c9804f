import type { Address } from '../../engine/kernel/role.ts'
import type { Frame } from '../../engine/record/frame.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import type { LabViews } from '../lab.ts'
import { mapReduceGlossary } from './glossary.ts'
import { HdfsBlockPane } from './hdfs/BlockPane.tsx'
import { HdfsInvariants } from './hdfs/HdfsChecks.tsx'
import { mapReduceLessons } from './lessons.ts'
import { MapReduceParameters } from './MapReduceParameters.tsx'
import { MapReduceStage } from './MapReduceStage.tsx'
import { createScenarioFromDroppedText } from './ownText.ts'
import { JobInvariants } from './panes/JobChecks.tsx'
import { JobCodePane } from './panes/JobCode.tsx'
import { JobStatePane } from './panes/JobPane.tsx'
import { FollowWordPane } from './panes/WordPane.tsx'
import { mapReduceLegend } from './signs.tsx'
import { formatMapReduceLane, mapReduceLanes, mapReduceTaskBars } from './timeline/bars.ts'
import { wordTimelineMarkers } from './timeline/touches.ts'
import { followedWordExplainer } from './whyWords.ts'

/** A scenario without a job simulates only HDFS. */
const hasJob = ({ config }: Scenario) => (config as MapReduceConfig).input !== undefined

/** The components and callbacks that make up the page of the MapReduce lab. */
export const mapReduceViews: LabViews = {
  Stage: MapReduceStage,
  Parameters: MapReduceParameters,
  loadQuestions: () => import('./questions.ts'),
  panes: [
    { id: 'Code', label: 'Code', Content: JobCodePane, kind: 'code' },
    { id: 'Word', label: 'Word', Content: FollowWordPane, kind: 'state', appliesTo: hasJob },
    { id: 'Master', label: 'Job', Content: JobStatePane, kind: 'state', appliesTo: hasJob },
    {
      id: 'Block',
      label: 'Block',
      Content: HdfsBlockPane,
      kind: 'state',
      appliesTo: (scenario) => !hasJob(scenario),
    },
    {
      id: 'Checks',
      label: 'Invariants',
      Content: JobInvariants,
      kind: 'state',
      showsInPresenterMode: true,
      appliesTo: hasJob,
    },
    {
      id: 'Checks',
      label: 'Invariants',
      Content: HdfsInvariants,
      kind: 'state',
      showsInPresenterMode: true,
      appliesTo: (scenario) => !hasJob(scenario),
    },
  ],
  lessons: mapReduceLessons,
  glossary: mapReduceGlossary,
  wordTracing: followedWordExplainer,
  legend: mapReduceLegend,
  lanes: mapReduceLanes,
  laneState: (frame: Frame<unknown>, address: Address) =>
    frame.status(address) === undefined ? 'absent' : frame.status(address) === 'up' ? 'member' : 'down',
  bars: mapReduceTaskBars,
  formatLane: formatMapReduceLane,
  touches: wordTimelineMarkers,
  createTextScenario: createScenarioFromDroppedText,
}
