import { sum } from 'd3-array'
import type { Frame } from '../../engine/record/frame.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { KeyStepSubjects } from '../../engine/scenario/scenario.ts'
import { findViewOfJob } from '../../narration/mapreduce/placement/viewSentences.ts'
import { CUT_LINES_PART } from '../../narration/mapreduce/story/jobCutLine.ts'
import type { FinishedJobRun } from '../../narration/mapreduce/story/jobSummary.ts'
import { plannedJobsOf } from '../../protocols/mapreduce/chain/jobs.ts'
import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'
import { createChartSpace, isNarrowBox, type Size } from '../../scene/graphics/figureSpace.ts'
import { memoizeLast } from '../../scene/memoizeLast.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { buildOutcomeScheduleChart } from './diagrams/outcomeScheduleChart.ts'
import { buildTaskScheduleChart } from './diagrams/taskScheduleChart.ts'
import type { MarkedJobKey } from './layout/capsules.ts'
import { type JobColumn, jobDataKindOf, listHiddenJobColumns } from './layout/columnWidths.ts'
import { countLinesOfJobContent } from './layout/contentLines.ts'
import { layOutHeartbeatRoutes } from './layout/heartbeatRoutes.ts'
import { layOutJobFigureAtStep } from './layout/jobFrameLayout.ts'
import { hasTooManyTasksForBoxes, layOutJobFigure } from './layout/jobLayout.ts'
import { buildMachinesScene } from './machines/machinesScene.ts'
import { findJobOnMaster, lastStepOfDisplayedJob } from './model/displayedJob.ts'
import { currentJobFocus, currentJobPhase, type JobFocus, phaseOfMapStep } from './model/jobPhase.ts'
import { buildJobViewModel, countJobTasks, type JobViewModel } from './model/jobViewModel.ts'
import { findCrashedFormerWorker } from './model/mapTasks.ts'
import { listHomesOfSplits } from './model/taskHosts.ts'
import type { JobToggleName } from './model/toggles.ts'
import { listMovableMapTasks, type MovableMapTasks } from './placing/movableTasks.ts'
import { buildWorkerRowsScene } from './worker-rows/workerRowsScene.ts'

type JobRecording = Recording<MapReduceState>
type JobSceneInput = SceneInput<MapReduceState, MapReduceConfig, JobToggleName>

interface JobSceneExtras {
  /** The word that the user follows. */
  readonly followed?: MarkedJobKey | undefined
  /** The columns that the user has opened. */
  readonly chosenFocus?: JobFocus | undefined
  /** Whether another scheduler, such as Mesos, chooses the workers. */
  readonly isPlacedByOthers?: boolean
  /** Whether the card of beliefs is beside the figure. */
  readonly hasBeliefCard?: boolean
  readonly canAddWorker?: boolean
  /** The map tasks that the user can drag. */
  readonly movable?: MovableMapTasks | undefined
  /** Set for an outcome. Recording the original run takes time, so only the outcome's schedule reads it. */
  readonly finishedRun?: Pick<FinishedJobRun, 'original'> | undefined
}

/** A job with more pairs than this fills its boxes anyway, so measuring its content would only take time. */
const MAX_MEASURED_PAIRS = 40

/** Each box is sized for its content at the end of the job, so the boxes hold still between steps. */
const measureFinishedJob = memoizeLast((recording: JobRecording, lastStep: number, config: MapReduceConfig) => {
  const frame = recording.frame(lastStep)
  const job = findJobOnMaster(frame)
  const isSmall =
    job?.phase === 'done' &&
    sum(job.maps, ({ report }) => (report ? Math.max(report.inputRecords, report.outputRecords) : 0)) <=
      MAX_MEASURED_PAIRS
  return {
    keys: job?.reduces.map(({ winner }) => winner?.report.inputGroups ?? 0),
    lines: isSmall ? countLinesOfJobContent(buildJobViewModel(frame, config)) : undefined,
    homes: job && !hasTooManyTasksForBoxes(countJobTasks(frame, config)) ? listHomesOfSplits(recording, job) : [],
    content: jobDataKindOf(config),
    isChain: plannedJobsOf(config).length > 1,
  }
})

const describeFrame = memoizeLast((frame: Frame<MapReduceState>, config: MapReduceConfig) =>
  buildJobViewModel(frame, config, !hasTooManyTasksForBoxes(countJobTasks(frame, config))),
)

const describeDestination = memoizeLast((recording: JobRecording, step: number, config: MapReduceConfig) => {
  const frame = recording.frame(step)
  return { last: frame.last, model: buildJobViewModel(frame, config, false) }
})

const layOutColumnsAndRows = memoizeLast(
  (
    box: Size,
    textScale: number,
    toggles: JobSceneInput['toggles'],
    finished: ReturnType<typeof measureFinishedJob>,
    maps: number,
    reducers: number,
    hasCombiner: boolean,
    focus: JobFocus,
    omitted: JobColumn | false,
    isEditable: boolean,
    /** A text, so that equal lists give the same layout object. */
    movedTaskList: string,
  ) => {
    const movedTasks = movedTaskList === '' ? [] : movedTaskList.split(',').map(Number)
    const hidden = listHiddenJobColumns(toggles.mapOutput, toggles.reducers).concat(omitted || [])
    const options = { hasCombiner, hidden, isEditable, hasNodes: toggles.nodes, wantsAllPhases: toggles.allPhases }
    return layOutJobFigure(box, textScale, { ...finished, maps, reducers, movedTasks, ...options }, focus)
  },
)

function layOutDisplayedJob(
  input: JobSceneInput,
  { maps, reduces, outputs, shape }: JobViewModel,
  focus: JobFocus,
  { hasMapOutput, isAboutOutput }: { hasMapOutput: boolean; isAboutOutput: boolean },
) {
  const { frame, recording, config, box, textScale, toggles } = input
  const job = measureFinishedJob(recording, lastStepOfDisplayedJob(recording, recording.length, frame.cursor), config)
  // A narrow box fits only two columns of long values, and a file repeats the results of reduce.
  const isCramped = job.content === 'custom' && focus === 'output' && reduces.length > 0 && isNarrowBox(box)
  const hasFiles = outputs.every(({ status }) => status === 'stored' || status === 'gone')
  // Until there is map output, a narrow box needs that column's width for the words and their pairs.
  // A key step about that output needs the width of the splits instead.
  const omittedInMapPhase = !hasMapOutput ? 'partition' : isAboutOutput && toggles.mapOutput && 'split'
  const omitted =
    focus === 'map' && isNarrowBox(box) ? omittedInMapPhase : isCramped && (hasFiles ? 'result' : 'output')
  return layOutColumnsAndRows(
    box,
    textScale,
    toggles,
    job,
    maps.length,
    reduces.length,
    shape.combiner,
    focus,
    omitted,
    input.canBuild,
    maps
      .filter(findCrashedFormerWorker)
      .map(({ index }) => index)
      .join(),
  )
}

/** A derived key step without subjects is about a failure, whose messages and tasks must not be dimmed. */
function findSubjects({ keyStep, taskSubjects }: JobSceneInput): KeyStepSubjects | undefined {
  const { keys, parts } = keyStep?.subjects ?? {}
  return taskSubjects ?? (keyStep?.isDerived && !keys?.length && !parts?.length ? undefined : keyStep?.subjects)
}

/** Returns the schedule if it replaces the columns. A sentence about a key needs the columns. */
function buildSchedule(input: JobSceneInput, marked: MarkedJobKey | undefined, { finishedRun }: JobSceneExtras) {
  const { frame, recording, box, toggles } = input
  // A task compares runs on one scale, and its questions are about the disks.
  const isOutcome = input.isOutcome && input.canExplore && !input.taskSubjects && !findJobOnMaster(frame)?.chain
  if (!toggles.schedule || (marked && (marked.isNarrated || isOutcome))) return undefined
  return isOutcome
    ? buildOutcomeScheduleChart({ end: frame, recording, original: finishedRun?.original }, box.width)
    : buildTaskScheduleChart(input, box.width)
}

/** The places where splits cut a line appear with the key step that explains them. */
function hideUnexplainedCuts({ keySteps, keyStep, frame }: JobSceneInput, model: JobViewModel): JobViewModel {
  const explanation = keySteps?.find(({ subjects }) => subjects.parts?.includes(CUT_LINES_PART))
  if (explanation === undefined || (keyStep?.step ?? frame.cursor) >= explanation.step) return model
  return { ...model, splits: model.splits.map((split) => ({ ...split, skipped: '', borrowed: undefined })) }
}

/** Lays out a job as columns from the input splits to the output files, or as one of the diagrams that replace them. */
export function buildJobScene(input: JobSceneInput, extras: JobSceneExtras = {}) {
  const { frame, recording, config, box, keyStep, toggles } = input
  const model = describeFrame(frame, config)
  // During the animation to a key step, the columns and highlights already match it, so that only the data moves.
  const destination = input.isAnimating && keyStep ? describeDestination(recording, keyStep.step, config) : undefined
  const { last, model: shown } = destination ?? { last: frame.last, model }
  const subjects = findSubjects(input)
  const [key] = subjects?.keys ?? []
  const marked = extras.followed ?? (key === undefined ? undefined : { word: key, isNarrated: false })
  const isAboutBarrier = subjects?.parts?.includes('barrier')
  // A key step about a re-executed map task needs the map columns, although the reducers have already started.
  const mapPhase = keyStep?.isDerived && model.reduces.length > 0 ? phaseOfMapStep(last) : undefined
  // The destination's view model has no texts, which the focus needs to find the split boundaries.
  const jobFocus = currentJobFocus({ ...shown, splits: model.splits })
  const phase = mapPhase ?? currentJobPhase(shown, last)
  const layOutWithFocus = (open: JobFocus) =>
    layOutDisplayedJob(input, model, open, {
      hasMapOutput: shown.maps.some(({ status }) => status === 'done'),
      isAboutOutput: keyStep !== undefined && phase === 'combine',
    })
  // In a small box, only the shuffle's columns include the reducers and their barrier.
  const isAboutReducers = isAboutBarrier || (!mapPhase && shown.reduces.some(({ worker }) => worker !== undefined))
  const needsShuffle =
    toggles.shuffle ||
    (isAboutReducers &&
      toggles.reducers &&
      jobFocus === 'map' &&
      (isNarrowBox(box) || layOutWithFocus('map').columns.reduce.width === 0))
  const focus = extras.chosenFocus ?? (needsShuffle ? 'shuffle' : mapPhase && jobFocus !== 'input' ? 'map' : jobFocus)
  const schedule = buildSchedule(input, marked, extras)
  // In a narrow box, the overview's text would be too small to read.
  const hasOverview = !schedule && Boolean(toggles.overview) && !toggles.shuffle && !isNarrowBox(box)
  const gestures = { canAddWorker: extras.canAddWorker, movableTasks: listMovableMapTasks(model, extras.movable) }
  // A followed word needs the columns.
  const showsMachines = findViewOfJob(toggles) === 'workers' && !marked?.isNarrated
  const rows =
    showsMachines && (input.canBuild || extras.hasBeliefCard) ? buildWorkerRowsScene(input, model, gestures) : undefined
  const machines = showsMachines && !rows ? buildMachinesScene(input, model, gestures) : undefined
  const columns =
    schedule || hasOverview || showsMachines
      ? undefined
      : layOutJobFigureAtStep(frame, hideUnexplainedCuts(input, model), layOutWithFocus(focus), input.chosen, {
          marked,
          phase,
          // The sentence about a followed word replaces the key step's sentence.
          subjects: marked?.isNarrated ? undefined : subjects,
          hidesBarrier: !toggles.progress,
          hasReasons: !extras.isPlacedByOthers,
          ...gestures,
        })
  return {
    space: columns?.layout.space ?? (rows ?? machines)?.space ?? createChartSpace(input),
    model,
    focus,
    columns,
    machines,
    rows,
    heartbeats: columns && extras.hasBeliefCard ? layOutHeartbeatRoutes(frame, columns) : undefined,
    schedule,
    hasOverview,
    isMoving: destination !== undefined,
    isAboutKey: !showsMachines && !schedule && marked !== undefined && (marked.isNarrated || Boolean(key)),
  }
}
