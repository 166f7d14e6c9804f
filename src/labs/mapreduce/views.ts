import { sum } from 'd3-array'
import { isNodeUp } from '../../engine/kernel/world.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { MapReduceAction, MapReduceConfig, MapReduceScenario } from '../../protocols/mapreduce/config.ts'
import { inapplicableOutputInvariantNames } from '../../protocols/mapreduce/recorded/recordedOutput.ts'
import type { MapReduceState, ValueOfPair } from '../../protocols/mapreduce/state.ts'
import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import { hdfsGlossaryTerms } from '../../scene/glossary/hdfs.ts'
import { mapReduceGlossaryTerms } from '../../scene/glossary/mapReduce.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'
import type { StepInvolvingFollowedWord } from '../../scene/timeline/spaceTimeLayout.ts'
import { lazyComponent } from '../../ui/lazyComponent.ts'
import { TextWithBlockColors } from '../hdfs/components/TextWithBlockColors.tsx'
import { HdfsBlockPane } from '../hdfs/panes/HdfsBlockPane.tsx'
import { defineLabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { mapReduceBeliefs, mapReduceBuilderRules } from './builder/jobOrHdfs.ts'
import { MapReduceStage } from './components/MapReduceStage.tsx'
import { MapReduceParameterControls } from './controls/MapReduceParameterControls.tsx'
import { listMapReduceToggles } from './controls/useMapReduceToggles.ts'
import { FollowedWordPane } from './follow-word/FollowedWordPane.tsx'
import { findEventsOfWord } from './follow-word/wordEvents.ts'
import { followedWordExplainer } from './follow-word/wordExplainer.ts'
import { mapReduceLessons } from './lessons.ts'
import { processingOptionsOfEachJob } from './model/displayedJob.ts'
import { JobCodePane } from './panes/JobCodePane.tsx'
import { JobInvariantsPane } from './panes/JobInvariantsPane.tsx'
import { JobStatePane } from './panes/JobStatePane.tsx'
import { mapReduceLegend } from './text/legend.tsx'
import { createScenarioFromDroppedText } from './textScenario.ts'
import { buildTaskTimelineBars, formatMapReduceLaneLabel, listMapReduceTimelineLanes } from './timeline/taskBars.ts'

/** Returns how often a word occurs: the sum of its values if they are counts, and otherwise the number of values. */
function countOccurrencesFromValues(values: readonly ValueOfPair[]): number {
  const areCounts = values.every((value) => typeof value === 'number' && value > 0)
  return areCounts ? sum(values, Number) : values.length
}

/** The maximum stroke width of a line between two lanes. */
const MAX_STROKE_PX = 5

/** Returns timeline markers for the steps that affect a word, with lines from the map tasks to the reducer. */
function wordTimelineMarkers(
  recording: Recording<MapReduceState>,
  length: number,
  config: MapReduceConfig,
  word: string,
): readonly StepInvolvingFollowedWord[] {
  const events = findEventsOfWord(recording, length, word, ...processingOptionsOfEachJob(config))
  return events.map(({ step, address, kind, map, values }) => {
    if (kind !== 'shuffle') return { step, address }
    const source = events.findLast((event) => event.kind === 'combine' && event.map === map && event.step < step)
    const width = Math.min(MAX_STROKE_PX, 0.5 + 1.5 * countOccurrencesFromValues(values))
    return { step, address, ...(source && { source: { step: source.step, address: source.address, width } }) }
  })
}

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
  lanes: listMapReduceTimelineLanes,
  laneState: (frame, address) =>
    frame.status(address) === undefined ? 'absent' : isNodeUp(frame, address) ? 'member' : 'down',
  bars: buildTaskTimelineBars,
  formatLane: formatMapReduceLaneLabel,
  touches: wordTimelineMarkers,
  createTextScenario: createScenarioFromDroppedText,
})
