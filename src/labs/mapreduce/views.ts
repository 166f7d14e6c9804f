import type { MapReduceAction, MapReduceConfig, MapReduceScenario } from '../../protocols/mapreduce/config.ts'
import { inapplicableOutputInvariantNames } from '../../protocols/mapreduce/recorded/recordedOutput.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'
import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { hdfsGlossaryTerms } from '../../scene/glossary/hdfs.ts'
import { mapReduceGlossaryTerms } from '../../scene/glossary/mapReduce.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'
import { lazyComponent } from '../../ui/lazyComponent.ts'
import { TextWithBlockColors } from '../hdfs/components/TextWithBlockColors.tsx'
import { findLanesWithClient } from '../hdfs/model/clientLanes.ts'
import { HdfsBlockPane } from '../hdfs/panes/HdfsBlockPane.tsx'
import { defineLabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { mapReduceBeliefs, mapReduceBuilderRules } from './builder/jobOrHdfs.ts'
import { MapReduceStage } from './components/MapReduceStage.tsx'
import { MapReduceParameterControls } from './controls/MapReduceParameterControls.tsx'
import { listMapReduceToggles } from './controls/useMapReduceToggles.ts'
import { FollowedWordPane } from './follow-word/FollowedWordPane.tsx'
import { followedWordExplainer } from './follow-word/wordExplainer.ts'
import { mapReduceLessons } from './lessons.ts'
import { JobCodePane } from './panes/JobCodePane.tsx'
import { JobInvariantsPane } from './panes/JobInvariantsPane.tsx'
import { JobStatePane } from './panes/JobStatePane.tsx'
import { mapReduceLegend } from './text/legend.tsx'
import { createScenarioFromDroppedText } from './textScenario.ts'

const mapReduceGlossary: Glossary = { ...commonGlossaryTerms, ...mapReduceGlossaryTerms, ...hdfsGlossaryTerms }

/** A scenario without a job simulates only HDFS. */
const hasJob = ({ config }: MapReduceScenario) => config.input !== undefined
const hasNoJob = (scenario: MapReduceScenario) => !hasJob(scenario)

/** These invariants do not apply to a scenario without a job. */
const JOB_INVARIANTS = ['EachSplitCountedOnce', 'CountsAddUp', 'OutputIsDirectCount', 'OutputIsRecordedOutput']

/** A job does not append records. */
const APPEND_INVARIANT = 'AppendedAtLeastOnce'

/** The components and callbacks that make up the page of the MapReduce lab. */
export const mapReduceViews = defineLabViews<MapReduceState, MapReduceConfig, MapReduceAction>({
  Stage: MapReduceStage,
  listToggles: listMapReduceToggles,
  Parameters: MapReduceParameterControls,
  loadQuestions: () => import('./questions.ts'),
  beliefs: mapReduceBeliefs,
  builder: mapReduceBuilderRules,
  panes: [
    createCodePane(JobCodePane),
    createSidebarPane('Master', JobStatePane, { label: 'Job', appliesTo: hasJob }),
    createSidebarPane('Word', FollowedWordPane, { appliesTo: hasJob }),
    createSidebarPane('Block', HdfsBlockPane, { appliesTo: hasNoJob }),
    createInvariantsPane(JobInvariantsPane),
  ],
  hiddenProperties: (config) =>
    config.input === undefined ? JOB_INVARIANTS : [APPEND_INVARIANT, ...inapplicableOutputInvariantNames(config)],
  TaskCodeEditor: lazyComponent(async () => (await import('./functions/TaskFunctionsEditor.tsx')).TaskFunctionsEditor),
  TaskControls: lazyComponent(async () => (await import('../hdfs/controls/HdfsWaitControl.tsx')).HdfsWaitControl),
  lessons: mapReduceLessons,
  glossary: mapReduceGlossary,
  SentenceText: TextWithBlockColors,
  wordTracing: followedWordExplainer,
  legend: mapReduceLegend,
  findLanes: findLanesWithClient,
  createTextScenario: createScenarioFromDroppedText,
})
