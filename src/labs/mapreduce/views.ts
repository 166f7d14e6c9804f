import type { Address } from '../../engine/kernel/role.ts'
import type { Frame } from '../../engine/record/frame.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import type { LabViews } from '../lab.ts'
import { glossary } from './glossary.ts'
import { BlockPane } from './hdfs/BlockPane.tsx'
import { HdfsChecks } from './hdfs/HdfsChecks.tsx'
import { lessons } from './lessons.ts'
import { MapReduceParameters } from './MapReduceParameters.tsx'
import { MapReduceStage } from './MapReduceStage.tsx'
import { scenarioOfDroppedText } from './ownText.ts'
import { JobChecks } from './panes/JobChecks.tsx'
import { JobCode } from './panes/JobCode.tsx'
import { JobPane } from './panes/JobPane.tsx'
import { WordPane } from './panes/WordPane.tsx'
import { mapReduceSigns } from './signs.tsx'
import { bars, formatLane, lanes } from './timeline/bars.ts'
import { touches } from './timeline/touches.ts'
import { whyWords } from './whyWords.ts'

/** A scenario without a job simulates only HDFS. */
const hasJob = ({ config }: Scenario) => (config as MapReduceConfig).input !== undefined

/** The components and callbacks that make up the page of the MapReduce lab. */
export const mapReduceViews: LabViews = {
  Stage: MapReduceStage,
  Parameters: MapReduceParameters,
  loadQuestions: () => import('./questions.ts'),
  panes: [
    { id: 'Code', label: 'Code', Content: JobCode, kind: 'code' },
    { id: 'Word', label: 'Word', Content: WordPane, kind: 'state', appliesTo: hasJob },
    { id: 'Master', label: 'Job', Content: JobPane, kind: 'state', appliesTo: hasJob },
    {
      id: 'Block',
      label: 'Block',
      Content: BlockPane,
      kind: 'state',
      appliesTo: (scenario) => !hasJob(scenario),
    },
    {
      id: 'Checks',
      label: 'Invariants',
      Content: JobChecks,
      kind: 'state',
      showsInPresenterMode: true,
      appliesTo: hasJob,
    },
    {
      id: 'Checks',
      label: 'Invariants',
      Content: HdfsChecks,
      kind: 'state',
      showsInPresenterMode: true,
      appliesTo: (scenario) => !hasJob(scenario),
    },
  ],
  lessons,
  glossary,
  wordTracing: whyWords,
  legend: mapReduceSigns,
  lanes,
  laneState: (frame: Frame<unknown>, address: Address) =>
    frame.status(address) === undefined ? 'absent' : frame.status(address) === 'up' ? 'member' : 'down',
  bars,
  formatLane,
  touches,
  createTextScenario: scenarioOfDroppedText,
}
