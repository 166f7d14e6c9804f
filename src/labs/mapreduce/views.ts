import type { Address } from '../../engine/kernel/role.ts'
import type { Frame } from '../../engine/record/frame.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import { HdfsBlockPane } from '../hdfs/panes/HdfsBlockPane.tsx'
import type { LabViews } from '../lab.ts'
import {
  createCodePane,
  createFilteredInvariantList,
  createInvariantsPane,
  createSidebarPane,
} from '../sidebarPanes.tsx'
import { MapReduceStage } from './components/MapReduceStage.tsx'
import { MapReduceParameters } from './controls/MapReduceParameters.tsx'
import { FollowedWordPane } from './follow-word/FollowedWordPane.tsx'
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
const hasNoJob = (scenario: Scenario) => !hasJob(scenario)

/** These invariants do not apply to a scenario without a job. */
const JOB_INVARIANTS = ['EachSplitCountedOnce', 'CountsAddUp', 'OutputIsDirectCount']

/** The components and callbacks that make up the page of the MapReduce lab. */
export const mapReduceViews: LabViews = {
  Stage: MapReduceStage,
  Parameters: MapReduceParameters,
  loadQuestions: () => import('./questions.ts'),
  panes: [
    createCodePane(JobCodePane),
    createSidebarPane('Word', FollowedWordPane, { appliesTo: hasJob }),
    createSidebarPane('Master', JobStatePane, { label: 'Job', appliesTo: hasJob }),
    createSidebarPane('Block', HdfsBlockPane, { appliesTo: hasNoJob }),
    createInvariantsPane(JobInvariants, { appliesTo: hasJob }),
    createInvariantsPane(
      createFilteredInvariantList(() => JOB_INVARIANTS),
      { appliesTo: hasNoJob },
    ),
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
