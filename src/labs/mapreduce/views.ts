import type { Address } from '../../engine/kernel/role.ts'
import type { Frame } from '../../engine/record/frame.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import { HdfsBlockPane } from '../hdfs/panes/HdfsBlockPane.tsx'
import { HdfsInvariants } from '../hdfs/panes/HdfsInvariants.tsx'
import type { LabViews } from '../lab.ts'
import { MapReduceStage } from './components/MapReduceStage.tsx'
import { MapReduceParameters } from './controls/MapReduceParameters.tsx'
import { FollowWordPane } from './follow-word/FollowWordPane.tsx'
import { followedWordExplainer } from './follow-word/wordExplainer.ts'
import { mapReduceLessons } from './lessons.ts'
import { JobCodePane } from './panes/JobCodePane.tsx'
import { JobInvariants } from './panes/JobInvariants.tsx'
import { JobStatePane } from './panes/JobStatePane.tsx'
import { mapReduceGlossary } from './text/glossary.ts'
import { mapReduceLegend } from './text/legend.tsx'
import { createScenarioFromDroppedText } from './textScenario.ts'
import { formatMapReduceLane, mapReduceLanes, mapReduceTaskBars } from './timeline/taskBars.ts'
import { wordTimelineMarkers } from './timeline/wordMarkers.ts'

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
